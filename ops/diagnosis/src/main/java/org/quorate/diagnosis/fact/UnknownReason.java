package org.quorate.diagnosis.fact;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.stream.Stream;

/**
 * Why a part of the facts is unknown. Nodes and stored reports hold only the text, so {@link #of} derives the code when it is read. The
 * texts of the constants are frozen, because other releases match them.
 */
public record UnknownReason(Code code, @JsonValue String text) {
    public static final UnknownReason TIMED_OUT = new UnknownReason(Code.TIMED_OUT, "no answer in time");
    public static final UnknownReason STARVED =
            new UnknownReason(Code.STARVED, TIMED_OUT.text + ", because of an overload");
    public static final UnknownReason REFUSES_CLIENTS =
            new UnknownReason(Code.REFUSES_CLIENTS, "the process is running, but does not accept connections");

    public enum Code {
        /** The probe timed out although it got its share of CPU time. */
        TIMED_OUT,
        /** The probe did not get its share of CPU time. That is no sign that anything hangs. */
        STARVED,
        /** Something that the probe has called timed out, for either reason. */
        PARTLY_LATE,
        /** A client cannot open the sockets or buffers of corosync. */
        REFUSES_CLIENTS,
        OTHER
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static UnknownReason of(String text) {
        return Stream.of(TIMED_OUT, STARVED, REFUSES_CLIENTS)
                .filter(known -> known.text.equals(text))
                .findFirst()
                .orElseGet(
                        () -> new UnknownReason(text.contains(TIMED_OUT.text) ? Code.PARTLY_LATE : Code.OTHER, text));
    }

    /** Returns whether more time might have brought the answer. */
    public boolean isLate() {
        return code == Code.TIMED_OUT || code == Code.STARVED || code == Code.PARTLY_LATE;
    }

    @Override
    public String toString() {
        return text;
    }
}
