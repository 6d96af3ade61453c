package org.quorate.qdevice.wire;

/** What a node's own tests came to (spec 80 §7). */
public enum Heuristics implements Coded {
    UNDEFINED(0, "Undefined"),
    PASS(1, "Pass"),
    FAIL(2, "Fail");

    private final int code;
    private final String title;

    Heuristics(int code, String title) {
        this.code = code;
        this.title = title;
    }

    @Override
    public int code() {
        return code;
    }

    /** What a connected node adds to the score of its partition. */
    public int score() {
        return switch (this) {
            case FAIL -> 0;
            case UNDEFINED -> 1;
            case PASS -> 2;
        };
    }

    /** As the tools print it. */
    @Override
    public String toString() {
        return title;
    }
}
