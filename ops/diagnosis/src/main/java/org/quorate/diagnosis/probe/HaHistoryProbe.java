package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.ha.history.HaHistoryEntry;

/** Reads the events that the HA daemons of a node have recorded. */
final class HaHistoryProbe {
    static final int MAX_EVENTS = 500;

    private HaHistoryProbe() {}

    /** Returns the most recent events, oldest first. The last reset is included however many events have followed it. */
    static List<HaFacts.Event> read(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        List<HaFacts.Event> events = new ArrayList<>();
        for (String name : HaHistoryEntry.FILES) {
            for (HaHistoryEntry entry : HaHistoryEntry.parse(CorosyncLogProbe.tail(directory.resolve(name)))) {
                events.add(new HaFacts.Event(entry.atMs(), entry.kind(), entry.level(), entry.text()));
            }
        }
        events.sort(Comparator.comparingLong(HaFacts.Event::atMs));
        int first = Math.max(0, events.size() - MAX_EVENTS);
        return Stream.concat(
                        events.subList(0, first).reversed().stream()
                                .filter(event -> event.kind().equals(HaFacts.Event.RESET))
                                .limit(1),
                        events.stream().skip(first))
                .toList();
    }
}
