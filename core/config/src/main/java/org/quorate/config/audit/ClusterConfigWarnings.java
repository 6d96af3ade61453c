package org.quorate.config.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.config.Transport;
import org.quorate.config.VotingConfig;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.QuorumConfigKeys;
import org.quorate.config.key.TotemKeys;

/** Warns about configurations with which nodes start, but which make the cluster unsafe or fragile. */
final class ClusterConfigWarnings {
    private static final String DEVICE = "a quorum device with 'pvecm qdevice setup'";

    private final AutoCorrectedConfiguration draft;
    private final ClusterConfiguration cluster;
    private final ConfigKeyValues values;

    private ClusterConfigWarnings(AutoCorrectedConfiguration draft, ClusterConfiguration cluster) {
        this.draft = draft;
        this.cluster = cluster;
        values = draft.values();
    }

    static void addTo(AutoCorrectedConfiguration draft, ClusterConfiguration cluster) {
        ClusterConfigWarnings warnings = new ClusterConfigWarnings(draft, cluster);
        warnings.crypto();
        warnings.nodeList();
        warnings.timeouts();
        warnings.quorum();
    }

    private void crypto() {
        boolean isKnet = cluster.transport() == Transport.KNET;
        String remedy = "Write " + (isKnet ? "" : "'transport: knet' and ")
                + "'secauth: on' without crypto_cipher and crypto_hash, and give all nodes the same key from 'quorate keygen'";
        boolean hasCryptoError = draft.problems().stream()
                .anyMatch(problem -> problem.isError() && problem.key().matches("totem\\.(secauth|crypto_.*)"));
        if (cluster.members().size() < 2 || hasCryptoError) {
            return;
        }
        if (values.text(TotemKeys.CRYPTO_HASH).equals("none")) {
            warn(
                    WarningCode.NO_AUTHENTICATION.with(),
                    TotemKeys.CRYPTO_HASH,
                    "Packets are neither encrypted nor authenticated: anyone on the network can read them and impersonate a node",
                    remedy);
        } else if (values.text(TotemKeys.CRYPTO_CIPHER).equals("none")) {
            warn(
                    WarningCode.NO_ENCRYPTION.with(),
                    TotemKeys.CRYPTO_CIPHER,
                    "Packets are authenticated, but not encrypted",
                    "Write 'crypto_cipher: aes256'");
        }
        if (draft.has("totem.key") && draft.has("totem.keyfile")) {
            warn(
                    WarningCode.KEY_BESIDE_KEY_FILE.with(),
                    TotemKeys.KEY,
                    "totem.key has no effect when keyfile is set",
                    "Remove one of them");
        }
    }

    private void nodeList() {
        List<String> nodes = draft.nodes();
        List<NodeListRules.Node> entries = new ArrayList<>();
        for (String node : nodes) {
            SortedMap<Integer, String> addresses = new TreeMap<>();
            IntStream.range(0, LinkParameters.MAX_LINKS)
                    .filter(link -> draft.has(node + "ring" + link + "_addr"))
                    .forEach(link -> addresses.put(link, draft.text(node + "ring" + link + "_addr")));
            if (addresses.isEmpty()) {
                draft.warning(
                        WarningCode.NODE_WITHOUT_ADDRESS.with(draft.nameOf(node)),
                        node + "ring0_addr",
                        draft.title(node) + " has no address: it will not start, although the other nodes will",
                        "Add 'ring0_addr: ADDRESS' to its section");
            }
            // The reader has already refused an id that occurs twice.
            entries.add(new NodeListRules.Node(draft.nameOf(node), 0, addresses));
        }
        new NodeListRules(
                        name -> draft.machine().resolve(name).stream().findFirst(),
                        draft.machine().subnets())
                .problems(entries)
                .forEach(problem -> draft.add(problem, nodes.get(problem.position()) + problem.key()));
    }

    private void timeouts() {
        long token = values.number(TotemKeys.TOKEN_MS);
        if (values.number(TotemKeys.CONSENSUS_MS) < token) {
            warn(
                    WarningCode.CONSENSUS_BELOW_TOKEN.with(token),
                    TotemKeys.CONSENSUS_MS,
                    "consensus is below the token timeout of " + token
                            + " ms: a new ring can exclude nodes that are still waiting for the token",
                    "Remove the line to get 1.2 * token");
        }
        if (values.number(TotemKeys.TOKEN_RETRANSMIT_MS) >= token) {
            warn(
                    WarningCode.RETRANSMIT_NOT_BELOW_TOKEN.with(token),
                    TotemKeys.TOKEN_RETRANSMIT_MS,
                    "token_retransmit is not below the token timeout of " + token
                            + " ms: every lost token causes a membership change",
                    "Remove the line");
        }
    }

