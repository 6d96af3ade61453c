package org.quorate.qdevice.wire;

/** The type of a node list (spec 80 §2.2). */
public enum NodeListType implements WireCodedEnum {
    INITIAL_CONFIG(0),
    CHANGED_CONFIG(1),
    MEMBERSHIP(2),
    QUORUM(3);

    private final int code;

    NodeListType(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
