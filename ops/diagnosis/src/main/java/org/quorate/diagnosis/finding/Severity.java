package org.quorate.diagnosis.finding;

/** The severity of a finding, most severe first. */
public enum Severity {
    /** A node or the cluster does not work. */
    FAILURE,
    /** The cluster works, but is at risk. */
    WARNING,
    /** The cluster is healthy, but this is worth knowing. */
    NOTE
}
