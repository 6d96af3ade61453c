package org.quorate.cli.command;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;

/**
 * Parses the command lines of {@code pvecm} and {@code ha-manager} (spec 70 §1.1).
 *
 * @param options the names of a command's options, sorted
 * @param formats the formats of its parameters, by which flags are recognized
 * @param ownOptions the options that Quorate has added. They never make an abbreviation of Proxmox's options ambiguous.
 * @param takesNextWord whether a flag of that name takes a following word such as {@code 1} or {@code no} as its value
 */
public record ProxmoxSyntax(
        List<String> options,
        Map<String, ParameterFormat> formats,
        Set<String> ownOptions,
        Predicate<String> takesNextWord) {
    /** A command whose name has one or more words. */
    public interface Command {
        /** Returns the words of the name, separated by spaces. */
        String words();

        /** Returns whether Proxmox VE has this command too. */
        boolean isProxmox();
    }

    /** The options of a command line by their full names, and its other words in order. The caller may modify both. */
    public record Arguments(Map<String, String> values, List<String> plain) {}

    /**
     * Returns the command that a command line begins with. Each word may be abbreviated. Proxmox's commands are tried first, so that what
     * is enough there is enough here.
     */
    public static <C extends Command> Optional<C> select(List<C> commands, List<String> line) {
        List<C> meant = commands;
        for (int position = 0; position < line.size() && !meant.isEmpty(); position++) {
            meant = withWord(meant, position, line.get(position));
            if (meant.size() == 1 && word(meant.getFirst(), position + 1).isEmpty()) {
                return Optional.of(meant.getFirst());
            }
        }
        return Optional.empty();
    }

    /** Returns the commands whose word at a position is the one that was meant, or none if that is ambiguous. */
    private static <C extends Command> List<C> withWord(List<C> commands, int position, String typed) {
        List<Predicate<C>> readings = List.of(
                verb -> word(verb, position).equals(typed),
                verb -> verb.isProxmox() && word(verb, position).startsWith(typed),
                verb -> word(verb, position).startsWith(typed));
        for (Predicate<C> reading : readings) {
            List<String> words = commands.stream()
                    .filter(reading)
                    .map(verb -> word(verb, position))
                    .distinct()
                    .toList();
            if (!words.isEmpty()) {
                return commands.stream()
                        .filter(verb -> !typed.isEmpty() && words.equals(List.of(word(verb, position))))
                        .toList();
            }
        }
        return List.of();
    }

    private static String word(Command command, int position) {
        String[] all = command.words().split(" ");
        return position < all.length ? all[position] : "";
    }

    /**
     * Separates the options from the other words of a command line that begins with the command's name.
     *
     * @throws OperationException if an option is unknown, is ambiguous or lacks its value, after a warning that says which
     */
    public Arguments read(Command command, List<String> line, OperatorConsole operator) throws OperationException {
        Deque<String> open = new ArrayDeque<>(line.subList(command.words().split(" ").length, line.size()));
        Map<String, String> values = new HashMap<>();
        List<String> plain = new ArrayList<>();
        while (!open.isEmpty()) {
            String word = open.remove();
            if (word.equals("--")) {
                plain.addAll(open);
                open.clear();
            } else if (word.matches("(?s)--?[a-zA-Z].*")) {
                readOption(word.replaceFirst("--?", "").split("=", 2), open, values, operator);
            } else {
                plain.add(word);
            }
        }
        return new Arguments(values, plain);
    }

    private void readOption(String[] parts, Deque<String> open, Map<String, String> values, OperatorConsole operator)
            throws OperationException {
        // A unique prefix of an option is accepted, because guides use 'updatecerts -f'.
        List<String> meant = options.contains(parts[0])
                ? List.of(parts[0])
                : options.stream().filter(name -> name.startsWith(parts[0])).toList();
        if (meant.stream().filter(name -> !ownOptions.contains(name)).count() == 1) {
            meant = meant.stream().filter(name -> !ownOptions.contains(name)).toList();
        }
        if (meant.size() != 1) {
            operator.warn(
                    meant.isEmpty()
                            ? "Unknown option: " + parts[0]
                            : "Option " + parts[0] + " is ambiguous (" + String.join(", ", meant) + ')');
            throw new OperationException(OperationException.Kind.PARAMETER, "unable to parse option");
        }
        String name = meant.getFirst();
        if (parts.length == 2) {
            values.put(name, parts[1]);
        } else if (ParameterFormat.FLAG.equals(formats.get(name))) {
            boolean hasValue = takesNextWord.test(name)
                    && !open.isEmpty()
                    && ParameterFormat.FLAG.validate(name, open.element()) == null;
            values.put(name, hasValue ? open.remove() : "1");
        } else if (open.isEmpty()) {
            operator.warn("Option " + name + " requires an argument");
            throw new OperationException(OperationException.Kind.PARAMETER, "unable to parse option");
        } else {
            values.put(name, open.remove());
        }
    }
}
