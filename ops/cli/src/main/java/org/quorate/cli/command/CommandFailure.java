package org.quorate.cli.command;

/**
 * Signals that a command has failed. The message is all that is printed, so it says what failed, where, and what to do.
 */
public final class CommandFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    public CommandFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public CommandFailure(String message) {
        this(ExitCode.ERROR, message);
    }

    public int exitCode() {
        return exitCode;
    }
}
