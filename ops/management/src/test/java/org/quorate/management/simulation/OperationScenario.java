package org.quorate.management.simulation;

import java.util.List;
import java.util.Set;

/**
 * An operation on a prepared cluster, with its documented recovery.
 *
 * @param start the initial cluster, which is only ever copied
 * @param peer another machine that takes part, or empty if there is none
 * @param recovery what the manual tells the operator to do after the command has failed or was killed
 * @param endsByItself whether the {@code NodeReconciler} alone must complete the operation or roll it back
 * @param leftovers operations that each produce a state which, according to the manual, a failed attempt may leave
 * @param assertedOff the machines that the operator has declared to be off, as the manual demands for this operation
 * @param interruptsQuorum whether a reload takes the quorum of a minority, which must then regain it without the operator
 */
record OperationScenario(
        String name,
        FakeCluster start,
        Operation operation,
        String peer,
        Operation recovery,
        boolean endsByItself,
        List<Operation> leftovers,
        Set<String> assertedOff,
        boolean interruptsQuorum) {
    /** Runs commands, and returns whether the last reports success. */
    @FunctionalInterface
    interface Operation {
        boolean run(FakeCluster cluster);
    }

    /** Creates a scenario whose recovery is to run the same command again. */
    static OperationScenario of(String name, FakeCluster start, String peer, Operation operation) {
        return new OperationScenario(name, start, operation, peer, operation, false, List.of(), Set.of(), false);
    }

    OperationScenario recoveredBy(Operation other) {
        return new OperationScenario(
                name, start, operation, peer, other, endsByItself, leftovers, assertedOff, interruptsQuorum);
    }

    OperationScenario endingByItself() {
        return new OperationScenario(
                name, start, operation, peer, recovery, true, leftovers, assertedOff, interruptsQuorum);
    }

    OperationScenario mayLeave(Operation... operations) {
        return new OperationScenario(
                name,
                start,
                operation,
                peer,
                recovery,
                endsByItself,
                List.of(operations),
                assertedOff,
                interruptsQuorum);
    }

    OperationScenario assertingOff(String... labels) {
        return new OperationScenario(
                name, start, operation, peer, recovery, endsByItself, leftovers, Set.of(labels), interruptsQuorum);
    }

    OperationScenario interruptingQuorum() {
        return new OperationScenario(
                name, start, operation, peer, recovery, endsByItself, leftovers, assertedOff, true);
    }

    @Override
    public String toString() {
        return name;
    }
}
