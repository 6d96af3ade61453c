package org.quorate.qdevice;

/** The codes with which the QDevice and qnetd publish their problems. Programs match them, so they never change. */
public final class QdeviceProblemCodes {
    public static final String QNETD_UNREACHABLE = "qnetd-unreachable";
    public static final String CONNECTION_LOST = "qnetd-connection-lost";

    /** The connection has ended between StartTLS and the answer to Init. */
    public static final String TLS_FAILED = "qnetd-tls-failed";

    /** A subcode of {@link #TLS_FAILED}: the CA that the QDevice trusts has not signed qnetd's certificate. */
    public static final String UNTRUSTED_CERTIFICATE = "untrusted-certificate";

    /** The server is no qnetd, or lacks something that the QDevice needs. */
    public static final String QNETD_INCOMPATIBLE = "qnetd-incompatible";

    /** The number of qnetd's error reply follows this prefix. */
    public static final String QNETD_ERROR = "qnetd-error-";

    public static final String HEURISTICS_FAILED = "heuristics-failed";
    public static final String CERTIFICATE_STORE = "certificate-store";
    public static final String INVALID_SETTING = "invalid-setting";
    public static final String COROSYNC_UNAVAILABLE = "corosync-unavailable";
    public static final String CANNOT_LISTEN = "cannot-listen";
    public static final String ALREADY_RUNNING = "already-running";
    public static final String IO_ERROR = "io-error";
    public static final String INTERNAL_ERROR = "internal-error";

    private QdeviceProblemCodes() {}
}
