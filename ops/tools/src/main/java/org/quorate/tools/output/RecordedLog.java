package org.quorate.tools.output;

import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;

/** The log lines that a recording holds, with their times. It is not run again, so it may be of any release and lack its start. */
public final class RecordedLog {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMM dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    private RecordedLog() {}

    /** For example {@code 1234 inputs in 61.2 s, from the start of the node on}. */
    public static String extent(Recording recording) {
        return String.format(
                Locale.ROOT,
                "%d inputs in %.1f s, %s",
                recording.inputs(),
                recording.durationNanos() / 1e9,
                recording.hasStart()
                        ? "from the start of the node on"
                        : "the start of the node is not held any more, it can be shown but not run again");
    }

    public static void print(Recording recording, PrintStream out) throws DamagedRecordingException {
        recording.visit(input -> {
            for (String note : input.notes()) {
                Instant time = Instant.ofEpochMilli(recording.epochMillis(input.nanos()));
                out.println(TIME.format(time) + " #" + input.number() + ' ' + note);
            }
            return true;
        });
    }
}
