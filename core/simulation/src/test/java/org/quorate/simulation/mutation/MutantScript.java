package org.quorate.simulation.mutation;

import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.base.BrokenInvariantException;
import org.quorate.simulation.VirtualCoroutineThreads;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/** Runs a script. It is loaded together with a mutant, so that it calls the mutated code. */
public final class MutantScript implements UnaryOperator<String> {
    /** Returns the violation of the first script that fails, or an empty string if all pass. */
    static String firstFound(UnaryOperator<String> runner, List<String> scripts) {
        return scripts.stream()
                .map(runner)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns the violation, or an empty string if there is none. */
    @Override
    public String apply(String script) {
        try {
            long ignored = new ScenarioRun(ScenarioParser.parse(script), new VirtualCoroutineThreads()).run();
            return "";
        } catch (AssertionError | BrokenInvariantException e) {
            return e.getMessage();
        } catch (ScenarioSyntaxException e) {
            throw new IllegalArgumentException("line " + e.line() + ": " + e.getMessage(), e);
        }
    }
}
