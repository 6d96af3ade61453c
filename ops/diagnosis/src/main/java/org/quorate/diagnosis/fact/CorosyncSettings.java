package org.quorate.diagnosis.fact;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.config.VotingConfig;
import org.quorate.config.host.DefaultPaths;
import org.quorate.config.key.TotemKeys;

/** The keys of a configuration with their defaults and derived values, without secrets. */
public record CorosyncSettings(Map<String, String> values) {
    public static final CorosyncSettings NONE = new CorosyncSettings(Map.of());

    /** Matches the keys that may differ between nodes, and those that corosync writes into cmap itself. */
    private static final Pattern OF_ONE_NODE =
            Pattern.compile(".*\\.(keyfile|nodeid|bindnetaddr|mcastaddr|crypto_model)");

    private static final int FIRST_PORT = 5405;

    /** Hides the command lines of the heuristics, which may contain passwords. That includes those that an older release has sent. */
    public CorosyncSettings {
        if (values.keySet().stream().anyMatch(CorosyncSettings::isCommandLine)) {
            values = new TreeMap<>(values);
            values.replaceAll((key, value) -> isCommandLine(key) ? "(hidden)" : value);
        }
        values = new Values(values);
    }

    /** The keys, with the node list that they describe. Checks look up each pair of nodes, so the list is parsed only once. */
    private static final class Values extends AbstractMap<String, String> {
        private final Map<String, String> keys;
        private volatile @Nullable List<ConfiguredNode> nodes;

        Values(Map<String, String> keys) {
            this.keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
        }

        @Override
        public Set<Entry<String, String>> entrySet() {
            return keys.entrySet();
        }

        @Override
        public boolean containsKey(Object key) {
            return keys.containsKey(key);
        }

        @Override
        public @Nullable String get(Object key) {
            return keys.get(key);
        }
    }

    private static boolean isCommandLine(String key) {
        return key.startsWith("quorum.device.heuristics.")
                && !key.matches(".*\\.heuristics\\.(mode|timeout|sync_timeout|interval)");
    }

    /**
     * An entry of the node list.
     *
     * @param id the unsigned node id; 0 if it has none
     * @param name its name, or its first address if it has none
     * @param addresses its addresses by link number, as written in the file
     */
    public record ConfiguredNode(long id, String name, long votes, SortedMap<Integer, String> addresses) {}

    /** Returns the value of a key, or an empty string if it is not set. */
    public String text(String key) {
        return values.getOrDefault(key, "");
    }

    /** Returns the value of a key, or 0 if it is not set or not a number. */
    public long number(String key) {
        return orZero(() -> Long.parseLong(values.getOrDefault(key, "0")));
    }

    /** Returns the node list in the order of the file. */
    public List<ConfiguredNode> nodes() {
        Values parsed = (Values) values;
        List<ConfiguredNode> nodes = parsed.nodes;
        if (nodes == null) {
            nodes = parseNodes();
            parsed.nodes = nodes;
        }
        return nodes;
    }

    private List<ConfiguredNode> parseNodes() {
        return VotingConfig.ofTexts(values).nodes().stream()
                .filter(VotingConfig.Node::hasExplicitVotes)
                .map(CorosyncSettings::describe)
                .toList();
    }

    private static ConfiguredNode describe(VotingConfig.Node node) {
        SortedMap<Integer, String> addresses = node.addresses();
        addresses.values().removeIf(String::isEmpty);
        String name = node.name().orElse("");
        return new ConfiguredNode(
                orZero(() -> Integer.toUnsignedLong(node.id())),
                name.isEmpty() && !addresses.isEmpty() ? addresses.firstEntry().getValue() : name,
                orZero(node::votes),
                Collections.unmodifiableSortedMap(addresses));
    }

    /** One invalid number in a node's facts must not cost the doctor its whole report. */
    private static long orZero(LongSupplier number) {
        try {
            return number.getAsLong();
        } catch (IllegalArgumentException notANumber) {
            return 0;
        }
    }

    public Optional<ConfiguredNode> node(long id) {
        for (ConfiguredNode node : nodes()) {
            if (node.id() == id) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** Returns the link numbers in ascending order. */
    public List<Integer> links() {
        return nodes().stream()
                .flatMap(each -> each.addresses().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the UDP port of a link. */
    public long port(int link) {
        long given = number("totem.interface." + link + ".mcastport");
        return given == 0 ? FIRST_PORT + link : given;
    }

    /** Returns the keys that should be the same on all nodes, excluding the node list. */
    public SortedMap<String, String> shared() {
        SortedMap<String, String> shared = new TreeMap<>(values);
        shared.keySet()
                .removeIf(key -> !key.matches("(totem|quorum)\\..*")
                        || OF_ONE_NODE.matcher(key).matches());
        return shared;
    }

    /**
     * Returns the shared keys whose values differ, with {@code config_version} first, and {@code nodelist} if the node
     * lists differ.
     */
    public List<String> differences(CorosyncSettings other) {
        Stream<String> keys = Stream.concat(shared().keySet().stream(), other.shared().keySet().stream())
                .distinct()
                .filter(key -> !text(key).equals(other.text(key)))
                .sorted(Comparator.comparing((String key) -> !key.endsWith(".config_version"))
                        .thenComparingInt(String::length));
        return Stream.concat(
                        keys,
                        Set.copyOf(nodes()).equals(Set.copyOf(other.nodes())) ? Stream.of() : Stream.of("nodelist"))
                .toList();
    }

    /** Describes the entries of the node list that the other one lacks, or has with other values. */
    public List<String> nodesNotIn(CorosyncSettings other) {
        return nodes().stream()
                .filter(node -> !other.nodes().contains(node))
                .map(node -> node.name() + " as node " + node.id() + " at "
                        + String.join(" ", node.addresses().values()) + " with "
                        + TextFormatting.count(node.votes(), "vote"))
                .sorted()
                .toList();
    }

    /** Formats the first three of these keys with their values, for a message that compares them with the other settings. */
    public String quote(List<String> keys, CorosyncSettings other) {
        List<String> entries = nodesNotIn(other).stream().limit(3).toList();
        return TextFormatting.all(keys.stream()
                .limit(3)
                .map(key -> key.equals("nodelist")
                        ? "a list of " + nodes().size() + " nodes"
                                + (entries.isEmpty() ? "" : " (" + String.join(", ", entries) + ')')
                        : key + ' ' + values.getOrDefault(key, "not set"))
                .toList());
    }

    public long version() {
        return number("totem.config_version");
    }

    public boolean isEncrypted() {
        return !List.of("", "none").contains(text("totem.crypto_hash"));
    }

    /** Returns whether a second authkey is accepted, as it is during a rotation. */
    public boolean hasSecondaryKey() {
        return !text(TotemKeys.SECONDARY_KEYFILE.path()).isEmpty();
    }

    /** Returns whether the settings are those of a phase of {@code pvecm rotate authkey}, which refuses all others. */
    public boolean isInPvecmRotation() {
        List<String> files = List.of(text(TotemKeys.KEYFILE.path()), text(TotemKeys.SECONDARY_KEYFILE.path()));
        return isEncrypted() && files.contains(DefaultPaths.AUTHKEY) && files.contains(DefaultPaths.NEXT_AUTHKEY);
    }

    public boolean isQdeviceTlsOff() {
        return text("quorum.device.net.tls").matches("(?i)off|no|0");
    }

    public boolean hasDevice() {
        return !text("quorum.device.model").isEmpty();
    }
}
