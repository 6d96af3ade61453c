package org.quorate.ha.config;

import static org.quorate.ha.HaException.require;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.base.SpellingSuggestions;
import org.quorate.ha.HaException;

/**
 * The lines of datacenter.cfg (spec 70 §3.7). As in Proxmox, white space around a line does not count, the later of two lines with one
 * key wins, and a line with an invalid part is left out as a whole. Only the values that concern the HA manager are checked.
 *
 * @param values the text after the colon, by key
 * @param damaged the keys of the HA manager for which an unreadable line may be meant
 */
public record DatacenterConfig(Map<String, String> values, Set<String> damaged) {
    /** The path below {@code /etc/pve}. */
    public static final String PATH = "datacenter.cfg";

    private record Syntax(String pattern, String description) {
        static Syntax oneOf(String... words) {
            return new Syntax(String.join("|", words), "one of " + String.join(", ", words));
        }
    }

    private static final Pattern LINE = Pattern.compile("([^\\s:]++):\\s*+(.*)", Pattern.DOTALL);
    private static final int MAX_KEY_LENGTH = 64;
    private static final String MAX_WORKERS = "max_workers";
    private static final List<String> HA_KEYS = List.of("crs", "ha", MAX_WORKERS);
    private static final Syntax FLAG = new Syntax("(?i)[01]|on|off|yes|no|true|false", "0 or 1");
    private static final Syntax PERCENT =
            new Syntax("100(\\.0+)?|[0-9]{1,2}|[0-9]{0,2}\\.[0-9]+", "a number from 0 to 100");
    private static final Map<String, Map<String, Syntax>> PROPERTIES = Map.of(
            "ha", Map.of("shutdown_policy", Syntax.oneOf("conditional", "failover", "freeze", "migrate")),
            "crs",
                    Map.ofEntries(
                            Map.entry("ha", Syntax.oneOf("basic", "static", "dynamic")),
                            Map.entry("ha-rebalance-on-start", FLAG),
                            Map.entry("ha-auto-rebalance", FLAG),
                            Map.entry("ha-auto-rebalance-threshold", PERCENT),
                            Map.entry("ha-auto-rebalance-method", Syntax.oneOf("bruteforce", "topsis")),
                            Map.entry(
                                    "ha-auto-rebalance-hold-duration",
                                    new Syntax("[0-9]{1,9}(\\.[0-9]+)?", "a number of rounds")),
                            Map.entry("ha-auto-rebalance-margin", PERCENT)));

    /**
     * Reads the file. Nothing in it is fatal.
     *
     * @param warnings receives a sentence for each line that is left out
     */
    public static DatacenterConfig parse(String text, Consumer<String> warnings) {
        Map<String, String> values = new TreeMap<>();
        Set<String> damaged = new TreeSet<>();
        List<String> lines = SectionReader.lines(text);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || SectionReader.isRemark(line)) {
                continue;
            }
            Optional<String> meant = keyMeantBy(line);
            Matcher parts = LINE.matcher(line);
            try {
                // The line is not quoted, because that of http_proxy can have a password.
                require(parts.matches(), "expected KEY: VALUE");
                if (meant.isPresent()) {
                    require(
                            meant.get().equals(parts.group(1)),
                            "unknown key '" + parts.group(1) + "'; did you mean '" + meant.get() + "'?");
                    Map<String, String> _ = properties(meant.get(), parts.group(2));
                }
                values.put(parts.group(1), parts.group(2));
            } catch (HaException invalid) {
                meant.ifPresent(damaged::add);
                warnings.accept("file /etc/pve/" + PATH + " line " + (i + 1) + " - ignore config line: "
                        + invalid.getMessage());
            }
        }
        return new DatacenterConfig(values, damaged);
    }

    /** Returns the key of the HA manager that the first word resembles, or to which it belongs as a property. */
    private static Optional<String> keyMeantBy(String line) {
        String word = line.replaceFirst("^\\W++", "").split("[^\\w-]", 2)[0].toLowerCase(Locale.ROOT);
        if (word.length() > MAX_KEY_LENGTH) {
            return Optional.empty();
        }
        return Optional.ofNullable(SpellingSuggestions.nearest(word, HA_KEYS))
                .or(() -> HA_KEYS.stream()
                        .filter(key -> SpellingSuggestions.nearest(
                                        word,
                                        PROPERTIES.getOrDefault(key, Map.of()).keySet())
                                != null)
                        .findFirst());
    }

    private static Map<String, String> properties(String key, String value) {
        if (key.equals(MAX_WORKERS)) {
            require(
                    value.matches("0*[1-9][0-9]{0,8}"),
                    key + " must be a whole number from 1 up, but is '" + value + "'");
            return Map.of(key, value);
        }
        require(!value.isEmpty(), "'" + key + "' has no value");
        Map<String, Syntax> known = new TreeMap<>(PROPERTIES.getOrDefault(key, Map.of()));
        Map<String, String> properties = new HashMap<>();
        for (String property : value.split(",")) {
            if (property.isBlank()) {
                continue;
            }
            String[] pair = property.strip().split("=", 2);
            Syntax syntax = known.get(pair[0]);
            if (syntax == null || pair.length < 2) {
                throw new HaException("'" + key + "' takes NAME=VALUE with the name "
                        + String.join(" or ", known.keySet()) + ", not '" + property.strip() + "'");
            }
            require(
                    pair[1].matches(syntax.pattern()),
                    pair[0] + " must be " + syntax.description() + ", but is '" + pair[1] + "'");
            require(properties.put(pair[0], pair[1]) == null, pair[0] + " is given twice");
        }
        return properties;
    }

    /** Returns a copy in which each damaged key without a valid line has the value that it has in {@code lastGood}. */
    public DatacenterConfig withLastGood(DatacenterConfig lastGood) {
        Map<String, String> merged = new TreeMap<>(lastGood.values);
        merged.keySet().retainAll(damaged);
        merged.putAll(values);
        return new DatacenterConfig(merged, damaged);
    }

    /** Returns the content of a file that means the same to the HA manager. */
    public String meaning() {
        return HA_KEYS.stream()
                .filter(values::containsKey)
                .map(key -> key + ": " + values.get(key) + "\n")
                .collect(Collectors.joining());
    }

    public HaSettings settings() {
        Map<String, String> all = new HashMap<>();
        values.forEach((key, value) -> all.putAll(HA_KEYS.contains(key) ? properties(key, value) : Map.of()));
        return HaSettings.of(all);
    }
}
