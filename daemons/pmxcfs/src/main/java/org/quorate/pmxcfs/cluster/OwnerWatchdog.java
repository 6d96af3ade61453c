package org.quorate.pmxcfs.cluster;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.client.ClusterException;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.pmxcfs.cluster.OwnerStallDetector.State;
import org.quorate.pmxcfs.owner.OwnerActivity;
import org.quorate.pmxcfs.owner.WallClock;

/**
 * Acts for the owner thread while that cannot answer probes (spec 30 §3.9). If the daemon evicts silent clients, the
 * watchdog sends signs of life for an owner that is merely busy. Otherwise it leaves the groups for one that is stalled.
 */
final class OwnerWatchdog {
    private static final long IDLE_SAMPLE_MILLIS = 500;

    private final OwnerStallDetector detector = new OwnerStallDetector();
    private final OwnerActivity owner;
    private final Map<PmxcfsGroup, CpgGroupSession> sessions;
    private final LogSink log;
    private boolean isFailureLogged;

    /**
     * Creates the watchdog.
     *
     * @param sessions a thread-safe view of the current memberships
     */
    OwnerWatchdog(OwnerActivity owner, Map<PmxcfsGroup, CpgGroupSession> sessions, LogSink log) {
        this.owner = owner;
        this.sessions = sessions;
        this.log = log;
    }

    void runUntil(BooleanSupplier isOver) {
        while (!isOver.getAsBoolean()) {
            State state = detector.next(owner.sample());
            act(state);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(
                    state == State.IDLE ? IDLE_SAMPLE_MILLIS : OwnerStallDetector.SAMPLE_MILLIS));
        }
    }

    void act(State state) {
        isFailureLogged &= state == State.STALLED;
        CpgGroupSession files = sessions.get(PmxcfsGroup.DCDB);
        if (files == null || !files.isMember()) {
            return;
        }
        // A probe may be waiting behind a backlog or for a quorum verdict, even if the sample fell between two tasks.
        boolean isCatchingUp = files.takeWasBehind() && state == State.IDLE;
        if (!files.isEvictable()) {
            if (state == State.STALLED) {
                leave(files);
            }
        } else if ((state == State.BUSY || isCatchingUp) && !owner.isShuttingDown()) {
            // During a shutdown, a sign of life would revoke the goodbye.
            files.enqueueUnlessSending(
                    DcdbExtensionMessage.alive(WallClock.SYSTEM.now().clock()));
        }
    }

    /** Leaves first and logs afterwards, because the log may be on the disk that hangs. */
    private void leave(CpgGroupSession files) {
        CpgGroupSession status = sessions.get(PmxcfsGroup.KVSTORE);
        try {
            files.evict();
            if (status != null && status.isMember()) {
                status.evict();
            }
        } catch (ClusterException e) {
            if (!isFailureLogged) {
                isFailureLogged = true;
                log.log(Domain.DCDB, Level.CRIT, "cpg_leave failed: " + e.getMessage());
            }
            return;
        }
        log.log(
                EventData.of(EventCode.PMXCFS_BLOCKED).withAmount(OwnerStallDetector.STALL_MILLIS),
                Domain.DCDB,
                Level.WARNING,
                "the file system has been blocked for " + OwnerStallDetector.STALL_MILLIS / 1000
                        + " s: leaving the groups until it runs again, so that the other nodes can write"
                        + " (to fix: check this node for a hanging disk or a shortage of memory with quorate doctor)");
    }
}
