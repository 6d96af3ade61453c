package org.quorate.diagnosis.history;

import java.util.List;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;

/** Makes events from the coded log lines of the cluster file system or of the QDevice. */
public final class ServiceEventExtractor {
    /** These limits keep the events of both services below half of the size that a node's facts may have. */
    private static final int MAX_EVENTS = 500;

    private static final int MAX_TEXT = 500;

    private ServiceEventExtractor() {}

    /**
     * Returns the most recent events. Both lists begin with the oldest.
     *
     * @param service {@link Kind#FILES} or {@link Kind#DEVICE}
     */
    public static List<LoggedEvent> events(Kind service, List<CodedLogLine> lines) {
        List<LoggedEvent> events = lines.stream()
                .filter(coded -> coded.data().code() != EventCode.MESSAGE
                        || LogEventExtractor.PROBLEM_LEVELS.contains(
                                coded.line().level()))
                .map(coded -> event(service, coded))
                .toList();
        return List.copyOf(events.subList(Math.max(0, events.size() - MAX_EVENTS), events.size()));
    }

    private static LoggedEvent event(Kind service, CodedLogLine coded) {
        EventData data = coded.data();
        String line = coded.line().text().strip();
        String text = switch (data.code()) {
            case CHANGES_LOST, DIVERGED, QNETD_CONNECTED -> data.subject();
            case QNETD_LOST, QNETD_UNREACHABLE -> data.subject() + ' ' + line;
            default -> line;
        };
        return new LoggedEvent(
                coded.line().atMs(),
                service,
                data.node(),
                -1,
                data.amount(),
                List.of(),
                List.of(),
                data.code().id(),
                text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...");
    }
}
