package org.quorate.host.systemd;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What {@code systemctl show} prints about one unit.
 *
 * @param text lines of the form {@code NAME=VALUE}
 */
public record UnitProperties(String text) {
    private static final Pattern COMMAND_START = Pattern.compile("Exec\\w+=\\{ path=");
    private static final Pattern COMMAND_END = Pattern.compile(" ; status=\\S* }$");

    /**
     * Asks for all units in one call, and returns the answers by the names asked for.
     *
     * @param names the properties, separated by commas; {@code Id} is always included
     */
    public static Map<String, UnitProperties> query(
            Systemctl systemctl, Duration limit, String names, Collection<String> units) throws IOException {
        Map<String, UnitProperties> all = new LinkedHashMap<>();
        if (units.isEmpty()) {
            return all;
        }
        List<String> words = new ArrayList<>(List.of("show", "--property=Id," + names, "--"));
        words.addAll(units);
        String[] answers = joinCommands(systemctl.run(limit, words)).strip().split("\n\n", -1);
        if (answers.length != units.size()) {
            throw new IOException("systemctl show described " + answers.length + " of " + units.size() + " units");
        }
        int next = 0;
        for (String unit : units) {
            all.put(unit, new UnitProperties(answers[next++]));
        }
        return all;
    }

    /** systemctl prints the line breaks in a command's arguments as they are. */
    private static String joinCommands(String output) {
        StringBuilder text = new StringBuilder();
        boolean isInCommand = false;
        for (String line : output.lines().toList()) {
            isInCommand = (isInCommand || COMMAND_START.matcher(line).lookingAt())
                    && !COMMAND_END.matcher(line).find();
            text.append(line).append(isInCommand ? ' ' : '\n');
        }
        return text.toString();
    }

    /** Returns the unit's own name, which differs from the name asked for if that is an alias. */
    public String id() {
        return get("Id");
    }

    /** Returns a value, or an empty string if the unit does not have the property. */
    public String get(String name) {
        return all(name).stream().findFirst().orElse("");
    }

    /** Returns the values of a property that has a line for each, as the commands do. */
    public List<String> all(String name) {
        String prefix = name + '=';
        return text.lines()
                .filter(line -> line.startsWith(prefix) && line.length() > prefix.length())
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** Returns the members of these lists of names, sorted. systemctl quotes a name that has a backslash. */
    public List<String> names(String... lists) {
        return Stream.of(lists).flatMap(this::members).distinct().sorted().toList();
    }

    Stream<String> members(String list) {
        return Stream.of(get(list).split(" "))
                .filter(word -> !word.isEmpty())
                .map(word -> word.startsWith("\"") ? word.replace("\"", "").replace("\\\\", "\\") : word);
    }
}
