package org.quorate.testkit;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Detects that the running thread is blocked outside the simulation, which would stop virtual time forever, and reports
 * where.
 */
final class BlockedThreadDetector {
    /**
     * The interval between two checks. It is long because an application may wait for something that takes real time.
     */
    static final Duration LOOK = Duration.ofSeconds(1);

    private static final int MAX_LOOKS = 30;

    private final Supplier<Thread> running;
    private final Consumer<String> stalled;
    private final Duration look;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("quorate-testkit-watch").unstarted(this::watch);

    /**
     * Creates the detector.
     *
     * @param stalled called once, with the reason
     */
    BlockedThreadDetector(Supplier<Thread> running, Consumer<String> stalled, Duration look) {
        this.running = running;
        this.stalled = stalled;
        this.look = look;
    }

    void start() {
        thread.start();
    }

    void close() {
        thread.interrupt();
    }

    private void watch() {
        List<StackTraceElement> before = List.of();
        int looks = 0;
        try {
            while (looks < MAX_LOOKS) {
                Thread.sleep(look);
                Thread now = running.get();
                List<StackTraceElement> stack = isWaiting(now) ? List.of(now.getStackTrace()) : List.of();
                looks = !stack.isEmpty() && stack.equals(before) ? looks + 1 : 0;
                before = stack;
            }
        } catch (InterruptedException e) {
            return; // The cluster has been closed.
        }
        stalled.accept("thread '" + running.get().getName() + "' is blocked at " + place(before)
                + ", which stops virtual time; wait with TestCluster.await or run, and run other work"
                + " with TestCluster.start or executor");
    }

    private static boolean isWaiting(Thread thread) {
        return switch (thread.getState()) {
            case WAITING, TIMED_WAITING, BLOCKED -> true;
            default -> false;
        };
    }

    /** Returns the stack frame in which the application waits, skipping the JDK's own frames. */
    private static String place(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(line -> !line.getClassName().startsWith("java.")
                        && !line.getClassName().startsWith("jdk."))
                .findFirst()
                .orElse(stack.getFirst())
                .toString();
    }
}
