package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.lease.Guard;
import org.quorate.simulation.InvariantViolation;

/**
 * The file in which a machine's guard keeps its version across a shutdown of the cluster, and the invariant NoForgottenVersion: a guard that
 * claims at its start to remember knows every version that any earlier guard of its machine has known.
 */
final class GuardMemory {
    private final List<Guard> guards = new ArrayList<>();
    private Optional<StatusVersion> file = Optional.empty();

    void watch(Guard guard) {
        guards.add(guard);
    }

    void keep(Optional<StatusVersion> version) {
        file = version;
    }

    /** Gives the file to a new guard, and returns the violation, or null if there is none. */
    @Nullable
    InvariantViolation start(Guard guard, HaMachine machine) {
        file.ifPresent(guard::recall);
        file = Optional.empty();
        StatusVersion known = guards.stream().map(Guard::newest).reduce(StatusVersion.NONE, StatusVersion::max);
        return guard.memory(machine.guardMillis())
                .filter(claimed -> claimed.isOlderThan(known))
                .map(claimed -> new InvariantViolation(
                        "NoForgottenVersion",
                        "the guard of node %d vouches for %s, but has known %s"
                                .formatted(machine.nodeId(), claimed, known)))
                .orElse(null);
    }
}
