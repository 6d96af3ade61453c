package org.quorate.simulation.mutation;

import java.util.function.LongFunction;
import org.quorate.simulation.scenario.RandomFaultRunner;

/** Runs a seed. It is loaded together with a mutant, so that it calls the mutated code. */
public final class MutantRun implements LongFunction<String> {
    private static final int DISTURBANCES = 12;

    /** Returns the violation, or an empty string if there is none. */
    @Override
    public String apply(long seed) {
        try {
            RandomFaultRunner.run(seed, DISTURBANCES);
            return "";
        } catch (AssertionError e) {
            return e.getMessage();
        }
    }
}
