package org.quorate.simulation.ha;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.config.TotemParameters;
import org.quorate.config.VotingConfig;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.key.QuorumConfigKeys;
import org.quorate.config.key.TotemKeys;
import org.quorate.ha.HaException;
import org.quorate.ha.lease.FailoverTime;
import org.quorate.ha.lease.Roster;

/**
 * One version of corosync.conf, and what the managers read from it.
 *
 * @param version its {@code config_version}
 * @param allowsLeases false if its options rule leases out
 */
record CorosyncConf(String text, long version, Roster roster, boolean allowsLeases, boolean isTwoNode) {
    static final String PATH = "corosync.conf";

    /** Reads a text. No action changes the ring's timeouts, so they are taken from a node. */
    static CorosyncConf parse(String text, TotemParameters totem) {
        VotingConfig config = VotingConfig.of(document(text));
        List<Roster.Member> members = config.nodes().stream()
                .map(node ->
                        new Roster.Member(node.id(), node.name().orElse("node" + node.id()), node.votes(), List.of()))
                .toList();
        long stallMillis = Math.max(
                config.deviceVotes() == 0
                        ? 0
                        : FailoverTime.deviceMillisOf(config.number(QuorumConfigKeys.DEVICE_TIMEOUT_MS, 0)),
                (long) totem.get(TOKEN_MS) + totem.get(CONSENSUS_MS));
        return new CorosyncConf(
                text,
                config.text(TotemKeys.CONFIG_VERSION).map(Long::parseLong).orElse(0L),
                new Roster(members, config.deviceVotes(), stallMillis),
                members.size() <= Roster.MAX_MEMBERS && !config.relaxesMajority(),
                config.isOn(QuorumConfigKeys.TWO_NODE));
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
                .filter(each -> VotingConfig.Node.of(each).id() == nodeId)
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
        VotingConfig.Node added =
                VotingConfig.Node.of(node(document(source.text).root(), nodeId));
        return next(root -> new TreeMap<>(added.texts())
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
