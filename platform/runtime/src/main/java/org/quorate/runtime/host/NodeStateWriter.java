package org.quorate.runtime.host;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.engine.PersistentNodeState;
import org.quorate.engine.RingSequenceReservation;

/**
 * Writes the {@link StateDirectory} on a thread of its own, so that a disk that hangs does not stop the ring. The
 * node's thread calls all methods. The lock is never held during an access to the disk.
 */
public final class NodeStateWriter implements AutoCloseable {
    private final StateDirectory directory;
    private final LastRingFile lastRing;
    private final Log log;
    private final Executor diskCalls;
    private final PersistentNodeState loaded;
    private final RingSequenceReservation reservation = new RingSequenceReservation();
    private final ExecutorService thread;
    private long waitedNanos;

    /**
     * Loads the state.
     *
     * @param log is also called on the writer's thread
     * @param diskCalls runs each write in the calling thread, and may time it
     */
    public NodeStateWriter(StateDirectory directory, LastRingFile lastRing, Log log, Executor diskCalls)
            throws IOException {
        this.directory = directory;
        this.lastRing = lastRing;
        this.log = log;
        this.diskCalls = diskCalls;
        this.loaded = new PersistentNodeState(
                lastRing.resume(directory.loadRingSequence()), directory.loadExpectedVotesTracking());
        this.thread = DiskThreads.executor("state writer");
    }

    public StateDirectory directory() {
        return directory;
    }

    /** Returns the state with which the node starts. */
    public PersistentNodeState loaded() {
        return loaded;
    }

    /**
     * Ensures that no later process starts below this sequence. It waits for the disk only if the sequence is not
     * reserved, as for the first ring of a process. The node is silent meanwhile, so the others go on without it.
     *
     * @throws IOException if the sequence is not reserved and cannot be stored
     */
    public void storeRingSequence(long sequence) throws IOException {
        synchronized (this) {
            lastRing.setLast(sequence);
            reservation.use(sequence);
        }
        CompletableFuture<Void> write = submit(this::writeReservation);
        if (!isCovered()) {
            long began = System.nanoTime();
            write.join();
            waitedNanos += System.nanoTime() - began;
            if (!isCovered()) {
                throw new IOException("the ring id cannot be stored in " + directory.ringIdFile());
            }
        }
    }

    private synchronized boolean isCovered() {
        return reservation.isCovered();
    }

    /** Returns the total time for which {@link #storeRingSequence} has waited. */
    public long waitedNanos() {
        return waitedNanos;
    }

    /** Adapts the reservation to the number of configured nodes that the new ring lacks. */
    public synchronized void setAbsentNodes(int count) {
        reservation.setAbsentNodes(count);
        var _ = submit(this::writeReservation);
    }

    /**
     * Stores the barrier. As in corosync, the node goes on with a warning if that fails. So it does if the write takes
     * longer than the limit, and the barrier is then stored when the disk responds.
     */
    public void storeExpectedVotesTracking(int barrier, Duration limit) {
        if (!DiskThreads.await(submit(() -> writeBarrier(barrier)), limit.toNanos())) {
            log.log(
                    LogSubsystem.VOTEQ,
                    Level.WARNING,
                    "The ev_tracking_barrier is not stored yet, because the disk is slow");
        }
    }

    /** The queue is bounded, because each ring uses up some of the reservation, and the barrier only rises. */
    private CompletableFuture<Void> submit(Runnable write) {
        return CompletableFuture.runAsync(() -> diskCalls.execute(write), thread);
    }

    private void writeBarrier(int barrier) {
        try {
            directory.storeExpectedVotesTracking(barrier);
        } catch (IOException e) {
            log.log(LogSubsystem.VOTEQ, Level.WARNING, "Unable to update ev_tracking_barrier on disk data!!!");
        }
    }

    private void writeReservation() {
        long sequence = 0;
        try {
            synchronized (this) {
                if (!reservation.isWriteDue()) {
                    return;
                }
                sequence = reservation.beginWrite();
                lastRing.setReserved(LastRingFile.UNKNOWN);
            }
            directory.storeRingSequence(sequence);
            synchronized (this) {
                reservation.onWritten();
                lastRing.setReserved(sequence);
            }
        } catch (IOException e) {
            log.log(
                    LogSubsystem.MAIN,
                    Level.ERROR,
                    "Couldn't store new ring id %s to stable storage: %s",
                    Long.toHexString(sequence),
                    String.valueOf(e.getMessage()));
        }
    }

    /**
     * Stores the exact sequence of the last ring, after the node has exited. This waits for the disk, because a late
     * write could undo the reservation of the next node that uses the directory.
     */
    @Override
    public void close() throws IOException {
        synchronized (this) {
            reservation.release();
        }
        try (lastRing) {
            submit(this::writeReservation).join();
        } finally {
            thread.shutdown();
        }
    }
}
