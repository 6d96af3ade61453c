package org.quorate.diagnosis;

import java.util.List;
import org.quorate.diagnosis.finding.Finding;

/**
 * What the doctor says.
 *
 * @param findings failures and warnings, the most urgent first
 * @param notes what is worth knowing, and not wrong
 * @param unknown what could not be found out, a sentence each
 */
public record Report(Status status, List<Finding> findings, List<Finding> notes, List<String> unknown) {
    /** Of the whole. */
    public enum Status {
        WELL,
        /** No finding, but the asking node could not look at all of itself. */
        UNKNOWN,
        WARNING,
        FAILURE
    }
}
