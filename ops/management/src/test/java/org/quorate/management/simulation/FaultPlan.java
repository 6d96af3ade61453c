package org.quorate.management.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Numbers the calls of all processes that take part in an operation, and has a fault ready for one of them. */
final class FaultPlan {
    /**
     * A call that has been made.
     *
     * @param faults those that are worth injecting here
     */
    record Step(String description, Set<InjectedFault> faults) {}

    /** The recorded calls. Only a plan without a fault records them. */
    final List<Step> steps = new ArrayList<>();

    final String peer;

    private final int index;
    private final @Nullable InjectedFault fault;
    private int count;

    /** Creates a plan that only records. */
    FaultPlan() {
        this(-1, null, "");
    }

    /** @param peer the victim of {@link InjectedFault#POWER_CUT_OF_PEER} */
    FaultPlan(int index, @Nullable InjectedFault fault, String peer) {
        this.index = index;
        this.fault = fault;
        this.peer = peer;
    }

    /** Returns the fault for the next call, if it has one. */
    @Nullable
    InjectedFault next(Supplier<Step> step) {
        if (fault == null) {
            steps.add(step.get());
        }
        return count++ == index ? fault : null;
    }

    boolean hasStruck() {
        return count > index;
    }
}
