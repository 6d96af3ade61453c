package org.quorate.system.files;

/** The paths in the mount that belong to one round. */
record RoundPaths(int round) {
    /** This many registers are replaced by renames. One more, with this number, is written in place. */
    static final int REGISTERS = 2;

    static final String LOCKS = "priv/lock";

    /** Each round has a directory in this one. */
    static final String ROUNDS = "rounds";

    String directory() {
        return ROUNDS + "/" + round;
    }

    String file(String name) {
        return directory() + "/file-" + name;
    }

    String register(int number) {
        return directory() + "/register-" + number;
    }

    String writes(int node) {
        return directory() + "/writes-" + node;
    }

    String log() {
        return directory() + "/log";
    }

    String lock(String name) {
        return LOCKS + "/" + round + "-" + name;
    }
}
