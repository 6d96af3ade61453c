package org.quorate.clusterfs.status;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.base.log.Level;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.ClusterLogBuffer;
import org.quorate.clusterfs.message.LogEntry;

/**
 * The cluster log, which records the actions of users and programs on all nodes (spec 60 §5.4). It keeps the newest
 * entries that fit into its buffer.
 */
public final class ClusterLog {
    /** The number of entries shown by default. */
    public static final int SHOWN = 50;

    /** The order that all nodes use: by time, node digest and uid, each compared by its signed difference. */
    private static final Comparator<LogEntry> ORDER = (a, b) -> {
        int byTime = a.time() - b.time();
        if (byTime != 0) {
            return byTime;
        }
        int byNode = (int) (a.nodeDigest() - b.nodeDigest());
        return byNode != 0 ? byNode : a.uid() - b.uid();
    };

    private static final int LARGEST_NAME = 254;
    private static final int LARGEST_PRIORITY = 7;

    /** The space for merged entries in a buffer, in bytes. */
    private static final int MERGED = ClusterLogBuffer.SIZE - 8 - LogEntry.LARGEST;

    private record Last(int time, int uid) {}

    private final LogSink log;

    /** The entries in order of arrival, oldest first. Entries that no longer fit into a buffer have been dropped. */
    private List<LogEntry> entries = new ArrayList<>();

    private final Map<Long, Last> newest = new HashMap<>();
    private int lastUid;

    ClusterLog(LogSink log) {
        this.log = log;
    }

    /**
     * Creates an entry of this node without inserting it. Overlong names are truncated, and the message is escaped and
     * truncated.
     *
     * @param ident the user that the entry is about; UTF-8 by convention, like all texts
     * @param priority the syslog priority, 0..7
     * @param pid the client's pid
     */
    LogEntry make(byte[] node, byte[] ident, byte[] tag, int pid, int priority, int time, byte[] message) {
        if (priority < 0 || priority > LARGEST_PRIORITY) {
            throw new IllegalArgumentException("the priority must be 0 to 7, not " + priority);
        }
        byte[] nodeBytes = cut(node);
        byte[] identBytes = cut(ident);
        byte[] tagBytes = cut(tag);
        int room = LogEntry.LARGEST - 44 - nodeBytes.length - identBytes.length - tagBytes.length - 3;
        byte[] text = LogTextEscaper.escaped(message, true, room - 7).getBytes(ISO_8859_1);
        return new LogEntry(
                ++lastUid,
                time,
                LogEntry.digest(nodeBytes),
                LogEntry.digest(identBytes),
                pid,
                priority,
                nodeBytes,
                identBytes,
                tagBytes,
                text);
    }

    private static byte[] cut(byte[] bytes) {
        return bytes.length > LARGEST_NAME ? Arrays.copyOf(bytes, LARGEST_NAME) : bytes;
    }

    /** Inserts an entry unless the log already has it or a later entry of the same node. */
    void insert(LogEntry entry) {
        if (isNew(entry)) {
            entries.add(entry);
            drop();
        } else {
            log.log(Domain.MAIN, Level.NOTICE, "ignore insert of duplicate cluster log");
        }
    }

    private boolean isNew(LogEntry entry) {
        Last last = newest.get(entry.nodeDigest());
        boolean later = last == null
                || Integer.compareUnsigned(entry.time(), last.time()) > 0
                || (entry.time() == last.time() && Integer.compareUnsigned(entry.uid(), last.uid()) > 0);
        if (later) {
            newest.put(entry.nodeDigest(), new Last(entry.time(), entry.uid()));
        }
        return later;
    }

    private void drop() {
        int room = 0;
        for (int i = entries.size() - 1; i >= 0; i--) {
            room += padded(entries.get(i));
            if (room >= ClusterLogBuffer.SIZE - 8) {
                entries = new ArrayList<>(entries.subList(i + 1, entries.size()));
                return;
            }
        }
    }

    private static int padded(LogEntry entry) {
        return (entry.length() + 7) & ~7;
    }

    /** Returns the sorted log in the form that is sent to other members. */
    byte[] encode() {
        TreeSet<LogEntry> sorted = new TreeSet<>(ORDER);
        sorted.addAll(entries);
        return ClusterLogBuffer.encode(List.copyOf(sorted));
    }

    /**
     * Merges in the logs of the other members, so that all members have the same log.
     *
     * @param others the logs, each with the newest entry first
     */
    void merge(List<List<LogEntry>> others) {
        TreeSet<LogEntry> all = new TreeSet<>(ORDER);
        all.addAll(entries);
        others.forEach(all::addAll);
        List<LogEntry> kept = new ArrayList<>();
        int room = 0;
        for (LogEntry entry : all.descendingSet()) {
            if (room >= MERGED) {
                break;
            }
            room += padded(entry);
            kept.add(entry);
        }
        entries = new ArrayList<>(kept.reversed());
        newest.clear();
        entries.forEach(this::isNew);
    }

    /**
     * Returns the newest entries as JSON, newest first.
     *
     * @param user only this user's entries are shown; all entries if empty
     */
    String json(int most, byte[] user) {
        long digest = LogEntry.digest(user);
        Predicate<LogEntry> shown = user.length == 0 ? entry -> true : entry -> entry.identDigest() == digest;
        List<String> lines = entries.reversed().stream()
                .filter(shown)
                .limit(most)
                .map(ClusterLog::json)
                .toList();
        return "{\n\"data\": [\n" + String.join(",\n", lines) + (lines.isEmpty() ? "" : "\n") + "]\n}\n";
    }

    private static String json(LogEntry entry) {
        return ("{\"uid\": %s, \"time\": %s, \"pri\": %d, \"tag\": \"%s\", \"pid\": %s, \"node\": \"%s\", \"user\": \"%s\","
                        + " \"msg\": \"%s\"}")
                .formatted(
                        Integer.toUnsignedString(entry.uid()),
                        Integer.toUnsignedString(entry.time()),
                        entry.priority(),
                        text(entry.tag()),
                        Integer.toUnsignedString(entry.pid()),
                        text(entry.node()),
                        text(entry.ident()),
                        JsonText.ofLogMessage(SurrogateEscape.decode(entry.message())));
    }

    private static String text(byte[] bytes) {
        return JsonText.escaped(SurrogateEscape.decode(bytes));
    }
}
