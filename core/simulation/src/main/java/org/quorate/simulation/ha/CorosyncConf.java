package org.quorate.simulation.ha;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.config.TotemParameters;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.ha.HaException;
import org.quorate.ha.lease.Roster;

/**
 * One version of corosync.conf, and what the managers read from it.
 *
 * @param version its {@code config_version}
 * @param allowsLeases false if its options rule leases out
 */
record CorosyncConf(String text, long version, Roster roster, boolean allowsLeases, boolean isTwoNode) {
    static final String PATH = "corosync.conf";

    private static final long DEFAULT_DEVICE_TIMEOUT_MILLIS = 10_000;

    /** Reads a text. No action changes the ring's timeouts, so they are taken from a node. */
    static CorosyncConf parse(String text, TotemParameters totem) {
        ConfDocument.Section root = document(text).root();
        Map<String, String> keys = keysOf(root);
        List<Roster.Member> members = nodes(root).stream()
                .map(CorosyncConf::keysOf)
                .map(CorosyncConf::member)
                .toList();
        long deviceVotes =
                keys.containsKey("quorum.device.model") ? number(keys, "quorum.device.votes", members.size() - 1) : 0;
        long stallMillis = Math.max(
                deviceVotes == 0 ? 0 : number(keys, "quorum.device.timeout", DEFAULT_DEVICE_TIMEOUT_MILLIS) * 6 / 5,
                (long) totem.get(TOKEN_MS) + totem.get(CONSENSUS_MS));
        boolean allowsLeases = members.size() <= Roster.MAX_MEMBERS
                && Stream.of("last_man_standing", "allow_downscale", "auto_tie_breaker")
                        .allMatch(option -> number(keys, "quorum." + option, 0) == 0);
        return new CorosyncConf(
                text,
                number(keys, "totem.config_version", 0),
                new Roster(members, deviceVotes, stallMillis),
                allowsLeases,
                number(keys, "quorum.two_node", 0) != 0);
    }

    private static Roster.Member member(Map<String, String> keys) {
        int id = (int) number(keys, "nodeid", 0);
        return new Roster.Member(
                id, keys.getOrDefault("name", "node" + id), number(keys, "quorum_votes", 1), List.of());
    }

    private static long number(Map<String, String> keys, String key, long absent) {
        String value = keys.get(key);
        return value == null ? absent : Long.parseLong(value);
    }

    private static Map<String, String> keysOf(ConfDocument.Section section) {
        Map<String, String> keys = new HashMap<>();
        for (ConfDocument.Item item : section.items()) {
            if (item instanceof ConfDocument.Entry entry) {
                keys.put(entry.key(), entry.value());
            } else if (item instanceof ConfDocument.Section inner) {
                keysOf(inner).forEach((key, value) -> keys.put(inner.name() + "." + key, value));
            }
        }
        return keys;
    }

    private static ConfDocument document(String text) {
        try {
            return ConfDocument.parse(PATH, text.getBytes(UTF_8));
        } catch (ConfSyntaxException invalid) {
            throw new IllegalArgumentException(invalid.text(), invalid);
        }
    }

    private static List<ConfDocument.Section> nodes(ConfDocument.Section root) {
        return root.sections("nodelist").stream()
                .flatMap(list -> list.sections("node").stream())
                .toList();
    }

    private static ConfDocument.Section node(ConfDocument.Section root, int nodeId) {
        return nodes(root).stream()
                .filter(each -> (int) number(keysOf(each), "nodeid", 0) == nodeId)
                .findFirst()
                .orElseThrow(() -> new HaException("corosync.conf does not list node " + nodeId));
    }

    List<Integer> nodeIds() {
        return roster.members().stream().map(Roster.Member::id).toList();
    }

    boolean lists(int nodeId) {
        return roster.has(nodeId);
    }

    boolean hasDevice() {
        return roster.deviceVotes() > 0;
    }

    /** Returns the votes of the nodes and of the QDevice. */
    long votes() {
        return roster.total();
    }

    // ---- the text of the next version

    /** Adds a node as another file describes it. */
    String with(int nodeId, CorosyncConf source) {
        return next(root -> new TreeMap<>(keysOf(node(document(source.text).root(), nodeId)))
                .forEach(root.sections("nodelist").getFirst().addSection("node")::set));
    }

    String without(int nodeId) {
        return next(root -> {
            ConfDocument.Section removed = node(root, nodeId);
            root.sections("nodelist").forEach(list -> list.remove(removed));
        });
    }

    String withName(int nodeId, String name) {
        return next(root -> node(root, nodeId).set("name", name));
    }

    String withoutDevice() {
        return next(root -> root.sections("quorum")
                .forEach(quorum -> quorum.sections("device").forEach(quorum::remove)));
    }

    private String next(Consumer<ConfDocument.Section> edit) {
        ConfDocument document = document(text);
        edit.accept(document.root());
        document.root().sections("totem").getLast().set("config_version", String.valueOf(version + 1));
        return new String(document.toBytes(), UTF_8);
    }
}
