package org.quorate.diagnosis.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.base.log.EventData;
import org.quorate.diagnosis.fact.CollectedLogLine;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;

/** Makes events from the codes and values of log lines. It passes their text on, but never looks at it. */
public final class LogEventExtractor {
    /** The time after a reload in which a node's request for expected votes is taken to follow from the reload. */
    private static final long RELOAD_MS = 1000;
    /** The longest time between a request and the line about its client, which the same input writes. */
    private static final long CLIENT_MS = 200;

    static final Set<String> PROBLEM_LEVELS = Set.of("warning", "error", "crit", "alert", "emerg");

    private final List<LoggedEvent> events = new ArrayList<>();
    /** Why the next ring is being formed, or empty if no line has said so yet. */
    private String cause = "";

    private long lastRequester;
    private long reloadRequester;
    private long reloadedMs = -RELOAD_MS;

    private LogEventExtractor() {}

    /** Returns the events of lines that have no codes, such as corosync's. Both lists begin with the oldest. */
    public static List<LoggedEvent> events(List<CollectedLogLine> lines) {
        return ofCoded(lines.stream().map(CodedLogLine::parse).toList());
    }

    /** Returns the events of these lines. Both lists begin with the oldest. */
    public static List<LoggedEvent> ofCoded(List<CodedLogLine> lines) {
        LogEventExtractor reading = new LogEventExtractor();
        lines.forEach(coded -> reading.read(coded.line(), coded.data()));
        return reading.events;
    }

    private void read(CollectedLogLine line, EventData data) {
        switch (data.code()) {
            case STARTED -> {
                add(line, Kind.STARTED, 0);
                cause = "start";
            }
            case STOPPED -> add(line, Kind.STOPPED, 0);
            case KILLED -> add(line, Kind.PROBLEM, 0);
            case RELOAD_REQUESTED -> {
                add(line, Kind.RELOADED, 0);
                reloadRequester = data.node();
            }
            case RELOAD_APPLIED -> addReload(line, LoggedEvent.APPLIED);
            case RELOAD_REFUSED -> addReload(line, LoggedEvent.REFUSED);
            case EXPECTED_VOTES_SET -> addExpectedVotes(line, data);
            case EXPECTED_VOTES_CLIENT -> addClient(line);
            case STALLED -> add(line, Kind.STALLED, data.amount(), data.subject());
            case DISK_STALLED, DISK_RECOVERED ->
                add(line, Kind.PROBLEM, data.amount(), data.code().id());
            case NODE_CRASHED -> cause = "gone";
            case NODE_EVICTED -> cause = "silent";
            case TOKEN_TIMED_OUT -> cause = "token-timeout";
            case RING_FORMED -> addRing(line, data);
            case LEAVE_MISSED -> turnLeaveIntoFailure();
            case TOKEN_LATE -> add(line, Kind.TOKEN_LATE, data.amount());
            case TOKEN_TIMES -> add(line, Kind.TOKEN_TIMES, data.amount());
            case QUORATE -> add(line, Kind.QUORATE, 0);
            case NOT_QUORATE -> add(line, Kind.NOT_QUORATE, 0);
            case LINK_UP -> addLink(line, Kind.LINK_UP, data);
            case LINK_DOWN -> addLink(line, Kind.LINK_DOWN, data);
            case MTU_CHANGED -> addLink(line, Kind.MTU, data);
            case PACKET_UNDECRYPTABLE, PACKET_REJECTED ->
                events.add(new LoggedEvent(
                        line.atMs(), Kind.REJECTED, 0, -1, 0, List.of(), List.of(), "", data.subject()));
            case PRIVILEGE_MISSING, WATCHDOG_STATE, NO_ACTIVE_LINKS, PORT_REFUSED, RETRANSMIT_LIST -> {
                // These warnings accompany every start or link failure, so they are no problem of their own.
            }
            default -> {
                if (PROBLEM_LEVELS.contains(line.level())) {
                    add(line, Kind.PROBLEM, 0);
                }
            }
        }
    }

    private void addRing(CollectedLogLine line, EventData ring) {
        String why = !cause.isEmpty()
                ? cause
                : !ring.left().isEmpty() ? "leave" : ring.joined().isEmpty() ? "other" : "join";
        events.add(new LoggedEvent(line.atMs(), Kind.RING, 0, -1, 0, ring.joined(), ring.left(), why, ring.subject()));
        cause = "";
    }

    /** On a node that has not missed the token itself, only the line after that of the ring distinguishes a failure from a leave. */
    private void turnLeaveIntoFailure() {
        if (!events.isEmpty() && events.getLast().cause().equals("leave")) {
            LoggedEvent ring = events.removeLast();
            events.add(new LoggedEvent(
                    ring.atMs(), Kind.RING, 0, -1, 0, ring.joined(), ring.left(), "failure", ring.text()));
        }
    }

    /** Replaces the request by its outcome. */
    private void addReload(CollectedLogLine line, String outcome) {
        if (!events.isEmpty()
                && events.getLast().kind() == Kind.RELOADED
                && events.getLast().cause().isEmpty()) {
            events.removeLast();
        }
        events.add(new LoggedEvent(
                line.atMs(),
                Kind.RELOADED,
                reloadRequester,
                -1,
                0,
                List.of(),
                List.of(),
                outcome,
                line.text().strip()));
        reloadedMs = line.atMs();
    }

    private void addExpectedVotes(CollectedLogLine line, EventData data) {
        long requester = Math.abs(line.atMs() - reloadedMs) < RELOAD_MS ? 0 : data.node();
        long before = data.subject().matches("\\d{1,10}") ? Long.parseLong(data.subject()) : 0;
        events.add(new LoggedEvent(
                line.atMs(), Kind.EXPECTED_VOTES, requester, -1, data.amount(), List.of(), List.of(), "", "", before));
        lastRequester = data.node();
    }

    /** A request that changed nothing has no event, so its client must not be attributed to an earlier one. */
    private void addClient(CollectedLogLine line) {
        LoggedEvent set = events.isEmpty() ? null : events.getLast();
        if (set != null
                && set.kind() == Kind.EXPECTED_VOTES
                && lastRequester != 0
                && Math.abs(line.atMs() - set.atMs()) < CLIENT_MS) {
            events.set(
                    events.size() - 1,
                    new LoggedEvent(
                            set.atMs(),
                            set.kind(),
                            lastRequester,
                            -1,
                            set.amount(),
                            List.of(),
                            List.of(),
                            "",
                            line.text().strip(),
                            set.previous()));
        }
        lastRequester = 0;
    }

    private void addLink(CollectedLogLine line, Kind kind, EventData data) {
        String text = line.text().strip();
        events.add(new LoggedEvent(
                line.atMs(), kind, data.node(), data.link(), data.amount(), List.of(), List.of(), "", text));
    }

    private void add(CollectedLogLine line, Kind kind, long amount) {
        add(line, kind, amount, "");
    }

    private void add(CollectedLogLine line, Kind kind, long amount, String why) {
        String text = line.text().strip();
        events.add(new LoggedEvent(line.atMs(), kind, 0, -1, amount, List.of(), List.of(), why, text));
    }
}
