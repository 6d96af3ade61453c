package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.cli.command.ProxmoxSyntax;
import org.quorate.cli.ha.HaHelp;
import org.quorate.cli.ha.HaSubcommand;
import org.quorate.cli.pvecm.PvecmHelp;
import org.quorate.cli.pvecm.PvecmSubcommand;
import picocli.CommandLine;

/**
 * The description of a command from which its man page and shell completions are generated.
 *
 * @param words the words that invoke it, starting with the program name
 * @param next its options and subcommands
 */
record CommandSummary(String words, String help, List<String> next) {
    private static final Set<String> OF_THE_SOURCE_TREE = Set.of("build", "train", "package");
    private static final Pattern OPTION = Pattern.compile("(?<=[\\s\\[,|])--?[a-zA-Z][\\w-]*");

    /** Returns the summaries of a {@code quorate} command and all its subcommands. */
    static List<CommandSummary> of(CommandLine command) {
        List<String> next = new ArrayList<>(command.getSubcommands().keySet());
        command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .forEach(option -> next.addAll(List.of(option.names())));
        if (command.getCommand() instanceof Main) {
            Main.TOOLS.stream()
                    .filter(tool -> !OF_THE_SOURCE_TREE.contains(tool))
                    .forEach(next::add);
        }
        List<CommandSummary> all = new ArrayList<>();
        all.add(new CommandSummary(
                command.getCommandSpec().qualifiedName(),
                command.setUsageHelpAutoWidth(false).getUsageMessage(CommandLine.Help.Ansi.OFF),
                next));
        command.getSubcommands().values().stream().distinct().forEach(below -> all.addAll(of(below)));
        return all;
    }

    /**
     * Returns the summary of a corosync-compatible tool. Its options are extracted from its help text, because it has
     * no other definition.
     */
    static List<CommandSummary> ofTool(String program, String tool) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try {
            System.setOut(new PrintStream(printed, true, UTF_8));
            System.setErr(System.out);
            int _ = Main.helpOfTool(tool);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        String help = printed.toString(UTF_8);
        return List.of(new CommandSummary(
                program,
                help,
                OPTION.matcher(help)
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .toList()));
    }

    static List<CommandSummary> ofPvecm() {
        return ofProxmoxTool("pvecm", PvecmHelp.all(), List.of(PvecmSubcommand.values()), PvecmSubcommand::options);
    }

    static List<CommandSummary> ofHaCommands() {
        return ofProxmoxTool("ha-manager", HaHelp.all(), List.of(HaSubcommand.values()), HaSubcommand::options);
    }

    private static <C extends ProxmoxSyntax.Command> List<CommandSummary> ofProxmoxTool(
            String program, String help, List<C> verbs, Function<C, List<String>> options) {
        Map<String, Set<String>> next = new LinkedHashMap<>();
        for (C verb : verbs) {
            String words = program;
            for (String word : verb.words().split(" ")) {
                next.computeIfAbsent(words, _ -> new TreeSet<>()).add(word);
                words += ' ' + word;
            }
            next.put(
                    words,
                    options.apply(verb).stream()
                            .map(name -> "--" + name)
                            .collect(Collectors.toCollection(TreeSet::new)));
        }
        return next.entrySet().stream()
                .map(each -> new CommandSummary(
                        each.getKey(), each.getKey().equals(program) ? help : "", List.copyOf(each.getValue())))
                .toList();
    }
}
