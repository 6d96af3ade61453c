package org.quorate.cli.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.quorate.base.SpellingSuggestions;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports an invalid command line: what is wrong, what may have been meant, and where to find help. */
public final class UsageErrorReporter {
    private UsageErrorReporter() {}

    public static int report(ParameterException unusable) {
        CommandLine command = unusable.getCommandLine();
        String path = command.getCommandSpec().qualifiedName().replaceFirst("^quorate ?", "");
        System.err.println("quorate: " + message(command, unusable));
        System.err.println("See 'quorate help" + (path.isEmpty() ? "" : " " + path) + "'");
        return ExitCode.USAGE;
    }

    private static String message(CommandLine command, ParameterException unusable) {
        if (unusable instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().getFirst();
            if (word.startsWith("-")) {
                String option = word.replaceFirst("=.*", "");
                return "unknown option '" + option + "'" + SpellingSuggestions.hint(option, options(command));
            }
            if (!command.getSubcommands().isEmpty()) {
                return "there is no command '" + command.getCommandSpec().qualifiedName() + " " + word + "'"
                        + SpellingSuggestions.hint(word, commands(command));
            }
        }
        return String.valueOf(unusable.getMessage());
    }

    private static List<String> options(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .flatMap(option -> List.of(option.names()).stream())
                .filter(name -> name.startsWith("--"))
                .toList();
    }

    /**
     * Returns the names of the subcommands. At the top level, this includes the tools that parse their own command
     * lines.
     */
    static Collection<String> commands(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        List<String> names = new ArrayList<>(command.getSubcommands().keySet());
        if (spec.userObject() instanceof ToolCatalog tools) {
            names.addAll(tools.toolNames());
        }
        return names;
    }
}
