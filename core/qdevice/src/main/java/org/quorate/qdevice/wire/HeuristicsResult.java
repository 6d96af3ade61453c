package org.quorate.qdevice.wire;

/** The result of a node's heuristics (spec 80 §7). */
public enum HeuristicsResult implements WireCodedEnum {
    UNDEFINED(0, "Undefined"),
    PASS(1, "Pass"),
    FAIL(2, "Fail");

    private final int code;
    private final String title;

    HeuristicsResult(int code, String title) {
        this.code = code;
        this.title = title;
    }

    @Override
    public int code() {
        return code;
    }

    /** Returns what a connected node with this result adds to the score of its partition. */
    public int score() {
        return switch (this) {
            case FAIL -> 0;
            case UNDEFINED -> 1;
            case PASS -> 2;
        };
    }

    /** Returns the name that the tools print. */
    @Override
    public String toString() {
        return title;
    }
}
