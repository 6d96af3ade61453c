package org.quorate.diagnosis.history;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Event.Kind;
import org.quorate.diagnosis.fact.LogLine;

/** Events from the lines of an engine. Quorate's have corosync's words, so one reading serves both. */
public final class LogReading {
    private static final Pattern RING = Pattern.compile(
            "A new membership \\((\\S+)\\) was formed\\. Members(?: joined:((?: \\d{1,10})+))?(?: left:((?: \\d{1,10})+))?.*");
    private static final Pattern LINK = Pattern.compile("(?:link|rx): host: (\\d{1,10}) link: (\\d) is (down|up)");
    private static final Pattern MTU =
            Pattern.compile("pmtud: PMTUD link change for host: (\\d{1,10}) link: (\\d) from \\d+ to (\\d{1,9})");
    private static final Pattern REJECTED =
            Pattern.compile("rx: (?:Unable to decrypt packet|Packet rejected) from (\\S+):\\d+.*");
    private static final Map<Kind, Pattern> WITH_AMOUNT = new EnumMap<>(Map.of(
            Kind.STALLED, Pattern.compile("Corosync main process was not scheduled .*?for (\\d{1,12})\\..*"),
            Kind.TOKEN_LATE, Pattern.compile("Token has not been received in (\\d{1,12}) ms.*"),
            Kind.TOKEN_TIMES, Pattern.compile("Token rotation: (\\d{1,12}) ms.*")));
    private static final Map<Kind, Pattern> PLAIN = new EnumMap<>(Map.of(
            Kind.STARTED, Pattern.compile("Corosync Cluster Engine \\S* ?starting up"),
            Kind.STOPPED, Pattern.compile("Corosync Cluster Engine exiting normally"),
            Kind.QUORATE, Pattern.compile("This node is within the primary component.*"),
            Kind.NOT_QUORATE, Pattern.compile("This node is within the non-primary component.*"),
            Kind.RELOADED, Pattern.compile("Config reload requested by node .*")));
    /** Warnings that every start or every link event has, and that say nothing more. */
    private static final Pattern NOISE = Pattern.compile(
            ".* refused: nobody listens on our port.*|.*has no active links|Could not (set|increase|lock).*|Watchdog.*|resource .*|Retransmit List.*");

    private final List<Event> events = new ArrayList<>();
    /** What has been said of the ring to come. */
    private String cause = "";

    private LogReading() {}

    public static List<Event> events(List<LogLine> lines) {
        LogReading reading = new LogReading();
        lines.forEach(reading::read);
        return reading.events;
    }

    private void read(LogLine line) {
        String text = line.text().strip();
        if (text.startsWith("A processor failed")) {
            // "is gone" is what earlier releases logged for a crash
            cause = text.contains("has exited") || text.contains("is gone")
                    ? "gone"
                    : text.contains("node ") ? "silent" : "token-timeout";
        } else if (text.startsWith("Failed to receive the leave message")) {
            leftWithoutAWord();
        } else if (!readRing(line.atMs(), text) && !readLink(line.atMs(), text) && !readOther(line.atMs(), text)) {
            boolean isGrave =
                    List.of("warning", "error", "crit", "alert", "emerg").contains(line.level());
            if ((isGrave && !NOISE.matcher(text).matches()) || text.startsWith("Killed by")) {
                add(line.atMs(), Kind.PROBLEM, 0, -1, 0, text);
            }
        }
    }

    private boolean readRing(long atMs, String text) {
        Matcher ring = RING.matcher(text);
        if (!ring.matches()) {
            return false;
        }
        List<Long> joined = ids(ring.group(2));
        List<Long> left = ids(ring.group(3));
        String why = !cause.isEmpty() ? cause : !left.isEmpty() ? "leave" : joined.isEmpty() ? "other" : "join";
        events.add(new Event(atMs, Kind.RING, 0, -1, 0, joined, left, why, ring.group(1)));
        cause = "";
        return true;
    }

    /** The line follows that of the ring. On a node that has not missed the token itself it is all that tells a failure from a leave. */
    private void leftWithoutAWord() {
        if (!events.isEmpty() && events.getLast().cause().equals("leave")) {
            Event ring = events.removeLast();
            events.add(new Event(ring.atMs(), Kind.RING, 0, -1, 0, ring.joined(), ring.left(), "failure", ring.text()));
        }
    }

    private static List<Long> ids(@Nullable String words) {
        return words == null
                ? List.of()
                : Stream.of(words.strip().split(" ")).map(Long::valueOf).toList();
    }

    private boolean readLink(long atMs, String text) {
        Matcher link = LINK.matcher(text);
        Matcher mtu = MTU.matcher(text);
        Matcher rejected = REJECTED.matcher(text);
        if (link.matches()) {
            add(
                    atMs,
                    link.group(3).equals("up") ? Kind.LINK_UP : Kind.LINK_DOWN,
                    Long.parseLong(link.group(1)),
                    Integer.parseInt(link.group(2)),
                    0,
                    text);
        } else if (mtu.matches()) {
            add(
                    atMs,
                    Kind.MTU,
                    Long.parseLong(mtu.group(1)),
                    Integer.parseInt(mtu.group(2)),
                    Long.parseLong(mtu.group(3)),
                    text);
        } else if (rejected.matches()) {
            add(atMs, Kind.REJECTED, 0, -1, 0, rejected.group(1));
        } else {
            return false;
        }
        return true;
    }

    private boolean readOther(long atMs, String text) {
        for (var form : WITH_AMOUNT.entrySet()) {
            Matcher line = form.getValue().matcher(text);
            if (line.matches()) {
                add(atMs, form.getKey(), 0, -1, Long.parseLong(line.group(1)), text);
                return true;
            }
        }
        for (var form : PLAIN.entrySet()) {
            if (form.getValue().matcher(text).matches()) {
                add(atMs, form.getKey(), 0, -1, 0, text);
                cause = form.getKey() == Kind.STARTED ? "start" : cause;
                return true;
            }
        }
        return false;
    }

    private void add(long atMs, Kind kind, long node, int link, long amount, String text) {
        events.add(new Event(atMs, kind, node, link, amount, List.of(), List.of(), "", text));
    }
}
