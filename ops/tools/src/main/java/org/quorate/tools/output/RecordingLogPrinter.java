package org.quorate.tools.output;

import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;

/**
 * Prints the log lines of a recording with their times. The recording is not replayed, so it may come from any release
 * and may lack its start.
 */
public final class RecordingLogPrinter {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMM dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    private RecordingLogPrinter() {}

    /** Returns a summary such as {@code 1234 inputs in 61.2 s, since the node started}. */
    public static String extent(Recording recording) {
        return String.format(
                Locale.ROOT,
                "%d inputs in %.1f s, %s",
                recording.inputs(),
                recording.durationNanos() / 1e9,
                recording.hasStart()
                        ? "since the node started"
                        : "without the node's start, so it can be shown but not replayed");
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
