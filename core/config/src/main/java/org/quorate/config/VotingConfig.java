package org.quorate.config;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.NodelistConfigKeys;
import org.quorate.config.key.QuorumConfigKeys;

/**
 * The nodes and votes that a configuration assigns. Unlike votequorum's own numbers, {@code pvecm expected} does not change these.
 *
 * <p>A number is parsed when it is asked for, so that a mistake stops only the callers that depend on it. They get an
 * {@link IllegalArgumentException} that names the key. Duplicate ids and forbidden combinations of options are not detected here.
 */
public final class VotingConfig {
    /** The start of the node list's keys in cmap. */
    public static final String NODE_PREFIX = "nodelist.node.";

    private static final String QUORUM_PREFIX = "quorum.";

    private final Map<String, String> texts;
    private final List<Node> nodes;

    /**
     * An entry of the node list.
     *
     * @param prefix the start of its keys in cmap, such as {@code nodelist.node.0.}
     * @param texts its values by the rest of their keys
     */
    public record Node(String prefix, Map<String, String> texts) {
        public Node {
            texts = Map.copyOf(texts);
        }

        /** Reads a single {@code node} section, whose position is unknown. */
        public static Node of(ConfDocument.Section section) {
            Map<String, String> texts = new HashMap<>();
            flatten(section, "", texts);
            return new Node(NODE_PREFIX, texts);
        }

        public boolean hasId() {
            return text(NodelistConfigKeys.NODEID).isPresent();
        }

        /** Returns the unsigned id, or 0 if there is none. */
        public int id() {
            return (int) number(NodelistConfigKeys.NODEID, 0);
        }

        public boolean hasExplicitVotes() {
            return text(NodelistConfigKeys.QUORUM_VOTES).isPresent();
        }

        public long votes() {
            return number(NodelistConfigKeys.QUORUM_VOTES, 1);
        }

        /** Returns the votes as votequorum counts them, which is at most 2³¹−1. */
        public int cappedVotes() {
            return (int) Math.min(votes(), Integer.MAX_VALUE);
        }

        public Optional<String> name() {
            return text(NodelistConfigKeys.NAME);
        }

        /** Returns the name, or else the address on link 0, which then serves as the name. */
        public Optional<String> nameOrAddress() {
            return name().or(() -> text(NodelistConfigKeys.ADDRESSES.getFirst()));
        }

        /** Returns a new map of the unresolved addresses by link number. */
        public SortedMap<Integer, String> addresses() {
            SortedMap<Integer, String> addresses = new TreeMap<>();
            for (int link = 0; link < LinkParameters.MAX_LINKS; link++) {
                String address =
                        texts.get(NodelistConfigKeys.ADDRESSES.get(link).name());
                if (address != null) {
                    addresses.put(link, address);
                }
            }
            return addresses;
        }

        private Optional<String> text(ConfigKey key) {
            return Optional.ofNullable(texts.get(key.name()));
        }

        private long number(ConfigKey key, long absent) {
            String text = texts.get(key.name());
            return text == null ? absent : ConfigKeyValues.parseUnsigned(prefix + key.name(), text);
        }
    }

    private VotingConfig(Map<String, String> texts) {
        this.texts = texts;
        // A shorter number is a smaller one, whereas cmap has node 10 before node 2.
        Map<String, Map<String, String>> byPrefix =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        texts.forEach((key, text) -> {
            int end = key.indexOf('.', NODE_PREFIX.length()) + 1;
            if (key.startsWith(NODE_PREFIX) && end > 0) {
                byPrefix.computeIfAbsent(key.substring(0, end), _ -> new HashMap<>())
                        .put(key.substring(end), text);
            }
        });
        nodes = byPrefix.entrySet().stream()
                .map(node -> new Node(node.getKey(), node.getValue()))
                .toList();
    }

    /** Reads texts by their keys in cmap. */
    public static VotingConfig ofTexts(Map<String, String> texts) {
        return new VotingConfig(new HashMap<>(texts));
    }

    /** Reads entries of cmap. Like votequorum, it ignores votes that a client has stored with the wrong type. */
    public static VotingConfig ofValues(Map<String, CmapValue> values) {
        Map<String, String> texts = new HashMap<>();
        values.forEach((key, value) -> {
            boolean isVotes = key.endsWith(NodelistConfigKeys.QUORUM_VOTES.name())
                    || key.equals(QuorumConfigKeys.DEVICE_VOTES.path());
            if (!isVotes || value.type() == CmapType.U32) {
                texts.put(key, value.text());
            }
        });
        return new VotingConfig(texts);
    }

