package org.quorate.testkit;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sees when the one thread that runs waits by means that know nothing of virtual time, which would stand still for ever, and says where.
 */
final class StallWatch {
    /** Between two looks: an application may wait for something that really takes its time. */
    static final Duration LOOK = Duration.ofSeconds(1);

    private static final int MAX_LOOKS = 30;

    private final Supplier<Thread> running;
    private final Consumer<String> stalled;
    private final Duration look;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("quorate-testkit-watch").unstarted(this::watch);

    /** @param stalled told once, with the reason */
    StallWatch(Supplier<Thread> running, Consumer<String> stalled, Duration look) {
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
            return; // the cluster is over
        }
        stalled.accept(
                "thread '" + running.get().getName() + "' waits at " + place(before)
                        + ", where virtual time stands still: wait by TestCluster.await or run, and let others work by TestCluster.start or executor");
    }

    private static boolean isWaiting(Thread thread) {
        return switch (thread.getState()) {
            case WAITING, TIMED_WAITING, BLOCKED -> true;
            default -> false;
        };
    }

    /** Where the application waits: the JDK's own lines say nothing. */
    private static String place(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(line -> !line.getClassName().startsWith("java.")
                        && !line.getClassName().startsWith("jdk."))
                .findFirst()
                .orElse(stack.getFirst())
                .toString();
    }
}
