// SPDX-License-Identifier: GPL-3.0-or-later

import java.util.Optional;
import java.util.Random;

/** A stateful node for test-adapters.py. It raises its term at random times, and follows the node with the highest. */
public class Kept extends Node {
    record Claim(int term) { }

    static class Disk {
        int term;
        Optional<Integer> votedFor = Optional.empty();
    }

    Disk disk = new Disk();
    Random random = new Random(stepSeed());
    Runnable onFollow = () -> cancel(this::claim);

    public static void main(String[] arguments) {
        runStateful(Kept.class);
    }

    void start() {
        after(1 + random.nextDouble(), this::claim);
    }

    void claim() {
        disk.term++;
        disk.votedFor = Optional.of(id);
        leader = id;
        broadcast("CLAIM", new Claim(disk.term));
    }

    void onClaim(int sender, Claim claim) {
        if (claim.term() > disk.term) {
            disk.term = claim.term();
            disk.votedFor = Optional.of(sender);
            leader = sender;
            onFollow.run();
        }
    }

    Object fingerprint() {
        return 0;
    }
}
