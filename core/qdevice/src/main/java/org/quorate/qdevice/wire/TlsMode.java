package org.quorate.qdevice.wire;

/** The level of TLS support that one end announces (spec 80 §3.2). */
public enum TlsMode implements WireCodedEnum {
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

    /** Returns the name that the tools print. */
    @Override
    public String toString() {
        return title;
    }
}
