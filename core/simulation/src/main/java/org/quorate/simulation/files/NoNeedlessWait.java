package org.quorate.simulation.files;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;

/**
 * Checks that a group does not wait for newer files that cannot exist (docs/internals/filesystem-guarantees.md#old-files-accept-no-writes). It never waits
 * if it has all nodes, if a member has been in a quorate group ever since it applied a change (unless the witness
 * knows better, or must be asked and is out of reach), or if it is a majority that has booted after a calm cluster
 * lost power all at once. Nor does one of two nodes for which the witness vouches.
 */
final class NoNeedlessWait {
    /** After this time without a fault, every disk has the current term. */
    private static final long CALM_NANOS = 2_000_000_000L;

    /** A node that has missed the witness at first asks again after 10 s. */
    private static final long POLL_NANOS = 12_000_000_000L;

    private final FileSystemSimulation all;
    private final Map<Integer, Long> vouchedSinceNanos = new HashMap<>();
    private boolean wasCalm;
    private long lastEndNanos = -1;
    private boolean isAfterBlackout;
    private boolean hasWaited;

    NoNeedlessWait(FileSystemSimulation all) {
        this.all = all;
    }

    boolean hasWaited() {
        return hasWaited;
    }

    /** Is called before a process ends. */
    void processEnds() {
        if (lastEndNanos != all.nowNanos()) {
            lastEndNanos = all.nowNanos();
            wasCalm = all.isWhole() && all.progress().calmNanos() >= CALM_NANOS;
        }
        isAfterBlackout = wasCalm && all.cluster().nodes().stream().allMatch(all::isWithoutPower);
    }

    /** Records that a member has left a group, which may then go on without it. */
    void memberLeft() {
        isAfterBlackout = false;
    }

    /** Returns the violation, or null if there is none. */
    @Nullable
    InvariantViolation violation(SimulatedPmxcfsProcess process) {
        hasWaited |= !process.newerFilesOn().isEmpty();
        if (process.newerFilesOn().isEmpty()
                || !process.isQuorate()
                || !all.machine(process.nodeId()).isVouchedFor()) {
            vouchedSinceNanos.put(process.nodeId(), all.nowNanos());
        }
        String reason = process.newerFilesOn().isEmpty() ? null : reasonNotToWait(process);
        return reason == null
                ? null
                : new InvariantViolation(
                        "NoNeedlessWait",
                        "at %d ms, node %d waits for nodes %s, although %s"
                                .formatted(
                                        all.nowNanos() / 1_000_000, process.nodeId(), process.newerFilesOn(), reason));
    }

    private @Nullable String reasonNotToWait(SimulatedPmxcfsProcess process) {
        if (process.memberNodes().size() == all.machines().size()) {
            return "all nodes are present";
        }
        if (process.isCurrent()
                && all.witness()
                        .filter(witness -> witness.isOvertaken(process.nodeId())
                                || witness.cannotRuleOutOvertaking(process, all.nowNanos() - POLL_NANOS))
                        .isEmpty()) {
            return "it has neither lost quorum nor left the group since its last change";
        }
        if (all.nowNanos() - vouchedSinceNanos.getOrDefault(process.nodeId(), all.nowNanos()) > POLL_NANOS) {
            return "the witness knows that its peer has not gone on without it";
        }
        return isAfterBlackout && process.isQuorumArithmetic() && all.isMajority(process.members())
                ? "a majority has booted after all nodes lost power together"
                : null;
    }
}
