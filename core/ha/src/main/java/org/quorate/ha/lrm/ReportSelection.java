package org.quorate.ha.lrm;

import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.ManagerStatus;

/**
 * Decides which lrm_status files an LRM need not read. In a calm cluster they tell it nothing new: the heartbeats carry the versions, and
 * the master, which reads all reports, is replaceable only while every node has a guard. docs/internals/ha-leases.md has the argument.
 */
final class ReportSelection {
    /** A master that works writes a new version within this time. */
    private static final long MASTER_SILENCE_MILLIS = HaTimes.ROUND + HaTimes.IDLE_ROUND;

    private final HaEnvironment env;
    private final LeaseMode leases;
    private final RejoinGate gate;

    private StatusVersion version = StatusVersion.NONE;
    private long readAt = Long.MIN_VALUE;

    /** A time at which the master had not yet written that version. */
    private long writtenAfter = Long.MIN_VALUE;

    private long calmSince = Long.MAX_VALUE;

    ReportSelection(HaEnvironment env, LeaseMode leases, RejoinGate gate) {
        this.env = env;
        this.leases = leases;
        this.gate = gate;
    }

    /** Returns the nodes whose reports this round can skip. A node is read until it has written once since the cluster became calm. */
    Set<String> skippable() {
        if (!isSteadyState()) {
            calmSince = Long.MAX_VALUE;
            return Set.of();
        }
        calmSince = Math.min(calmSince, env.clock().monotonicMillis());
        return env.view().members().keySet().stream()
                .filter(node -> !node.equals(env.node()) && leases.hasReportedSince(node, calmSince))
                .collect(Collectors.toSet());
    }

    private boolean isSteadyState() {
        return leases.isOn()
                && gate.isSettled()
                && !env.view().members().containsValue(false)
                && leases.areAllPresentVersionsKnown()
                && hasMasterWithLeases();
    }

    private boolean hasMasterWithLeases() {
        long before = env.clock().monotonicMillis();
        ManagerStatus status;
        try {
            status = env.store().readManagerStatus();
        } catch (HaException unreadable) {
            // The round reads the file again, and reports this.
            return false;
        }
        if (!status.version.equals(version)) {
            version = status.version;
            writtenAfter = readAt;
        }
        readAt = before;
        return status.isMasterReplaceable()
                && !status.isRebuilding
                && !version.isOlderThan(leases.newest())
                && writtenAfter >= env.clock().monotonicMillis() - MASTER_SILENCE_MILLIS;
    }
}
