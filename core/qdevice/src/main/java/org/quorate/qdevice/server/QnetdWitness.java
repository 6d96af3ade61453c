package org.quorate.qdevice.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.base.RandomSource;
import org.quorate.base.WitnessRecord;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.qdevice.QdeviceLog;

/** Keeps the {@link WitnessRecord} of each cluster. It only stores them, and the nodes decide (docs/internals/witness.md). */
public final class QnetdWitness {
    private static final int MAX_CLUSTERS = 10_000;

    /** A survivor must fail over although this machine's disk hangs, so no answer waits longer for a write. */
    private static final long LONGEST_WAIT_NANOS = 2_000_000_000L;

    /** The file is written at least this often while nodes ask, so that they hear of a broken disk before they need it. */
    private static final long TEST_EVERY_NANOS = 3_600_000_000_000L;

    /** The file that holds all records. */
    @FunctionalInterface
    public interface Storage {
        /** Starts replacing the content atomically and durably. The result is an error text, which is empty after a success. */
        void save(String content, Consumer<String> result);
    }

    /** The record of a cluster, in the view of the node that wrote it. */
    private record Entry(int writer, long missedByWriter, long missedByOther, long revision) {
        String text() {
            return writer + " " + missedByWriter + " " + missedByOther;
        }
    }

    private record Answer(String key, int nodeId, Consumer<WitnessRecord> reply) {}

    private final Storage storage;
    private final String stamp;
    private final Timers timers;
    private final QdeviceLog log;
    private final Timer overdue;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /** The answers that wait for the disk. Each client has at most one. */
    private final Map<QnetdClientState, Answer> waiting = new LinkedHashMap<>();

    private final long id;

    /** It is random, so that a write which was prepared before a restart fails. */
    private final long firstRevision;

    private long revision;
    private long storedRevision;
    private long savedNanos;
    private boolean isSaving;
    private String failure = "";

    /**
     * Reads the records.
     *
     * @param content the content of the file; empty if there is none
     * @param stamp is different for a copy of the file, such as a restored backup, which may lack the latest terms
     */
    public QnetdWitness(
            String content, String stamp, Storage storage, RandomSource random, Timers timers, QdeviceLog log) {
        this.storage = storage;
        this.stamp = stamp;
        this.timers = timers;
        this.log = log;
        overdue = timers.create("witness", () -> answerWaiting("the disk has not answered for 2 s"));
        firstRevision = (random.nextLong() >>> 3) + 1;
        revision = firstRevision;
        String body = content.substring(content.indexOf('\n') + 1);
        if (content.equals(sealed(body))) {
            List<String[]> lines = body.lines().map(line -> line.split(" ")).toList();
            id = Long.parseLong(lines.getFirst()[0]);
            lines.stream()
                    .skip(1)
                    .forEach(words -> entries.put(
                            words[0],
                            new Entry(
                                    Integer.parseInt(words[1]),
                                    Long.parseLong(words[2]),
                                    Long.parseLong(words[3]),
                                    revision)));
        } else {
            id = (random.nextLong() >>> 3) + 1;
            if (!content.isEmpty()) {
                log.log(Level.WARNING, "The witness records are damaged or restored, so qnetd begins new ones");
            }
        }
    }

    private String sealed(String body) {
        return "1 " + UUID.nameUUIDFromBytes((stamp + body).getBytes(UTF_8)) + '\n' + body;
    }

    /** Carries out a request. The answer follows when the record is on the disk, or cannot get there. */
    void answer(String cluster, QnetdClientState client, WitnessRecord.Request request, Consumer<WitnessRecord> reply) {
        String key = UUID.nameUUIDFromBytes(cluster.getBytes(SurrogateEscape.CHARSET))
                .toString();
        if (entries.size() >= MAX_CLUSTERS && !entries.containsKey(key)) {
            reply.accept(WitnessRecord.NONE);
            return;
        }
        WitnessRecord before = view(key, client.nodeId);
        if (request.revision() == before.revision()) {
            entries.put(
                    key,
                    request.isOfPeer()
                            ? new Entry(client.nodeId, before.missedHere(), request.term(), ++revision)
                            : new Entry(client.nodeId, request.term(), before.missedByPeer(), ++revision));
        } else if (!isSaving && timers.nowNanos() - savedNanos >= TEST_EVERY_NANOS) {
            revision++;
        }
        saveIfChanged();
        WitnessRecord after = view(key, client.nodeId);
        if (after.revision() <= storedRevision || !overdue.isArmed()) {
            reply.accept(after);
        } else {
            waiting.put(client, new Answer(key, client.nodeId, reply));
        }
    }

    private void saveIfChanged() {
        if (isSaving || storedRevision == revision) {
            return;
        }
        long saved = revision;
        isSaving = true;
        savedNanos = timers.nowNanos();
        overdue.start(LONGEST_WAIT_NANOS);
        String body = entries.entrySet().stream()
                .map(each -> each.getKey() + ' ' + each.getValue().text() + '\n')
                .collect(Collectors.joining("", id + "\n", ""));
        storage.save(sealed(body), error -> {
            isSaving = false;
            overdue.cancel();
            if (error.isEmpty()) {
                storedRevision = saved;
                saveIfChanged();
            }
            answerWaiting(error);
        });
    }

    private void answerWaiting(String error) {
        if (!error.equals(failure)) {
            failure = error;
            log.log(
                    error.isEmpty() ? Level.NOTICE : Level.ERROR,
                    error.isEmpty()
                            ? "The witness records are written again"
                            : "Can't write the witness records: " + error);
        }
        waiting.values().removeIf(answer -> {
            WitnessRecord record = view(answer.key, answer.nodeId);
            boolean isDue = record.isStored() || !failure.isEmpty();
            if (isDue) {
                answer.reply.accept(record);
            }
            return isDue;
        });
    }

    private WitnessRecord view(String key, int nodeId) {
        Entry entry = entries.getOrDefault(key, new Entry(0, 0, 0, firstRevision));
        boolean isStored = failure.isEmpty() && entry.revision <= storedRevision;
        return entry.writer == nodeId
                ? new WitnessRecord(id, entry.revision, entry.missedByWriter, entry.missedByOther, isStored)
                : new WitnessRecord(id, entry.revision, entry.missedByOther, entry.missedByWriter, isStored);
    }
}
