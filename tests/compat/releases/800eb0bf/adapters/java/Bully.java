// SPDX-License-Identifier: GPL-3.0-or-later

/**
 * The bully algorithm: the highest live node leads. It needs Node.java in the same folder.
 *
 * <pre>
 * javac Bully.java
 * elector-cli grade bully 'exec:java Bully'
 * </pre>
 */
public class Bully extends Node {
    static double ANSWER = 0.2;                  // how long an OK may take
    static double PATIENCE = 0.6;                // how long a VICTORY may take
    static double BEAT = 0.2;                    // time between heartbeats
    static Range SILENCE = new Range(0.5, 0.7);  // how long a leader may pause

    boolean electing;

    public static void main(String[] arguments) {
        run(Bully.class);
    }

    void start() {
        startElection();
    }

    void startElection() {
        if (electing) {
            return;
        }
        follow(NONE);
        electing = candidate = true;
        for (int peer : peers) {
            if (peer > id) {
                send(peer, "ELECTION");
            }
        }
        after(ANSWER, this::becomeLeader);
    }

    void onElection(int sender) {
        send(sender, "OK");
        if (leader == id) {
            send(sender, "VICTORY");
        } else if (leader == NONE) {
            // A follower need not start an election: the sender has asked its leader too, and it watches that leader.
            startElection();
        }
    }

    void onOk(int sender) {
        if (candidate) {
            candidate = false;
            cancel(this::becomeLeader);
            after(PATIENCE, this::tryAgain);
        }
    }

    void tryAgain() {
        electing = false;
        startElection();
    }

    void becomeLeader() {
        follow(id);
        broadcast("VICTORY");
        after(BEAT, this::beat, ROUTINE);
    }

    void beat() {
        broadcast("HEARTBEAT");
        after(BEAT, this::beat, ROUTINE);
    }

    void onVictory(int sender) {
        // A lower claimant gives way when it hears the heartbeat of a higher leader.
        if (sender > id && sender >= leader) {
            follow(sender);
            after(SILENCE, this::startElection, ROUTINE);
        }
    }

    void onHeartbeat(int sender) {
        onVictory(sender);
    }

    void follow(int node) {
        leader = node;
        electing = candidate = false;
        cancel(this::startElection);
        cancel(this::becomeLeader);
        cancel(this::tryAgain);
        cancel(this::beat);
    }
}
