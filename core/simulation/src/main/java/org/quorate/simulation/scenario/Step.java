package org.quorate.simulation.scenario;

/**
 * An action and the time at which it is applied.
 *
 * @param atNanos the time since the start of the run
 */
public record Step(long atNanos, Action action) {
    public String text() {
        return "at " + Quantities.duration(atNanos) + " " + action.text();
    }
}
