package org.quorate.system;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An operator who keeps asking one node with corosync's tools, on a thread of its own, and notes how long the answers take. What a
 * machine that is busy with other things needs to start a program does not count: a tool that asks nobody tells how long that is.
 */
public final class ClientCalls implements AutoCloseable {
    private static final int GIVEN_UP_SECONDS = 20;

    /** One tool for each service of the daemon. */
    private static final List<List<String>> CALLS = List.of(
            List.of("corosync-quorumtool", "-s"),
            List.of("corosync-cfgtool", "-s"),
            List.of("corosync-cfgtool", "-n"),
            List.of("corosync-cmapctl", "runtime.votequorum."),
            List.of("corosync-cpgtool"));

    private static final List<String> NOBODY = List.of("corosync-quorumtool", "-V");

    private final ClusterNode node;
    private final Thread thread;
    private volatile boolean isOver;
    private int asked;
    private long slowestNanos;
    private String slowest = "nothing was asked";

    public ClientCalls(ClusterNode node) {
        this.node = node;
        thread = Thread.ofPlatform().daemon().name("calls to " + node).start(this::askAndAsk);
    }

    private void askAndAsk() {
        while (!isOver) {
            for (List<String> words : CALLS) {
                long nothing = nanosOf(NOBODY);
                long answer = nanosOf(words);
                note(words, Math.max(0, answer - Math.max(nothing, nanosOf(NOBODY))));
            }
        }
    }

    private long nanosOf(List<String> words) {
        long begin = System.nanoTime();
        new Command(node.beside(words)).run(GIVEN_UP_SECONDS);
        return System.nanoTime() - begin;
    }

    private synchronized void note(List<String> words, long nanos) {
        asked++;
        if (nanos >= slowestNanos) {
            slowestNanos = nanos;
            slowest = String.join(" ", words) + " after " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms";
        }
    }

    /** How long the slowest answer took so far, in ms. */
    public synchronized long slowestMillis() {
        return TimeUnit.NANOSECONDS.toMillis(slowestNanos);
    }

    /** What was asked and which answer was the slowest. */
    @Override
    public synchronized String toString() {
        return asked + " calls to " + node + ", the slowest: " + slowest;
    }

    /** Waits for the answers to what was asked. */
    @Override
    public void close() {
        isOver = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
