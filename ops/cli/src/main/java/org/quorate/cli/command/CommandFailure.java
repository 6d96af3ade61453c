package org.quorate.cli.command;

/** A command cannot do what it was asked: the message says what, where and what to do, and is all that is printed. */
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
