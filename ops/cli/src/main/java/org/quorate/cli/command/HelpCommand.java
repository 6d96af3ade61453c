package org.quorate.cli.command;

import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.base.SpellingSuggestions;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code quorate help COMMAND} and the {@code --help} option of every command. */
@Command(name = "help", description = "Show the help of a command, for example 'help fs ls'.")
public final class HelpCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "The command and subcommand (default: all commands).")
    private List<String> path = List.of();

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec self;

    /** Adds {@code -h} and {@code --help} to a command and all its subcommands. */
    public static void addOption(CommandLine command) {
        command.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help.")
                        .build());
        command.getSubcommands().values().forEach(HelpCommand::addOption);
    }

    @Override
    public Integer call() throws CommandFailure {
        CommandLine shown = self.parent().commandLine();
        if (!path.isEmpty()
                && self.parent().userObject() instanceof ToolCatalog tools
                && tools.toolNames().contains(path.getFirst())) {
            return tools.printToolHelp(path.getFirst());
        }
        for (String word : path) {
            CommandLine next = shown.getSubcommands().get(word);
            if (next == null) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "there is no command '" + shown.getCommandSpec().qualifiedName() + " " + word + "'"
                                + SpellingSuggestions.hint(word, UsageErrorReporter.commands(shown)));
            }
            shown = next;
        }
        shown.usage(System.out);
        return ExitCode.OK;
    }
}
