package org.quorate.system.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The threads that use one node's mount during a round. One thread controls them. */
final class NodeFileWorkload {
    private static final int SHORTEST_PAUSE_MILLIS = 20;
    private static final int LONGEST_PAUSE_MILLIS = 160;

    /** A burst pauses after this many calls in a round, so that no file reaches the limit of 1 MiB. */
    private static final int MOST_CALLS_IN_BURSTS = 5000;

    /** What the threads do. The reader works in all modes. */
    enum Mode {
        /** Nothing is changed. */
        IDLE,
        /** The threads change files, registers, lines, logs and locks, each about ten times per second. */
        STEADY,
        /** One thread writes without a pause, which is when the token waits on its node. */
        WRITE_BURST,
        /** One thread appends without a pause. */
        APPEND_BURST
    }

    private final RecordedMount mount;
    private final RoundPaths paths;
    private final SplittableRandom random;
    private final AtomicLong sequence = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();
    private final List<CompletableFuture<Void>> results = new ArrayList<>();
    private volatile Mode mode = Mode.STEADY;
    private volatile boolean isOver;

    NodeFileWorkload(RecordedMount mount, RoundPaths paths, SplittableRandom random) {
        this.mount = mount;
        this.paths = paths;
        this.random = random;
    }

    void start() {
        repeat(MountWorkloadClient::changeFile, Set.of(Mode.STEADY), Set.of());
        repeat(MountWorkloadClient::lockOrUnlock, Set.of(Mode.STEADY), Set.of());
        repeat(MountWorkloadClient::writeLine, Set.of(Mode.STEADY, Mode.WRITE_BURST), Set.of(Mode.WRITE_BURST));
        repeat(MountWorkloadClient::append, Set.of(Mode.STEADY, Mode.APPEND_BURST), Set.of(Mode.APPEND_BURST));
        repeat(MountWorkloadClient::read, Set.of(Mode.values()), Set.of());
    }

    void setMode(Mode next) {
        mode = next;
        threads.forEach(LockSupport::unpark);
    }

    /**
     * Starts threads that take a lock and keep it, write, and append, once each. After a cut the regular threads are
     * stuck in earlier calls, so these are the calls that begin during the cut.
     *
     * @param lock the name for which all nodes compete
     */
    void probe(String lock) {
        for (Predicate<MountWorkloadClient> operation : List.<Predicate<MountWorkloadClient>>of(
                client -> client.lock(lock), MountWorkloadClient::writeLine, MountWorkloadClient::append)) {
            spawn(client -> {
                boolean _ = operation.test(client);
            });
        }
    }

    private void repeat(Predicate<MountWorkloadClient> operation, Set<Mode> active, Set<Mode> bursting) {
        SplittableRandom pauses = random.split();
        spawn(client -> {
            int burstCalls = 0;
            while (!isOver) {
                boolean succeeded = active.contains(mode) && operation.test(client);
                if (!succeeded || !bursting.contains(mode) || ++burstCalls > MOST_CALLS_IN_BURSTS) {
                    LockSupport.parkNanos(
                            TimeUnit.MILLISECONDS.toNanos(pauses.nextInt(SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS)));
                }
            }
        });
    }

    private void spawn(Consumer<MountWorkloadClient> work) {
        MountWorkloadClient client = new MountWorkloadClient(mount, paths, random.split(), sequence);
        results.add(CompletableFuture.runAsync(
                () -> {
                    try (client) {
                        work.accept(client);
                    }
                },
                task -> threads.add(Thread.ofPlatform()
                        .name("client of node " + mount.node())
                        .daemon()
                        .start(task))));
    }

    /** Lets no new call begin. */
    void stop() {
        isOver = true;
        threads.forEach(LockSupport::unpark);
    }

    /** Returns whether all threads have ended, and rethrows any exception that one of them has thrown. */
    boolean hasEnded() {
        results.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
        return results.stream().allMatch(CompletableFuture::isDone);
    }
}
