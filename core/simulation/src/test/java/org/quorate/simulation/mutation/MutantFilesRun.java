package org.quorate.simulation.mutation;

import java.util.function.LongFunction;
import org.quorate.simulation.scenario.RandomClusterScenario;
import org.quorate.simulation.scenario.ScenarioRun;

/** Runs a seed with file systems. It is loaded together with a mutant, so that it calls the mutated code. */
public final class MutantFilesRun implements LongFunction<String> {
    private static final int FAULTS = 12;

    /** Returns the violation, or an empty string if there is none. */
    @Override
    public String apply(long seed) {
        try {
            long ignored = new ScenarioRun(RandomClusterScenario.withFiles(seed, FAULTS)).run();
            return "";
        } catch (AssertionError e) {
            return "seed " + seed + ": " + e.getMessage();
        }
    }
}
