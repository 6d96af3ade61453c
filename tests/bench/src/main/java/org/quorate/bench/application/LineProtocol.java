package org.quorate.bench.application;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.system.CpgClient;
import org.quorate.system.DeliveryVerifier;
import org.quorate.system.MessagePattern;

/**
 * Implements the line protocol of cpg-client.c on standard input and output, as far as the benchmark needs it: join,
 * expect, flood, ping, reset and report.
 */
final class LineProtocol {
    /** Joins a group, whose events then go to {@link #onMessage} and {@link #onMembers}. */
    interface GroupJoiner {
        Sender join(String group) throws Exception;
    }

    interface Sender {
        /**
         * Sends a message, and blocks while flow control holds senders back. The caller may reuse the array afterwards.
         */
        void send(byte[] content) throws Exception;
    }

    private final MessagePattern pattern = new MessagePattern(DeliveryVerifier.MAX_SIZE);
    private final Semaphore echoes = new Semaphore(0);
    private volatile boolean isPinging;
    private @Nullable Sender sender;
    private long sequence;

    // This object's lock guards the following fields.
    private final DeliveryVerifier check = new DeliveryVerifier();
    private long count;
    private long bytes;
    private long firstNanos;
    private long lastNanos;

    /** Executes commands until the input ends. */
    void serve(GroupJoiner groupJoiner) throws Exception {
        // The harness detects a failure by the exit of the process.
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        say("ready", "");
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split(" ");
            switch (words[0]) {
                case "join" -> {
                    sender = groupJoiner.join(words[1]);
                    say("joined", "");
                }
                case "expect" -> expect(Integer.parseInt(words[1]));
                case "reset" -> reset();
                case "report" -> report();
                case "flood" -> {
                    Thread _ = Thread.ofPlatform()
                            .start(() -> flood(Long.parseLong(words[1]), Integer.parseInt(words[2])));
                }
                case "ping" -> ping(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
                default -> throw new IllegalArgumentException("no such command: " + line);
            }
        }
    }

    private static void say(String event, String fields) {
        System.out.println("{\"event\":\"" + event + "\"" + fields + "}");
        System.out.flush();
    }

    private synchronized void expect(int size) {
        check.expect(size);
        say("expect", "");
    }

    private synchronized void reset() {
        count = 0;
        bytes = 0;
        say("reset", "");
    }

    private synchronized void report() {
        say(
                "report",
                ",\"count\":%d,\"bytes\":%d,\"hash\":\"\",\"first_ns\":%d,\"last_ns\":%d,\"damage\":\"%s\""
                        .formatted(count, bytes, firstNanos, lastNanos, check.damage()));
    }

    private void sendNext(byte[] content) {
        if (sender == null) {
            throw new IllegalStateException("join first");
        }
        pattern.fill(sequence, content);
        try {
            sender.send(content);
        } catch (Exception e) {
            throw new IllegalStateException("cannot send message " + sequence, e);
        }
        sequence++;
    }

    private void flood(long millis, int size) {
        byte[] content = new byte[size];
        long before = sequence;
        long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
        while (System.nanoTime() - end < 0) {
            sendNext(content);
        }
        say("sent", ",\"count\":" + (sequence - before));
    }

    private void ping(int times, int size) throws InterruptedException {
        byte[] content = new byte[size];
        long[] nanos = new long[times];
        isPinging = true;
        for (int i = 0; i < times; i++) {
            long start = System.nanoTime();
            sendNext(content);
            echoes.acquire();
            nanos[i] = System.nanoTime() - start;
        }
        isPinging = false;
        Arrays.sort(nanos);
        say(
                "ping",
                ",\"count\":%d,\"min\":%d,\"p50\":%d,\"p90\":%d,\"p99\":%d,\"max\":%d"
                        .formatted(
                                times,
                                nanos[0],
                                nanos[times / 2],
                                nanos[(int) (times * 9L / 10)],
                                nanos[(int) (times * 99L / 100)],
                                nanos[times - 1]));
    }

    /**
     * Counts and verifies a delivery. A group has only one sender, so a message that is delivered during a ping is the
     * ping's own.
     */
    synchronized void onMessage(byte[] buffer, int offset, int length) {
        lastNanos = System.nanoTime();
        if (count++ == 0) {
            firstNanos = lastNanos;
        }
        bytes += length;
        check.verify(buffer, offset, length);
        if (isPinging) {
            echoes.release();
        }
    }

    void onMembers(List<CpgClient.Member> members) {
        say(
                "confchg",
                members.stream()
                        .map(member -> "[" + Integer.toUnsignedString(member.node()) + "," + member.pid() + "]")
                        .collect(Collectors.joining(",", ",\"members\":[", "]")));
    }
}
