package org.quorate.cli.command;

import picocli.CommandLine.Option;

/** The {@code --color} option. */
public final class ColorOption {
    @SuppressWarnings("ConstantField") // The constants are spelled as the user types them.
    private enum When {
        auto,
        always,
        never
    }

    @Option(
            names = "--color",
            paramLabel = "WHEN",
            description = "auto (on a terminal, unless NO_COLOR is set), always or never.")
    private When when = When.auto;

    public boolean areOn() {
        boolean isUnwanted =
                !System.getenv().getOrDefault("NO_COLOR", "").isEmpty() || "dumb".equals(System.getenv("TERM"));
        return when == When.always || (when == When.auto && !isUnwanted && WatchOption.isTerminal());
    }
}
