package org.quorate.diagnosis.finding;

/** The gravest first. */
public enum Severity {
    /** A node or the cluster does not work. */
    FAILURE,
    /** It works, and may not for long. */
    WARNING,
    /** Worth knowing of a healthy cluster. */
    NOTE
}
