package org.quorate.simulation.ha;

import org.quorate.simulation.InvariantViolation;

/**
 * No service ever runs on two nodes. {@link ModelService} checks this at every start: an instance counts from the moment at which its
 * start begins until its stop has ended or its machine has lost power. A paused instance does not run, so a resumption is a start. It must not
 * follow a run of another instance, unless the operator has let the files be rolled back by setting the expected votes.
 *
 * <p>No software can keep a suspended machine from continuing its services. They must be contained within a heartbeat and the time of
 * the containment, which is the only exception.
 */
final class SingleInstance {
    private SingleInstance() {}

    static InvariantViolation staleResumption(ModelService service, HaMachine machine, long nowNanos) {
        return new InvariantViolation(
                "SingleInstance",
                "%s resumes on node %d at %d s, although another instance has run since it was paused"
                        .formatted(service.id(), machine.nodeId(), nowNanos / HaSimulation.SECOND));
    }

    static InvariantViolation violation(ModelService service, HaMachine first, HaMachine second, long nowNanos) {
        return new InvariantViolation(
                "SingleInstance",
                "%s starts on node %d at %d s, while it still runs on node %d"
                        .formatted(service.id(), second.nodeId(), nowNanos / HaSimulation.SECOND, first.nodeId()));
    }

    static InvariantViolation notContained(ModelService service, HaMachine woken, long nowNanos) {
        return new InvariantViolation(
                "SingleInstance",
                "%s still runs on node %d at %d s, although it was taken over while that node was suspended"
                        .formatted(service.id(), woken.nodeId(), nowNanos / HaSimulation.SECOND));
    }
}
