package org.quorate.qdevice.wire;

/** The decision algorithms of qnetd (spec 80 §6). */
public enum QnetAlgorithmType implements WireCodedEnum {
    TEST(0, "Test"),
    FFSPLIT(1, "Fifty-Fifty split"),
    TWO_NODE_LMS(2, "2 Node LMS"),
    LMS(3, "LMS");

    private final int code;
    private final String title;

    QnetAlgorithmType(int code, String title) {
        this.code = code;
        this.title = title;
    }

    @Override
    public int code() {
        return code;
    }

    /** Returns the name that the tools print. */
    @Override
    public String toString() {
        return title;
    }
}
