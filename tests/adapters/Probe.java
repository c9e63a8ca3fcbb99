// SPDX-License-Identifier: GPL-3.0-or-later

import java.util.*;

/** Uses the whole API of the adapter for test-adapters.py. probe.go does the same in Go. */
public class Probe extends Node {
    enum Role { FOLLOWER, LEADER }

    record Ballot(int term, List<Integer> path) { }

    static class Disk {
        int term;
        int votedFor = NONE;
        List<Ballot> log = new ArrayList<>();
    }

    class Peer {
        final long acks;

        Peer(long acks) {
            this.acks = acks;
        }

        public String toString() {
            return id + ":" + acks;
        }
    }

    static final String BASED_ON = "raft";
    static final String[] ROUTINE_MESSAGES = { "ping" };
    static Range TIMEOUT = new Range(0.5, 0.7);
    static int RETRIES = 3;
    static int calls;
    static final boolean LEADERLESS = true;

    static {
        System.out.println("This must not reach the pipe.");
    }

    private final Disk disk = new Disk();
    private final Set<Integer> votes = new HashSet<>();
    private int boots;
    private Role role;
    private Set<Integer> sorted;
    private Map<Integer, Peer> byId = new LinkedHashMap<>();
    private EnumSet<Role> roles = EnumSet.noneOf(Role.class);
    private Deque<Ballot> queue = new ArrayDeque<>();
    private double[][] numbers;
    private String text;
    private Object anything;
    private Map<Integer, Integer> nextIndex;
    private int value;
    private String getsReads;

    public static void main(String[] arguments) {
        run(Probe.class);
    }

    void start() {
        boots++;
        disk.term++;
        disk.votedFor = next;
        disk.log.add(new Ballot(disk.term, List.of()));
        votes.addAll(Set.of(id, previous));
        preCandidate = true;
        role = Role.LEADER;
        roles.add(role);
        sorted = new TreeSet<>(List.of(100, 9));
        byId.put(7, new Peer(Long.MIN_VALUE));
        byId.put(1, new Peer(1L << 60));
        queue.add(new Ballot(1, List.of(2)));
        numbers = new double[][] { { 1, 1e-9, Double.NEGATIVE_INFINITY }, null };
        text = "\u00e9\ud83d\ude00\"\\\t";
        anything = List.of(1, 2.0, 'c', true);
        send(previous, "request-vote", new Ballot(disk.term, peers));
        after(TIMEOUT, this::dump, ROUTINE);
        cancel(this::start);
        dump();
    }

    private void dump() {
        System.out.println(List.of(boots, RETRIES, role, roles, sorted, sorted.getClass(), byId, queue,
                Arrays.deepToString(numbers), text, anything, votes));
    }

    void onRequestVote(int sender, Ballot ballot) {
        System.out.println(sender + " " + ballot.term() + " " + ballot.path().get(2));
        leader = sender;
    }

    void onPing(int sender) { }

    boolean clientWrite() {
        leader = id;
        nextIndex = Map.of(1, 2, 7, 1, 99, 1);
        return clientWrite(1);
    }

    // These names, and value, getsReads and LEADERLESS, mean nothing in a program without the methods for operations.
    boolean clientWrite(int count) {
        answerRead(count, count);
        return acceptWrite(count);
    }

    private boolean acceptWrite(int count) {
        return true;
    }

    void answerRead(long first, long second) { }

    int clientRead(int key) {
        return value;
    }

    void loadLog(int term, List<Integer> terms) {
        disk.term = term;
        terms.forEach(entryTerm -> disk.log.add(new Ballot(entryTerm, List.of())));
    }

    void transferLeadership(int mistake) {
        switch (mistake) {
            case 1 -> send(1, "PONG");  // mistake 1
            case 2 -> send(2, "PING");  // mistake 2
            case 3 -> send(1, "REQUEST_VOTE");  // mistake 3
            case 4 -> after(1, () -> dump());  // mistake 4
            case 5 -> peers.get(9);  // mistake 5
            case 6 -> leader = 2;
            case 7 -> anything = new Random();
            case 8 -> calls++;
            case 9 -> refuseRead(1);  // mistake 9
            default -> super.acceptWrite(1);  // mistake 10
        }
    }
}
