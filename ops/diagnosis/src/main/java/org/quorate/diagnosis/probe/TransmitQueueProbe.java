package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.TextFormatting;

/** Finds the interfaces that have packets to send and send none, from two readings of their qdiscs' counters. */
final class TransmitQueueProbe {
    /** A link that is down still sends a ping or an ARP request about once a second. */
    private static final int INTERVAL_MS = 1100;

    private static final int MIN_INTERVAL_MS = 300;
    private static final int READING_MS = 200;

    /** netem is meant to hold packets back, and the other two are no transmit queues. */
    private static final Pattern QDISC =
            Pattern.compile("(?m)^(qdisc (?!netem|ingress|clsact)(\\S+) \\S+ dev (\\S+) (?:root|parent \\S+)).*\n"
                    + " Sent (\\d+) bytes \\d+ pkt \\(dropped (\\d{1,18}),.*\n.*backlog \\S+ (\\d{1,18})p");

    private record Queue(String kind, String device, String sentBytes, long dropped, long waiting) {}

    /** Provides the output of {@code tc -s qdisc show}. */
    interface Counters {
        String read() throws IOException, InterruptedException;
    }

    private TransmitQueueProbe() {}

    /** Returns the evidence by the name of the interface, and nothing as soon as the ring is known to be sound. */
    static Map<String, String> read(CompletableFuture<Boolean> isRingSound, ProbeDeadline deadline)
            throws IOException, InterruptedException {
        return read(isRingSound, deadline, () -> ProbeSubprocess.output(deadline, "tc", "-s", "qdisc", "show"));
    }

    static Map<String, String> read(CompletableFuture<Boolean> isRingSound, ProbeDeadline deadline, Counters counters)
            throws IOException, InterruptedException {
        // A card that does not send can block the C implementation, whose answer then never comes.
        if (isTrueBy(isRingSound, deadline.less(INTERVAL_MS + 2 * READING_MS))) {
            return Map.of();
        }
        CountDownLatch lateAllClear = new CountDownLatch(1);
        var _ = isRingSound.thenAccept(isSound -> {
            if (isSound) {
                lateAllClear.countDown();
            }
        });
        String before = counters.read();
        long intervalMs = Math.clamp(deadline.leftMs() - READING_MS, MIN_INTERVAL_MS, INTERVAL_MS);
        return lateAllClear.await(intervalMs, TimeUnit.MILLISECONDS) ? Map.of() : compare(before, counters.read());
    }

    private static boolean isTrueBy(CompletableFuture<Boolean> answer, ProbeDeadline deadline) throws IOException {
        try {
            return deadline.await(answer);
        } catch (ProbeDeadline.DeadlineExceededException unanswered) {
            return false;
        }
    }

    static Map<String, String> compare(String before, String after) {
        Map<String, Queue> earlier = parse(before);
        Map<String, String> stuck = new HashMap<>();
        parse(after).forEach((id, now) -> {
            Queue then = earlier.get(id);
            if (then != null
                    && then.sentBytes.equals(now.sentBytes)
                    && (now.dropped > then.dropped || (then.waiting > 0 && now.waiting > 0))) {
                stuck.put(
                        now.device,
                        "while the doctor watched, its " + now.kind + " queue sent nothing, dropped "
                                + TextFormatting.count(now.dropped - then.dropped, "packet") + " and held "
                                + now.waiting);
            }
        });
        return stuck;
    }

    private static Map<String, Queue> parse(String output) {
        Map<String, Queue> queues = new HashMap<>();
        QDISC.matcher(output)
                .results()
                .forEach(found -> queues.put(
                        found.group(1),
                        new Queue(
                                found.group(2),
                                found.group(3),
                                found.group(4),
                                Long.parseLong(found.group(5)),
                                Long.parseLong(found.group(6)))));
        return queues;
    }
}