    private void quorum() {
        VotingConfig votes = draft.votes();
        int nodes = votes.nodes().size();
        if (values.given(QuorumConfigKeys.PROVIDER) == null) {
            if (nodes > 1) {
                warn(
                        WarningCode.NO_QUORUM_PROVIDER.with(),
                        QuorumConfigKeys.PROVIDER,
                        "There is no quorum provider: every partition of a split cluster is quorate (split brain)",
                        "Write 'provider: corosync_votequorum' in the quorum section");
            }
            return;
        }
        long expected = values.number(QuorumConfigKeys.EXPECTED_VOTES);
        if (expected != 0 && expected != votes.totalVotes()) {
            warn(
                    WarningCode.EXPECTED_VOTES_DIFFER.with(expected, votes.totalVotes()),
                    QuorumConfigKeys.EXPECTED_VOTES,
                    "expected_votes is " + expected + ", but there are " + votes.totalVotes() + " votes",
                    "Remove the line: the expected votes follow from the node list");
        }
        if (values.isOn(QuorumConfigKeys.AUTO_TIE_BREAKER)) {
            tieBreaker(votes);
        } else if (values.isOn(QuorumConfigKeys.TWO_NODE)) {
            twoNode(nodes);
        } else if (votes.totalVotes() == 2 && nodes == 2) {
            warn(
                    WarningCode.TWO_VOTES.with(),
                    QuorumConfigKeys.PROVIDER,
                    "With two votes, the cluster loses quorum when either node fails",
                    "Add a third node, or " + DEVICE);
        } else if (votes.totalVotes() % 2 == 0 && nodes > 1) {
            warn(
                    WarningCode.EVEN_VOTES.with(votes.totalVotes()),
                    QuorumConfigKeys.PROVIDER,
                    "There are " + votes.totalVotes()
                            + " votes: if the cluster splits evenly, neither partition is quorate",
                    votes.deviceVotes() == 0
                            ? "Add a node, a quorum device or 'auto_tie_breaker: 1'"
                            : "Remove the quorum device: it is meant for an even number of nodes");
        }
        if (!values.isOn(QuorumConfigKeys.AUTO_TIE_BREAKER)
                && values.given(QuorumConfigKeys.AUTO_TIE_BREAKER_NODE) != null) {
            warn(
                    WarningCode.TIE_BREAKER_NODE_IGNORED.with(),
                    QuorumConfigKeys.AUTO_TIE_BREAKER_NODE,
                    "auto_tie_breaker_node has no effect without auto_tie_breaker",
                    "Remove the line, or add 'auto_tie_breaker: 1'");
        }
        device();
    }

    private void twoNode(int nodes) {
        if (nodes > 2) {
            warn(
                    WarningCode.TWO_NODE_WITH_MORE_NODES.with(nodes),
                    QuorumConfigKeys.TWO_NODE,
                    "two_node with " + nodes + " nodes: any single node is quorate on its own (split brain)",
                    "Remove the line");
        } else if (values.given(QuorumConfigKeys.WAIT_FOR_ALL) != null && !values.isOn(QuorumConfigKeys.WAIT_FOR_ALL)) {
            warn(
                    WarningCode.TWO_NODE_WITHOUT_WAIT_FOR_ALL.with(),
                    QuorumConfigKeys.WAIT_FOR_ALL,
                    "two_node without wait_for_all: a node that starts while disconnected becomes quorate as well, and may fence the other node",
                    "Remove the line");
        } else {
            warn(
                    WarningCode.TWO_NODE_NEEDS_FENCING.with(),
                    QuorumConfigKeys.TWO_NODE,
                    "With two_node, both nodes stay quorate when they lose contact, and a starting node waits for the other one",
                    "Set up fencing, or remove the line and add " + DEVICE);
        }
    }

    private void tieBreaker(VotingConfig votes) {
        if (values.isOn(QuorumConfigKeys.TWO_NODE)) {
            warn(
                    WarningCode.TWO_NODE_IGNORED.with(),
                    QuorumConfigKeys.TWO_NODE,
                    "two_node is disabled by auto_tie_breaker",
                    "Remove one of them");
        }
        if (votes.totalVotes() % 2 != 0) {
            String effect = values.isOn(QuorumConfigKeys.WAIT_FOR_ALL)
                    ? "two partitions can both be quorate (split brain) if the network changes twice"
                    : "the option is disabled";
            warn(
                    WarningCode.TIE_BREAKER_WITH_ODD_VOTES.with(
                            votes.totalVotes(), values.isOn(QuorumConfigKeys.WAIT_FOR_ALL)),
                    QuorumConfigKeys.AUTO_TIE_BREAKER,
                    "auto_tie_breaker with " + votes.totalVotes() + " votes: " + effect,
                    "Remove the line: an odd number of votes cannot tie");
        }
        String chosen = values.text(QuorumConfigKeys.AUTO_TIE_BREAKER_NODE);
        List<String> ids = cluster.members().stream()
                .map(member -> Integer.toUnsignedString(member.nodeId()))
                .toList();
        if (!chosen.matches("lowest|highest") && !ids.contains(chosen)) {
            warn(
                    WarningCode.TIE_BREAKER_NOT_ONE_NODE.with(chosen),
                    QuorumConfigKeys.AUTO_TIE_BREAKER_NODE,
                    ids.containsAll(List.of(chosen.split("\\s+", -1)))
                            ? "With a list of tie breakers, two partitions can both be quorate (split brain) if the network changes twice"
                            : "'" + chosen + "' is not in the node list",
                    "Write lowest, highest or the id of one node");
        }
    }

    private void device() {
        if (values.given(QuorumConfigKeys.DEVICE_MODEL) == null
                && !draft.keys("quorum.device.").isEmpty()) {
            warn(
                    WarningCode.DEVICE_WITHOUT_MODEL.with(),
                    QuorumConfigKeys.DEVICE_MODEL,
                    "The device section has no effect without a model",
                    "Add 'model: net'");
        }
    }

    private void warn(ConfigurationWarning warning, ConfigKey key, String what, String remedy) {
        draft.warning(warning, key.path(), what, remedy);
    }
}
