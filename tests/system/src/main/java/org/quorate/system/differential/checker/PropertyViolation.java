package org.quorate.system.differential.checker;

/**
 * A violation of a property.
 *
 * @param property the simple name of the class that checks the property
 */
public record PropertyViolation(String property, String text) {
    @Override
    public String toString() {
        return property + ": " + text;
    }
}
