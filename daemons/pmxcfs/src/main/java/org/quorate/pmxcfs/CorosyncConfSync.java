package org.quorate.pmxcfs;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.replication.TreeReplication;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.cluster.CorosyncConfGuard;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.files.ServiceStoppedException;

/**
 * Passes the tree's {@code corosync.conf} from the owner thread to a worker thread that may block on disks, on name
 * resolution and on other nodes.
 */
final class CorosyncConfSync implements TreeReplication.CorosyncConfListener, AutoCloseable {
    static final TreePath COROSYNC_CONF = TreePath.of("corosync.conf");

    private static final long LOOK_EVERY_MILLIS = 250;
    /** While nothing is to be decided, only a change in the tree or the end of the process gives work, and both wake the thread. */
    private static final long LOOK_AT_REST_MILLIS = 10_000;
    /** The time to wait for a reload. It exceeds the wait for the other nodes plus the reload that follows. */
    private static final Duration RELOAD_PATIENCE = Duration.ofSeconds(15);

    private static final Duration START_PATIENCE = Duration.ofSeconds(5);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(2);

    private record Change(long number, byte[] content, boolean reload) {}

    /** Ends the worker thread's wait when the process stops. */
    private static final Change WAKE_UP = new Change(0, new byte[0], false);

    private final Tree tree;
    private final LogSink log;
    private final BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progress = lock.newCondition();
    private volatile byte[] content = {};
    private volatile boolean stopping;
    /** The number of the last change that was passed to the worker thread. */
    private final AtomicLong latest = new AtomicLong();
    /** The number of the last change whose outcome is decided. */
    private long settled;

    private @Nullable Thread thread;

    CorosyncConfSync(Tree tree, LogSink log) {
        this.tree = tree;
        this.log = log;
    }

    /**
     * Returns the current content of the tree's file, or an empty array if there is none. The array must not be
     * modified.
     */
    byte[] content() {
        return content;
    }

    @Override
    public void corosyncConfChanged(boolean reload) {
        Entry entry = tree.find(COROSYNC_CONF);
        if (entry != null && !entry.isDirectory()) {
            content = entry.content();
            changes.add(new Change(latest.incrementAndGet(), entry.content(), reload));
        }
    }

    /**
     * Starts the worker thread. Earlier changes are written when this returns, so that a corosync started afterwards
     * finds them. The exception is a name service that does not respond, because the mount does not wait for that.
     */
    void start(CorosyncConfGuard guard) {
        CountDownLatch first = new CountDownLatch(1);
        thread = Thread.ofPlatform().daemon().name("corosync.conf").start(() -> run(guard, first));
        try {
            if (!first.await(START_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                log.log(
                        Domain.MAIN,
                        Level.WARNING,
                        "corosync.conf: name resolution is not responding; the local file will be updated later");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for a bounded time until corosync runs with the tree's current file, or has failed to and the log says why.
     * A caller that changed the file can then continue with steps that need the new configuration.
     */
    void awaitEngine() {
        long awaited = latest.get();
        long left = RELOAD_PATIENCE.toNanos();
        lock.lock();
        try {
            while (settled < awaited && !stopping && left > 0) {
                left = progress.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
        if (left <= 0) {
            log.log(
                    Domain.DCDB,
                    Level.WARNING,
                    "corosync has not loaded the new corosync.conf after %d s; the write that changed it returns without waiting"
                            .formatted(RELOAD_PATIENCE.toSeconds()));
        }
    }

    private void settle(long number) {
        lock.lock();
        try {
            settled = number;
            progress.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private long followAll(CorosyncConfGuard guard) {
        long last = 0;
        for (Change change = changes.poll(); change != null; change = changes.poll()) {
            guard.follow(change.content(), change.reload(), now());
            last = change.number();
        }
        return last;
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    private void run(CorosyncConfGuard guard, CountDownLatch first) {
        try {
            long followed = followAll(guard);
            first.countDown();
            while (!stopping) {
                Change change =
                        changes.poll(guard.isAtRest() ? LOOK_AT_REST_MILLIS : LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
                if (change != null && !stopping) {
                    guard.follow(change.content(), change.reload(), now());
                    followed = change.number();
                }
                guard.observe(now());
                if (guard.isSettled()) {
                    settle(followed);
                }
            }
        } catch (InterruptedException | ServiceStoppedException stop) {
            stopping = true;
        } catch (RuntimeException broken) {
            // The tree and its mount keep working without this thread.
            log.log(
                    Domain.MAIN,
                    Level.CRIT,
                    "internal error, please report it: the local corosync.conf is no longer updated: " + broken);
        } finally {
            first.countDown();
            stopping = true;
            settle(Long.MAX_VALUE);
        }
    }

    /** Stops the worker thread. A file that is being written is completed. */
    @Override
    public void close() {
        stopping = true;
        changes.add(WAKE_UP);
        Thread started = thread;
        if (started != null) {
            try {
                if (!started.join(CLOSE_PATIENCE)) {
                    log.log(
                            Domain.MAIN,
                            Level.WARNING,
                            "corosync.conf: name resolution is not responding; exiting anyway");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Exchanges status keys with the other nodes through the owner thread, which holds all node status. */
    record StatusKeys(FileService files) implements CorosyncConfGuard.Peers {
        @Override
        public void publish(String key, byte[] value) {
            boolean _ = files.setKey(key, value);
        }

        @Override
        public Map<String, byte[]> published(String key) {
            return files.ask(view -> view.status().valuesOfOthers(key));
        }
    }
}
