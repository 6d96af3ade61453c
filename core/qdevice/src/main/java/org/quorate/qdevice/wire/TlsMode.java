package org.quorate.qdevice.wire;

/** Spec 80 §3.2. */
public enum TlsMode implements Coded {
    UNSUPPORTED(0, "Unsupported"),
    SUPPORTED(1, "Supported"),
    REQUIRED(2, "Required");

    private final int code;
    private final String title;

    TlsMode(int code, String title) {
        this.code = code;
        this.title = title;
    }

    @Override
    public int code() {
        return code;
    }

    /** As the tools print it. */
    @Override
    public String toString() {
        return title;
    }
}