    public static VotingConfig of(Cmap map) {
        return ofValues(map.withPrefix(""));
    }

    /**
     * Reads a file that may have mistakes elsewhere. A misplaced brace must not make a majority smaller, so the nodes of a second
     * {@code nodelist} and a node within another one count too, although corosync lets them overwrite others.
     */
    public static VotingConfig of(ConfDocument document) {
        ConfDocument.Section root = document.root();
        Map<String, String> texts = new HashMap<>();
        root.sections("totem").forEach(section -> flatten(section, "totem.", texts));
        root.sections("quorum").forEach(section -> flatten(section, QUORUM_PREFIX, texts));
        List<ConfDocument.Section> sections = root.sections("nodelist").stream()
                .flatMap(list -> list.sections("node").stream())
                .flatMap(VotingConfig::withSubsections)
                .toList();
        for (int position = 0; position < sections.size(); position++) {
            flatten(sections.get(position), NODE_PREFIX + position + '.', texts);
        }
        return new VotingConfig(texts);
    }

    private static Stream<ConfDocument.Section> withSubsections(ConfDocument.Section section) {
        return Stream.concat(
                Stream.of(section),
                section.items().stream()
                        .flatMap(item ->
                                item instanceof ConfDocument.Section inner ? withSubsections(inner) : Stream.empty()));
    }

    private static void flatten(ConfDocument.Section section, String prefix, Map<String, String> texts) {
        for (ConfDocument.Item item : section.items()) {
            if (item instanceof ConfDocument.Entry entry) {
                texts.put(prefix + entry.key(), entry.value());
            } else if (item instanceof ConfDocument.Section inner) {
                flatten(inner, prefix + inner.name() + '.', texts);
            }
        }
    }

    /** Returns all entries of the node list, in the order of the file. */
    public List<Node> nodes() {
        return nodes;
    }

    public List<Node> nodesWithId() {
        return nodes.stream().filter(Node::hasId).toList();
    }

    /** Returns the votes of the quorum device, or 0 if there is none. */
    public long deviceVotes() {
        return text(QuorumConfigKeys.DEVICE_MODEL).orElse("").isEmpty()
                ? 0
                : number(QuorumConfigKeys.DEVICE_VOTES, nodes.size() - 1);
    }

    /** Returns the votes of all nodes and of the quorum device. */
    public long totalVotes() {
        return nodes.stream().mapToLong(Node::votes).sum() + deviceVotes();
    }

    /** Returns whether an option can give quorum to half of the votes or fewer. A pair with {@code two_node} does not count. */
    public boolean relaxesMajority() {
        return isOn(QuorumConfigKeys.LAST_MAN_STANDING)
                || isOn(QuorumConfigKeys.ALLOW_DOWNSCALE)
                || isOn(QuorumConfigKeys.AUTO_TIE_BREAKER)
                || (isOn(QuorumConfigKeys.TWO_NODE) && nodesWithId().size() > 2);
    }

    /** Returns whether both have the same {@code quorum} section and the same votes by node id. Writing out a default is a difference. */
    public boolean hasSameVotingKeys(VotingConfig other) {
        return votingKeys().equals(other.votingKeys());
    }

    private Map<String, String> votingKeys() {
        Map<String, String> keys = new HashMap<>(texts);
        keys.keySet().removeIf(key -> !key.startsWith(QUORUM_PREFIX));
        for (Node node : nodesWithId()) {
            keys.put(
                    NODE_PREFIX + node.text(NodelistConfigKeys.NODEID).orElseThrow(),
                    node.text(NodelistConfigKeys.QUORUM_VOTES).orElse(""));
        }
        return keys;
    }

    /** Returns a value of the section {@code quorum} or {@code totem}, if it is set. */
    public Optional<String> text(ConfigKey key) {
        return Optional.ofNullable(texts.get(key.path()));
    }

    /** Returns such a value as an unsigned 32-bit number. */
    public long number(ConfigKey key, long absent) {
        String text = texts.get(key.path());
        return text == null ? absent : ConfigKeyValues.parseUnsigned(key.path(), text);
    }

    public boolean isOn(ConfigKey option) {
        return number(option, 0) != 0;
    }
}
