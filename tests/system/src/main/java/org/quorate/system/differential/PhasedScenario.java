package org.quorate.system.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioAction;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioSetup;
import org.quorate.simulation.scenario.ScenarioStep;
import org.quorate.simulation.scenario.ScenarioSyntaxException;
import org.quorate.system.differential.checker.VotingRules;

/**
 * A scenario divided into phases. All actions with the same time begin a phase, and each phase has at least the time
 * until the next one to settle.
 *
 * @param phases the phases, of which the first is the start and has no actions
 */
public record PhasedScenario(String name, ScenarioSetup setup, List<Phase> phases) {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * One phase of a script.
     *
     * @param leastMillis its minimum duration
     */
    public record Phase(List<ScenarioAction> actions, long leastMillis) {
        String text() {
            return actions.isEmpty()
                    ? "start"
                    : actions.stream().map(ScenarioAction::text).collect(Collectors.joining(", "));
        }
    }

    public PhasedScenario {
        phases = List.copyOf(phases);
    }

    /** Reads a script (docs/internals/simulation.md). */
    public static PhasedScenario parse(String name, String text) throws ScenarioSyntaxException {
        Scenario scenario = ScenarioParser.parse(text);
        List<Phase> phases = new ArrayList<>();
        List<ScenarioAction> actions = new ArrayList<>();
        long began = 0;
        for (ScenarioStep step : scenario.steps()) {
            if (step.atNanos() > began) {
                phases.add(new Phase(List.copyOf(actions), (step.atNanos() - began) / NANOS_PER_MS));
                actions.clear();
                began = step.atNanos();
            }
            actions.add(step.action());
        }
        phases.add(new Phase(List.copyOf(actions), (scenario.durationNanos() - began) / NANOS_PER_MS));
        return new PhasedScenario(name, scenario.setup(), phases);
    }

    /** Returns the same script with another seed for the simulation. */
    PhasedScenario withSeed(long seed) {
        return new PhasedScenario(name, setup.withSeed(seed), phases);
    }

    /** Returns the voting rules that the quorum section defines. */
    VotingRules rules() {
        VotingRules rules = VotingRules.majorityOf(setup.nodes()).withVotes(setup.votes());
        for (String line : setup.quorum()) {
            rules = rules.with(key(line), value(line));
        }
        return rules;
    }

    /** Returns the key of a corosync.conf line. */
    static String key(String line) {
        return line.substring(0, line.indexOf(':')).strip();
    }

    static String value(String line) {
        return line.substring(line.indexOf(':') + 1).strip();
    }

    List<String> steps() {
        return phases.stream().map(Phase::text).toList();
    }
}
