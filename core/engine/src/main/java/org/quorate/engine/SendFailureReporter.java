package org.quorate.engine;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.cmap.CmapType;
import org.quorate.knet.SendError;
import org.quorate.knet.StatisticVisitor;

/**
 * Counts the messages that this machine failed to send, with any transport, and logs them. The first line is logged one
 * second after the first failure, so that it names all affected nodes. After that there is at most one line per minute
 * for each reason.
 */
final class SendFailureReporter {
    private static final long GATHER_NANOS = 1_000_000_000L;
    private static final long REPORT_INTERVAL_NANOS = 60_000_000_000L;

    private static final class Reason {
        long total;
        long unreported;
        final SortedMap<Integer, TreeSet<Integer>> nodesOfLinks = new TreeMap<>();
        long nextReportNanos;
    }

    private final Timers timers;
    private final Log log;
    private final Timer report;
    private final Map<SendError, Reason> reasons = new EnumMap<>(SendError.class);
    /** The time at which the timer expires, or {@link Long#MAX_VALUE} if it is not running. */
    private long reportNanos = Long.MAX_VALUE;

    SendFailureReporter(Timers timers, Log log) {
        this.timers = timers;
        this.log = log;
        this.report = timers.create("unsent messages", this::report);
    }

    /**
     * Counts failed messages.
     *
     * @param nodeId the destination, or 0 for the multicast group
     * @param messages the number of messages, at least 1
     */
    void count(int link, int nodeId, SendError kind, int messages) {
        Reason reason = reasons.computeIfAbsent(kind, _ -> new Reason());
        reason.total += messages;
        reason.unreported += messages;
        reason.nodesOfLinks
                .computeIfAbsent(link, _ -> new TreeSet<>(Integer::compareUnsigned))
                .add(nodeId);
        reportAt(Math.max(timers.nowNanos() + GATHER_NANOS, reason.nextReportNanos));
    }

    private void reportAt(long nanos) {
        if (nanos < reportNanos) {
            reportNanos = nanos;
            report.start(nanos - timers.nowNanos());
        }
    }

    private void report() {
        long now = timers.nowNanos();
        reportNanos = Long.MAX_VALUE;
        for (Map.Entry<SendError, Reason> entry : reasons.entrySet()) {
            Reason reason = entry.getValue();
            if (reason.unreported == 0) {
                continue;
            }
            if (now < reason.nextReportNanos) {
                reportAt(reason.nextReportNanos);
                continue;
            }
            log.log(
                    LogSubsystem.TOTEM,
                    Level.WARNING,
                    "%d messages were not sent (%s): %s",
                    reason.unreported,
                    destinations(reason),
                    explanation(entry.getKey()));
            reason.unreported = 0;
            reason.nodesOfLinks.clear();
            reason.nextReportNanos = now + REPORT_INTERVAL_NANOS;
        }
    }

    private static String destinations(Reason reason) {
        return reason.nodesOfLinks.entrySet().stream()
                .map(link -> "link " + link.getKey() + " to "
                        + link.getValue().stream()
                                .map(node -> node == 0 ? "all nodes" : "node " + Integer.toUnsignedString(node))
                                .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
    }

    private static String explanation(SendError kind) {
        return switch (kind) {
            case MESSAGE_TOO_BIG ->
                "Message too long. They exceed what one datagram of this transport or this path can hold; lower totem.netmtu";
            case NOT_PERMITTED ->
                "Operation not permitted. A firewall of this machine drops its outgoing UDP; allow the ports of totem";
            case UNREACHABLE ->
                "Network is unreachable. Check the interface that has this node's address, and its routes";
            case NO_ROOM -> "they are produced faster than the network can send them";
            case NO_SOCKET -> "the link has no socket; an earlier line says why";
            case OTHER -> "the kernel refused them";
        };
    }

    /**
     * Visits the counters of the reasons that have occurred. A healthy node has none, so it shows the same keys as
     * corosync.
     */
    void visit(StatisticVisitor visitor) {
        reasons.forEach((kind, reason) -> {
            if (reason.total > 0) {
                visitor.visit("stats.srp.unsent." + kind.name().toLowerCase(Locale.ROOT), CmapType.U64, reason.total);
            }
        });
    }

    void clear() {
        reasons.values().forEach(reason -> reason.total = 0);
    }
}
