package org.quorate.services.votequorum;

/** The membership state of a node, which determines whether its votes count (spec 30 §4.2). */
public enum NodeState {
    MEMBER(1),
    DEAD(2),
    LEAVING(3);

    private final int number;

    NodeState(int number) {
        this.number = number;
    }

    /** Returns the number that clients see. */
    public int number() {
        return number;
    }
}
