package org.quorate.cli.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.base.SpellingSuggestions;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ResourceType;

/** The help texts of ha-manager. The usage after an error is exactly that of Proxmox VE; {@code help} also has Quorate's additions. */
public final class HaHelp {
    private static final String USAGE = "USAGE: ha-manager <COMMAND> [ARGS] [OPTIONS]\n";
    private static final int TEXT_COLUMNS = 78;
    private static final String INDENT = "\n       ";

    private static final String ADDITIONS = """


            Quorate adds these options:
              --json       Print one JSON object. Every command has this option.
              --dry-run    Change nothing, and show what the change would start, stop or move.
              --node N, --dir DIR
                           Before the command: use node N of the local test cluster ('quorate up').

            A service id <sid> is vm:ID, ct:ID, a guest's number, ip:ADDRESS, ocf:NAME, or
            systemd:UNIT with the unit's full name, such as systemd:nginx.service.
            """;

    private HaHelp() {}

    /** Returns the list of all commands. */
    static String overview() {
        return proxmoxUsage() + "\n" + synopses(EnumSet.range(HaSubcommand.MIGRATE, HaSubcommand.SHUTDOWN)) + ADDITIONS;
    }

    /** Returns the list of all commands, followed by the help of each. */
    public static String all() {
        return overview()
                + Stream.of(HaSubcommand.values()).map(verb -> '\n' + of(verb)).collect(Collectors.joining());
    }

    /** Returns what a command does, and the meaning of its options. */
    static String of(HaSubcommand verb) {
        Map<String, String> texts = texts();
        String topic =
                texts.containsKey(verb.words()) ? verb.words() : verb.request().name();
        StringBuilder help = new StringBuilder("USAGE: " + verb.synopsis().strip() + "\n\n");
        help.append(Objects.requireNonNull(texts.get(topic), verb.words()).indent(2))
                .append('\n');
        for (String option : verb.options()) {
            String text = texts.getOrDefault(topic + " --" + option, texts.get("--" + option));
            help.append("  --")
                    .append(option)
                    .append('\n')
                    .append(Objects.requireNonNull(text, option).indent(8));
        }
        return help.toString();
    }

    /** Returns the error for a command line without a valid command, followed by the available commands. */
    static String complaint(List<String> line) {
        if (line.isEmpty()) {
            return "ERROR: no command specified\n" + proxmoxUsage();
        }
        int known = 0;
        while (known < line.size() && !below(line.subList(0, known + 1)).isEmpty()) {
            known++;
        }
        List<HaSubcommand> candidates = below(line.subList(0, known));
        String usage = known == 0 ? proxmoxUsage() : USAGE + synopses(Set.copyOf(candidates));
        if (known == line.size()) {
            return "ERROR: incomplete command 'ha-manager " + String.join(" ", line) + "'\n" + usage;
        }
        int position = known;
        return "ERROR: unknown command 'ha-manager " + String.join(" ", line.subList(0, known + 1)) + "'"
                + SpellingSuggestions.hint(
                        line.get(known),
                        candidates.stream()
                                .map(verb -> verb.words().split(" ")[position])
                                .toList())
                + '\n' + usage;
    }

    /** Returns the commands whose names begin with these words and have more. */
    static List<HaSubcommand> below(List<String> words) {
        String prefix = words.stream().map(word -> word + ' ').collect(Collectors.joining());
        return Stream.of(HaSubcommand.values())
                .filter(verb -> verb.words().startsWith(prefix))
                .toList();
    }

    private static String proxmoxUsage() {
        return USAGE
                + String.join(
                        "\n",
                        synopses(EnumSet.range(HaSubcommand.MAINTENANCE_DISABLE, HaSubcommand.STOP)),
                        synopses(EnumSet.range(HaSubcommand.RULES_ADD, HaSubcommand.RULES_SET)),
                        synopses(EnumSet.range(HaSubcommand.GROUPADD, HaSubcommand.GROUPSET)),
                        synopses(EnumSet.range(HaSubcommand.ADD, HaSubcommand.SET)),
                        synopses(EnumSet.of(HaSubcommand.STATUS)),
                        INDENT + "ha-manager help [<extra-args>] [OPTIONS]");
    }

    private static String synopses(Set<HaSubcommand> verbs) {
        return verbs.stream().sorted().map(verb -> INDENT + verb.synopsis()).collect(Collectors.joining());
    }

    private static String describe(ResourceOption option) {
        String text = option.meaning().replace("`", "")
                + (option.describeValues().isEmpty() ? "" : " Values: " + option.describeValues() + '.')
                + (option.describeDefaults().isEmpty() ? "" : " Default: " + option.describeDefaults() + '.')
                + (option.types().size() == ResourceType.values().length
                        ? ""
                        : " Only for " + option.describeTypes() + '.');
        return text.replaceAll("(.{1," + TEXT_COLUMNS + "})(?: |$)", "$1\n").strip();
    }

    /**
     * Reads help.txt, and adds the declared properties of resources. A line in brackets lists the operations, commands and options that the text
     * below it describes.
     */
    private static Map<String, String> texts() {
        try (InputStream file = Objects.requireNonNull(HaHelp.class.getResourceAsStream("help.txt"))) {
            Map<String, String> texts = new TreeMap<>();
            Stream.of(ResourceOption.values()).forEach(option -> texts.put("--" + option.key(), describe(option)));
            texts.put("--type", "One of " + String.join(", ", ResourceType.words(_ -> true)) + '.');
            for (String part : new String(file.readAllBytes(), UTF_8).split("(?m)^(?=\\[)")) {
                String[] namesAndText = part.substring(1).split("]\n", 2);
                Stream.of(namesAndText[0].split(", ")).forEach(name -> texts.put(name, namesAndText[1].strip()));
            }
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
