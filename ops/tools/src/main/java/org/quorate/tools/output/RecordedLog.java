package org.quorate.cli.report;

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
