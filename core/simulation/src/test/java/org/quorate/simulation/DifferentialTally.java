package org.quorate.simulation;

import java.util.EnumMap;
import java.util.Map;
import org.quorate.simulation.ha.UnsafeSchedule;
import org.quorate.simulation.scenario.DifferentialRun;
import org.quorate.simulation.scenario.Scenario;

/** Counts what differential runs have excused or left out, so that a summary shows how much was really compared. */
final class DifferentialTally {
    private final Map<UnsafeSchedule, Integer> exceptions = new EnumMap<>(UnsafeSchedule.class);
    private long steps;
    private long omitted;

    synchronized void add(Scenario scenario, DifferentialRun.Outcome outcome) {
        outcome.exception().ifPresent(kind -> exceptions.merge(kind, 1, Integer::sum));
        steps += scenario.steps().size();
        omitted += outcome.omitted().size();
    }

    synchronized String summary() {
        return steps == 0 ? "" : "; %d of %d steps were left out; exceptions: %s".formatted(omitted, steps, exceptions);
    }
}
