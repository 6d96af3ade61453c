package org.quorate.qdevice;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.quorate.base.time.TimerQueue;

/** Reads the recordings of corosync-qdevice and corosync-qnetd 3.0.3. */
final class QdeviceRecordings {
    private QdeviceRecordings() {}

    static JsonNode read(String name) {
        try {
            return new ObjectMapper()
                    .readTree(Path.of("src/test/resources", name + ".json").toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A long run of zeros at the end is recorded as "... (32768 bytes)". */
    static byte[] bytes(JsonNode hex) {
        String[] parts = hex.asText().split("\\.\\.\\. \\(| bytes\\)");
        byte[] given = HexFormat.of().parseHex(parts[0]);
        return parts.length == 1 ? given : Arrays.copyOf(given, Integer.parseInt(parts[1]));
    }

    static void advance(TimerQueue timers, double seconds) {
        long end = timers.nowNanos() + (long) (seconds * 1e9);
        while (timers.nextDeadlineNanos() <= end) {
            timers.setNow(timers.nextDeadlineNanos());
            boolean _ = timers.expireNext();
        }
        timers.setNow(end);
    }
}
