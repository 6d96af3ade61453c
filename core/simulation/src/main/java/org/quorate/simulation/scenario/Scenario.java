package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A simulated cluster and the actions that are applied to it.
 *
 * @param steps the actions in order of time
 * @param durationNanos when the run ends; a repaired cluster additionally gets the time that it needs to recover
 */
public record Scenario(ScenarioSetup setup, List<ScenarioStep> steps, long durationNanos) {
    public Scenario {
        List<ScenarioStep> sorted = new ArrayList<>(steps);
        sorted.sort(Comparator.comparingLong(ScenarioStep::atNanos));
        steps = List.copyOf(sorted);
    }

    public Scenario withSetup(ScenarioSetup newSetup) {
        return new Scenario(newSetup, steps, durationNanos);
    }

    public Scenario withSteps(List<ScenarioStep> newSteps) {
        return new Scenario(setup, newSteps, durationNanos);
    }

    /** Returns the script, which {@link ScenarioParser} reads back as an equal scenario. */
    public String text() {
        StringBuilder text = new StringBuilder(setup.text());
        text.append("duration ")
                .append(ScenarioValueFormatter.duration(durationNanos))
                .append("\n\n");
        steps.forEach(step -> text.append(step.text()).append('\n'));
        return text.toString();
    }
}
