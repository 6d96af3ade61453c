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
public record Scenario(Setup setup, List<Step> steps, long durationNanos) {
    public Scenario {
        List<Step> sorted = new ArrayList<>(steps);
        sorted.sort(Comparator.comparingLong(Step::atNanos));
        steps = List.copyOf(sorted);
    }

    public Scenario withSetup(Setup newSetup) {
        return new Scenario(newSetup, steps, durationNanos);
    }

    public Scenario withSteps(List<Step> newSteps) {
        return new Scenario(setup, newSteps, durationNanos);
    }

    /** Returns the script, which {@link ScenarioParser} reads back as an equal scenario. */
    public String text() {
        StringBuilder text = new StringBuilder(setup.text());
        text.append("duration ").append(Quantities.duration(durationNanos)).append("\n\n");
        steps.forEach(step -> text.append(step.text()).append('\n'));
        return text.toString();
    }
}
