package org.quorate.simulation.files;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that a healthy member is never evicted (docs/internals/filesystem-guarantees.md#a-sick-member). Each object watches one membership of
 * one process, which must have been held up for nearly all of the 1.5 s after a probe, or must still be.
 */
final class NoNeedlessEviction {
    /** The daemon's timeout, less the error of its clock and the latency of the answer. */
    private static final long SILENT_NANOS = 1_300_000_000L;

    private final FileSystemSimulation all;
    private final int nodeId;
    private final ProcessScheduler scheduler;
    private boolean hasMissedProbe;

    NoNeedlessEviction(FileSystemSimulation all, int nodeId, ProcessScheduler scheduler) {
        this.all = all;
        this.nodeId = nodeId;
        this.scheduler = scheduler;
    }

    void delivered(byte[] message) {
        if (ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN).getShort() == DcdbExtensionMessage.PROBE) {
            all.schedule(SILENT_NANOS, () -> hasMissedProbe |= scheduler.isHeldUp());
        }
    }

    /** Checks the eviction that ends the membership. Returns the violation, or null if there is none. */
    @Nullable
    InvariantViolation evicted() {
        return hasMissedProbe || scheduler.isPaused()
                ? null
                : new InvariantViolation(
                        "NoNeedlessEviction",
                        "at %d ms, the healthy file system of node %d was evicted"
                                .formatted(all.nowNanos() / 1_000_000, nodeId));
    }
}
