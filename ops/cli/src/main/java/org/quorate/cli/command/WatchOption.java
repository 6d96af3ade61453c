package org.quorate.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --watch} option, which repeats a command's output at an interval. */
public final class WatchOption {
    private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    @Option(
            names = "--watch",
            arity = "0..1",
            fallbackValue = "2",
            paramLabel = "SECONDS",
            description = "Repeat every SECONDS (default 2) until Ctrl-C.")
    private @Nullable Integer watchSeconds;

    /**
     * Returns whether standard output is a terminal. {@code System.console()} would also require standard input to be
     * one.
     */
    public static boolean isTerminal() {
        return isTerminal(1);
    }

    public static boolean isTerminal(int descriptor) {
        try {
            String device = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty") || device.equals("/dev/console");
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Prints the current state once. */
    @FunctionalInterface
    public interface Screen {
        int show() throws CommandFailure;
    }

    /** Shows the screen once and returns its exit status or, with {@code --watch}, repeats it until interrupted. */
    public int run(boolean json, Screen screen) throws CommandFailure, InterruptedException {
        if (watchSeconds == null) {
            return screen.show();
        }
        if (watchSeconds < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--watch needs at least 1 second");
        }
        boolean terminal = isTerminal() && !json;
        while (true) {
            if (terminal) {
                System.out.print(CLEAR_SCREEN);
            }
            int unreachable = screen.show();
            if (!terminal && !json && unreachable == 0) {
                System.out.println();
            }
            System.out.flush();
            Thread.sleep(1000L * watchSeconds);
        }
    }
}
