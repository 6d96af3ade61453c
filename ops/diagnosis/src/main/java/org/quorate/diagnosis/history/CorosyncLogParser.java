package org.quorate.diagnosis.history;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;

/** Parses the log lines of corosync, which have no codes. It knows only the lines and values that {@link LogEventExtractor} needs. */
final class CorosyncLogParser {
    /** The named groups of a pattern are the values of {@link EventData}. */
    private record LinePattern(EventCode code, Pattern pattern) {
        LinePattern(EventCode code, String pattern) {
            this(code, Pattern.compile(pattern));
        }
    }

    private static final String HOST_AND_LINK = "host: (?<node>\\d{1,10}) link: (?<link>\\d)";
    private static final List<LinePattern> SENTENCES = List.of(
            new LinePattern(EventCode.STARTED, "Corosync Cluster Engine \\S* ?starting up"),
            new LinePattern(EventCode.STOPPED, "Corosync Cluster Engine exiting normally"),
            new LinePattern(EventCode.KILLED, "Killed by.*"),
            new LinePattern(EventCode.RELOAD_REQUESTED, "Config reload requested by node .*"),
            new LinePattern(
                    EventCode.STALLED, "Corosync main process was not scheduled .*?for (?<amount>\\d{1,12})\\..*"),
            new LinePattern(EventCode.PRIVILEGE_MISSING, "Could not (set|increase|lock).*"),
            new LinePattern(EventCode.WATCHDOG_STATE, "Watchdog.*|resource .*"),
            new LinePattern(
                    EventCode.RING_FORMED,
                    "A new membership \\((?<subject>\\S+)\\) was formed\\. Members"
                            + "(?: joined:(?<joined>(?: \\d{1,10})+))?(?: left:(?<left>(?: \\d{1,10})+))?.*"),
            new LinePattern(EventCode.LEAVE_MISSED, "Failed to receive the leave message.*"),
            new LinePattern(EventCode.TOKEN_TIMED_OUT, "A processor failed.*"),
            new LinePattern(EventCode.TOKEN_LATE, "Token has not been received in (?<amount>\\d{1,12}) ms.*"),
            new LinePattern(EventCode.RETRANSMIT_LIST, "Retransmit List.*"),
            new LinePattern(EventCode.QUORATE, "This node is within the primary component.*"),
            new LinePattern(EventCode.NOT_QUORATE, "This node is within the non-primary component.*"),
            new LinePattern(EventCode.LINK_UP, "(?:link|rx): " + HOST_AND_LINK + " is up"),
            new LinePattern(EventCode.LINK_DOWN, "(?:link|rx): " + HOST_AND_LINK + " is down"),
            new LinePattern(EventCode.NO_ACTIVE_LINKS, ".*has no active links"),
            new LinePattern(
                    EventCode.MTU_CHANGED,
                    "pmtud: PMTUD link change for " + HOST_AND_LINK + " from \\d+ to (?<amount>\\d{1,9})"),
            new LinePattern(
                    EventCode.PACKET_UNDECRYPTABLE, "rx: Unable to decrypt packet from (?<subject>\\S+):\\d+.*"),
            new LinePattern(EventCode.PACKET_REJECTED, "rx: Packet rejected from (?<subject>\\S+):\\d+.*"));

    private CorosyncLogParser() {}

    /** Returns {@link EventData#MESSAGE} for every other line. */
    static EventData parse(String text) {
        for (LinePattern linePattern : SENTENCES) {
            Matcher line = linePattern.pattern().matcher(text);
            if (line.matches()) {
                return new EventData(
                        linePattern.code(),
                        Long.parseLong(group(line, "node", "0")),
                        Integer.parseInt(group(line, "link", "-1")),
                        Long.parseLong(group(line, "amount", "0")),
                        group(line, "subject", ""),
                        ids(group(line, "joined", "")),
                        ids(group(line, "left", "")));
            }
        }
        return EventData.MESSAGE;
    }

    private static String group(Matcher line, String name, String absent) {
        String value = line.namedGroups().containsKey(name) ? line.group(name) : null;
        return value == null ? absent : value;
    }

    private static List<Long> ids(String words) {
        return words.isEmpty()
                ? List.of()
                : Stream.of(words.strip().split(" ")).map(Long::valueOf).toList();
    }
}
