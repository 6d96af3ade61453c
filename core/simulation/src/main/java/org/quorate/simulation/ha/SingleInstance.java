package org.quorate.simulation.ha;

import org.quorate.simulation.InvariantViolation;

/**
 * No service ever runs on two nodes. {@link ModelService} checks this at every start, and there is no exception: an
 * instance counts from the moment at which its start begins until its stop has ended or its machine has lost power.
 */
final class SingleInstance {
    private SingleInstance() {}

    static InvariantViolation violation(ModelService service, HaMachine first, HaMachine second, long nowNanos) {
        return new InvariantViolation(
                "SingleInstance",
                "%s starts on node %d at %d s, while it still runs on node %d"
                        .formatted(service.id(), second.nodeId(), nowNanos / HaSimulation.SECOND, first.nodeId()));
    }
}
