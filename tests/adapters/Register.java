// SPDX-License-Identifier: GPL-3.0-or-later

/**
 * Programs with reads and writes for test-adapters.py, which an argument selects. register.go has the same in Go.
 * In a Register, the lowest id leads for good and serves all operations. With the bug, a follower answers reads.
 */
public class Register extends Node {
    record Copy(int value) { }

    static class Disk {
        int value;
    }

    static boolean hasBug;

    Disk disk = new Disk();

    void start() {
        leader = Math.min(id, peers.get(0));
    }

    boolean clientWrite(int value) {
        if (id != leader) {
            return false;
        }
        disk.value = value;
        broadcast("COPY", new Copy(value));
        acceptWrite(value);
        return true;
    }

    void onCopy(int sender, Copy message) {
        disk.value = message.value();
    }

    boolean clientRead(int read) {
        if (id != leader && !hasBug) {
            return false;
        }
        answerRead(read, disk.value);
        return true;
    }

    /** Uses the rest of the API. */
    static class Rest extends Node {
        static final boolean LEADERLESS = true;

        int value;

        void clientWrite(int written) {
            value = written;
        }

        void clientRead(int read) {
            refuseRead(read);
        }

        void transferLeadership(int number) {
            if (getsReads) {
                answerReadFromLog(number, 5);
            } else {
                acceptWrite(number);
            }
        }
    }

    public static void main(String[] arguments) {
        hasBug = arguments[0].equals("stale");
        switch (arguments[0]) {
            case "rest" -> run(Rest.class);
            case "stateful" -> runStateful(Register.class);
            default -> run(Register.class);
        }
    }
}
