package org.quorate.simulation.scenario;

/**
 * An action and the time at which it is applied.
 *
 * @param atNanos the time since the start of the run
 */
public record ScenarioStep(long atNanos, ScenarioAction action) {
    public String text() {
        return "at " + ScenarioValueFormatter.duration(atNanos) + " " + action.text();
    }
}
