package org.quorate.pmxcfs;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.pmxcfs.owner.UninterruptibleJoin;

/**
 * Syncs the write-ahead log to disk about once a second, so that the owner thread need not wait for it. The thread is
 * never interrupted, because that would close the file that it is syncing.
 */
final class WalSyncThread implements AutoCloseable {
    private final Runnable sync;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread;

    WalSyncThread(Runnable sync) {
        this.sync = sync;
        this.thread = Thread.ofPlatform().daemon().name("write-ahead log sync").unstarted(this::run);
    }

    WalSyncThread start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            while (!stop.await(1, TimeUnit.SECONDS)) {
                sync.run();
            }
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the thread and waits until it has ended. */
    @Override
    public void close() {
        stop.countDown();
        UninterruptibleJoin.await(thread);
    }
}
