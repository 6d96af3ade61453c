package org.quorate.ha.daemons.history;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.ha.history.HaHistoryEntry;
import org.quorate.ha.spi.HaEvent;

/** Keeps an event that recurs in every round from pushing all others out of the file. */
final class RepeatFilter {
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final int MAX_SUBJECTS = 1000;

    private final SequencedMap<List<String>, HaHistoryEntry> last = new LinkedHashMap<>();

    /** Returns false if the daemon's last event about this subject is the same, and is less than ten minutes old. */
    boolean admits(String subject, HaHistoryEntry entry) {
        // Several fence devices that are retried would otherwise take turns as the last event.
        boolean isOfDevice = entry.kind().equals(HaHistoryEntry.kindOf(HaEvent.Kind.FENCE_DEVICE_FAILED));
        List<String> key = List.of(entry.source(), isOfDevice ? entry.text() : subject);
        HaHistoryEntry previous = last.get(key);
        if (previous != null
                && previous.kind().equals(entry.kind())
                && previous.text().equals(entry.text())
                && Math.abs(entry.atMs() - previous.atMs()) < INTERVAL.toMillis()) {
            return false;
        }
        last.putLast(key, entry);
        if (last.size() > MAX_SUBJECTS) {
            last.pollFirstEntry();
        }
        return true;
    }
}
