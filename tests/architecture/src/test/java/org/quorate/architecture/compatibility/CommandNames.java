package org.quorate.architecture.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.cli.Main;
import org.quorate.cli.ha.HaSubcommand;
import org.quorate.cli.pvecm.PvecmSubcommand;
import org.quorate.daemon.DaemonOptions;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lists all commands with their options. Picocli and pvecm have tables of them. The parsers of corosync's tools and of
 * the daemons have none, so they are probed with each candidate: every letter and digit, every long option in the help
 * text, and every stored option.
 */
final class CommandNames {
    /** These commands parse the whole command line before they act. */
    private static final List<String> GETOPT_TOOLS = List.of(
            "quorumtool",
            "cfgtool",
            "cmapctl",
            "cmap",
            "cpgtool",
            "keygen",
            "notifyd",
            "qdevice",
            "qdevice-tool",
            "qdevice-net-certutil",
            "qnetd",
            "qnetd invite",
            "qnetd-tool",
            "qnetd-certutil");

    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    private static final Pattern LONG_OPTION = Pattern.compile("--[a-z]+(-[a-z]+)*(?![\\w-])");
    private static final Pattern REFUSAL =
            Pattern.compile("(?i)(?:invalid|unrecognized|unknown) option[ :'-]*([\\w~^-]+)");
    private static final String WITH_VALUE = " VALUE";

    /** Parses a command line that is known to be wrong, and returns the error message. */
    private interface Parser {
        String refusal(List<String> arguments) throws InvocationTargetException;
    }

    private final Set<String> stored;
    private final Set<String> names = new TreeSet<>();

    private CommandNames(Set<String> stored) {
        this.stored = stored;
    }

    /** Takes the stored list, from which it learns of long options that no help text mentions. */
    static Set<String> names(Set<String> stored) throws ReflectiveOperationException {
        CommandNames found = new CommandNames(stored);
        found.addPicocli("quorate", (CommandLine) ReflectiveAccess.call(Main.class, null, "commandLine"));
        found.addPvecm();
        found.addHaCommands();
        found.addTools();
        found.addDaemons();
        return found.names;
    }

    private void addPicocli(String command, CommandLine line) {
        names.add("command " + command);
        for (OptionSpec option : line.getCommandSpec().options()) {
            String value = option.arity().min() > 0 ? WITH_VALUE : "";
            Stream.of(option.names()).forEach(name -> names.add("command " + command + ' ' + name + value));
        }
        line.getSubcommands().forEach((name, subcommand) -> addPicocli(command + ' ' + name, subcommand));
    }

    private void addPvecm() {
        for (PvecmSubcommand verb : PvecmSubcommand.values()) {
            names.add("command pvecm " + verb.words());
            verb.options().forEach(option -> names.add("command pvecm " + verb.words() + " --" + option));
        }
    }

    private void addHaCommands() {
        for (HaSubcommand verb : HaSubcommand.values()) {
            names.add("command ha-manager " + verb.words());
            verb.options().forEach(option -> names.add("command ha-manager " + verb.words() + " --" + option));
        }
    }

    private void addTools() throws InvocationTargetException {
        for (Object tool : (List<?>) ReflectiveAccess.field(Main.class, null, "TOOLS")) {
            names.add("command quorate " + tool);
        }
        if (output(List.of("--version")).equals(output(List.of("version")))) {
            names.add("command quorate --version");
        }
        for (String tool : GETOPT_TOOLS) {
            List<String> words = List.of(tool.split(" "));
            Parser parser = arguments ->
                    output(Stream.concat(words.stream(), arguments.stream()).toList());
            probe(tool, parser.refusal(List.of("--help")), parser);
        }
        addSettings("qdevice", QdeviceAdvancedSettings.ofDevice());
        addSettings("qnetd", QdeviceAdvancedSettings.ofServer());
    }

    private void addSettings(String daemon, QdeviceAdvancedSettings settings) {
        Map<?, ?> known = (Map<?, ?>) ReflectiveAccess.field(QdeviceAdvancedSettings.class, settings, "known");
        known.keySet().forEach(name -> names.add("command quorate " + daemon + " -S " + name));
    }

    private void addDaemons() throws ReflectiveOperationException {
        String usage = output(List.of("daemon", "--help"));
        probe("daemon", usage, arguments -> failure(DaemonOptions.class, arguments));
        // The daemon's parser never sees this option, which chooses the main class.
        if (usage.contains("--clusterfs ")) {
            names.add("command quorate daemon --clusterfs");
        }
        Class<?> pmxcfs = Class.forName("org.quorate.pmxcfs.PmxcfsOptions");
        probe("pmxcfs", output(List.of("pmxcfs", "--help")), arguments -> failure(pmxcfs, arguments));
    }

    /**
     * Follows each candidate by two options that do not exist, so that no command is ever carried out. The parser complains of the
     * candidate if that is unknown, of the first of the two if the candidate is a flag, and otherwise has taken the first as its value.
     */
    private void probe(String tool, String help, Parser parser) throws InvocationTargetException {
        if (!refusedOption(parser.refusal(List.of("-~", "-^"))).equals("~")
                || refusedOption(parser.refusal(List.of("--no-such-option", "-~")))
                        .isEmpty()) {
            throw new IllegalStateException(tool + " does not report an unknown option in a known way");
        }
        String prefix = "command quorate " + tool + ' ';
        Set<String> candidates = new TreeSet<>();
        LETTERS.chars().forEach(letter -> candidates.add("-" + (char) letter));
        Stream.concat(Stream.of(help), stored.stream().filter(name -> name.startsWith(prefix + "--")))
                .flatMap(text -> LONG_OPTION.matcher(text).results())
                .map(MatchResult::group)
                .forEach(candidates::add);
        for (String candidate : candidates) {
            String refused = refusedOption(parser.refusal(List.of(candidate, "-~", "-^")));
            if (refused.equals("~")) {
                names.add(prefix + candidate);
            } else if (refused.equals("^") || refused.isEmpty()) {
                names.add(prefix + candidate + WITH_VALUE);
            }
        }
    }

    /** Returns the option of an "unknown option" message without its dashes, or an empty string for another message. */
    private static String refusedOption(String message) {
        Matcher matcher = REFUSAL.matcher(message);
        return matcher.find() ? matcher.group(1) : "";
    }

    private static String failure(Class<?> options, List<String> arguments) {
        try {
            Object parsed = ReflectiveAccess.call(options, null, "parse", arguments);
            throw new IllegalStateException(arguments + " was accepted: " + parsed);
        } catch (InvocationTargetException refused) {
            return String.valueOf(refused.getTargetException().getMessage());
        }
    }

    /** Runs {@code quorate} in this JVM, and returns what it prints on both streams. */
    private static String output(List<String> arguments) throws InvocationTargetException {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (PrintStream capture = new PrintStream(printed, true, UTF_8)) {
            System.setOut(capture);
            System.setErr(capture);
            Object _ = ReflectiveAccess.call(Main.class, null, "execute", (Object) arguments.toArray(String[]::new));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return printed.toString(UTF_8);
    }
}
