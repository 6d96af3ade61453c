package org.quorate.simulation.scenario;

/** Signals a syntax error in a script. */
public final class ScenarioSyntaxException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;

    ScenarioSyntaxException(int line, int column, String message) {
        super(message);
        this.line = line;
        this.column = column;
    }

    /** Returns the line of the error, starting at 1. */
    public int line() {
        return line;
    }

    /** Returns the column of the error, starting at 1. */
    public int column() {
        return column;
    }
}
