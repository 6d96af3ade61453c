package org.quorate.config.audit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.Member;
import org.quorate.config.Transport;
import org.quorate.config.key.Key;
import org.quorate.config.key.KeyValues;
import org.quorate.config.key.QuorumKeys;
import org.quorate.config.key.TotemKeys;

/** Configurations with which nodes start, but make a cluster that is unsafe or frail. */
final class ClusterWarnings {
    private static final String DEVICE = "a quorum device by 'pvecm qdevice setup'";

    private final Draft draft;
    private final ClusterConfiguration cluster;
    private final KeyValues values;

    private ClusterWarnings(Draft draft, ClusterConfiguration cluster) {
        this.draft = draft;
        this.cluster = cluster;
        values = draft.values();
    }

    static void addTo(Draft draft, ClusterConfiguration cluster) {
        ClusterWarnings warnings = new ClusterWarnings(draft, cluster);
        warnings.crypto();
        warnings.names();
        cluster.knet().links().forEach(link -> warnings.addresses(link.link()));
        warnings.timeouts();
        warnings.quorum();
    }

    private void crypto() {
        boolean isKnet = cluster.transport() == Transport.KNET;
        String remedy = "Write " + (isKnet ? "" : "'transport: knet' and ")
                + "'secauth: on' without crypto_cipher and crypto_hash, and give all nodes one key of 'quorate keygen'";
        boolean isMended = draft.problems().stream()
                .anyMatch(problem -> problem.isError() && problem.key().matches("totem\\.(secauth|crypto_.*)"));
        if (cluster.members().size() < 2 || isMended) {
            return;
        }
        if (values.text(TotemKeys.CRYPTO_HASH).equals("none")) {
            warn(
                    WarningCode.NO_AUTHENTICATION.with(),
                    TotemKeys.CRYPTO_HASH,
                    "Packets travel in clear text and without a key: whoever is on the network can read them, and pose as a node",
                    remedy);
        } else if (values.text(TotemKeys.CRYPTO_CIPHER).equals("none")) {
            warn(
                    WarningCode.NO_ENCRYPTION.with(),
                    TotemKeys.CRYPTO_CIPHER,
                    "Packets are authenticated, but travel in clear text",
                    "Write 'crypto_cipher: aes256'");
        }
        if (draft.has("totem.key") && draft.has("totem.keyfile")) {
            warn(
                    WarningCode.KEY_BESIDE_KEY_FILE.with(),
                    TotemKeys.KEY,
                    "totem.key has no effect beside keyfile",
                    "Remove one of them");
        }
    }

    private void names() {
        Map<String, String> seen = new HashMap<>();
        for (String node : draft.nodes()) {
            String key = node + "name";
            if (draft.keys(node + "ring").stream().noneMatch(any -> any.endsWith("_addr"))) {
                draft.warning(
                        WarningCode.NODE_WITHOUT_ADDRESS.with(draft.nameOf(node)),
                        node + "ring0_addr",
                        draft.title(node) + " has no address: the others start, but it does not",
                        "Add 'ring0_addr: ADDRESS' to its section");
            }
            String first = draft.has(key) ? seen.putIfAbsent(draft.text(key), key) : null;
            if (first != null) {
                draft.warning(
                        WarningCode.DUPLICATE_NAME.with(draft.text(key)),
                        key,
                        "The node in line " + draft.lineOf(first)
                                + " has this name, too: both machines take themselves for that one",
                        "Give each node the host name of its machine");
            }
        }
    }

    private void addresses(int link) {
        List<String> nodes = draft.nodes();
        List<Member> members = cluster.members();
        if (nodes.size() != members.size()) {
            // an entry without id and address is no member, so the two lists do not go together
            return;
        }
        Map<IpAddress, String> seen = new HashMap<>();
        boolean hasOthers = members.stream()
                .flatMap(member -> member.address(link).stream())
                .anyMatch(address -> !isLoopback(address));
        for (int i = 0; i < nodes.size(); i++) {
            String key = nodes.get(i) + "ring" + link + "_addr";
            IpAddress address = members.get(i).address(link).orElse(null);
            String first = address == null ? null : seen.putIfAbsent(address, key);
            if (address != null && first != null) {
                draft.warning(
                        WarningCode.DUPLICATE_ADDRESS.with(address),
                        key,
                        "The node in line " + draft.lineOf(first) + " has " + address
                                + ", too: only one of them can be reached",
                        "Give each node an address of its own");
            } else if (address != null && hasOthers && isLoopback(address)) {
                draft.warning(
                        WarningCode.LOOPBACK_ADDRESS.with(draft.nameOf(nodes.get(i)), address),
                        key,
                        draft.title(nodes.get(i)) + " has the loopback address " + address
                                + " here, at which no other machine finds it",
                        "Write its address in the cluster's network, or correct its name in /etc/hosts");
            }
        }
    }

    private static boolean isLoopback(IpAddress address) {
        return address.isV6() ? address.equals(IpAddress.of("::1")) : address.toBytes()[0] == 127;
    }

    private void timeouts() {
        long token = values.number(TotemKeys.TOKEN_MS);
        if (values.number(TotemKeys.CONSENSUS_MS) < token) {
            warn(
                    WarningCode.CONSENSUS_BELOW_TOKEN.with(token),
                    TotemKeys.CONSENSUS_MS,
                    "consensus is below the token timeout of " + token
                            + " ms: a ring is formed without nodes that still wait for the token",
                    "Remove the line to get 1.2 * token");
        }
        if (values.number(TotemKeys.TOKEN_RETRANSMIT_MS) >= token) {
            warn(
                    WarningCode.RETRANSMIT_NOT_BELOW_TOKEN.with(token),
                    TotemKeys.TOKEN_RETRANSMIT_MS,
                    "token_retransmit is not below the token timeout of " + token + " ms: a lost token breaks the ring",
                    "Remove the line");
        }
    }

    private void quorum() {
        Votes votes = Votes.of(draft);
        int nodes = votes.ofNodes().size();
        if (values.given(QuorumKeys.PROVIDER) == null) {
            if (nodes > 1) {
                warn(
                        WarningCode.NO_QUORUM_PROVIDER.with(),
                        QuorumKeys.PROVIDER,
                        "There is no quorum provider: every part of a split cluster is quorate",
                        "Write 'provider: corosync_votequorum' in a section quorum");
            }
            return;
        }
        long expected = values.number(QuorumKeys.EXPECTED_VOTES);
        if (expected != 0 && expected != votes.total()) {
            warn(
                    WarningCode.EXPECTED_VOTES_DIFFER.with(expected, votes.total()),
                    QuorumKeys.EXPECTED_VOTES,
                    "expected_votes is " + expected + ", but there are " + votes.total() + " votes",
                    "Remove the line: the expected votes follow from the node list");
        }
        if (values.isOn(QuorumKeys.AUTO_TIE_BREAKER)) {
            tieBreaker(votes);
        } else if (values.isOn(QuorumKeys.TWO_NODE)) {
            twoNode(nodes);
        } else if (votes.total() == 2 && nodes == 2) {
            warn(
                    WarningCode.TWO_VOTES.with(),
                    QuorumKeys.PROVIDER,
                    "With two votes the loss of either node ends the quorum",
                    "Add a third node, or " + DEVICE);
        } else if (votes.total() % 2 == 0 && nodes > 1) {
            warn(
                    WarningCode.EVEN_VOTES.with(votes.total()),
                    QuorumKeys.PROVIDER,
                    "There are " + votes.total() + " votes: after a split into halves neither is quorate",
                    votes.ofDevice() == 0
                            ? "Add a node, a quorum device or 'auto_tie_breaker: 1'"
                            : "Remove the quorum device: it is for an even number of nodes");
        }
        if (!values.isOn(QuorumKeys.AUTO_TIE_BREAKER) && values.given(QuorumKeys.AUTO_TIE_BREAKER_NODE) != null) {
            warn(
                    WarningCode.TIE_BREAKER_NODE_IGNORED.with(),
                    QuorumKeys.AUTO_TIE_BREAKER_NODE,
                    "auto_tie_breaker_node has no effect without auto_tie_breaker",
                    "Remove the line, or add 'auto_tie_breaker: 1'");
        }
        device();
    }

    private void twoNode(int nodes) {
        if (nodes > 2) {
            warn(
                    WarningCode.TWO_NODE_WITH_MORE_NODES.with(nodes),
                    QuorumKeys.TWO_NODE,
                    "two_node with " + nodes + " nodes: any single node is quorate",
                    "Remove the line");
        } else if (values.given(QuorumKeys.WAIT_FOR_ALL) != null && !values.isOn(QuorumKeys.WAIT_FOR_ALL)) {
            warn(
                    WarningCode.TWO_NODE_WITHOUT_WAIT_FOR_ALL.with(),
                    QuorumKeys.WAIT_FOR_ALL,
                    "two_node without wait_for_all: a node that starts while it is cut off is quorate beside the other, and may fence it",
                    "Remove the line");
        } else {
            warn(
                    WarningCode.TWO_NODE_NEEDS_FENCING.with(),
                    QuorumKeys.TWO_NODE,
                    "With two_node both nodes are quorate when they lose each other, and after a start one waits for the other",
                    "Have fencing, or remove the line and add " + DEVICE);
        }
    }

    private void tieBreaker(Votes votes) {
        if (values.isOn(QuorumKeys.TWO_NODE)) {
            warn(
                    WarningCode.TWO_NODE_IGNORED.with(),
                    QuorumKeys.TWO_NODE,
                    "two_node is switched off by auto_tie_breaker",
                    "Remove one of them");
        }
        if (votes.total() % 2 != 0) {
            String effect = values.isOn(QuorumKeys.WAIT_FOR_ALL)
                    ? "two parts can be quorate if the network changes twice"
                    : "it is switched off";
            warn(
                    WarningCode.TIE_BREAKER_WITH_ODD_VOTES.with(votes.total(), values.isOn(QuorumKeys.WAIT_FOR_ALL)),
                    QuorumKeys.AUTO_TIE_BREAKER,
                    "auto_tie_breaker with " + votes.total() + " votes: " + effect,
                    "Remove the line: an odd number of votes has no tie");
        }
        String chosen = values.text(QuorumKeys.AUTO_TIE_BREAKER_NODE);
        List<String> ids = cluster.members().stream()
                .map(member -> Integer.toUnsignedString(member.nodeId()))
                .toList();
        if (!chosen.matches("lowest|highest") && !ids.contains(chosen)) {
            warn(
                    WarningCode.TIE_BREAKER_NOT_ONE_NODE.with(chosen),
                    QuorumKeys.AUTO_TIE_BREAKER_NODE,
                    ids.containsAll(List.of(chosen.split("\\s+", -1)))
                            ? "With a list of tie breakers two parts can be quorate if the network changes twice"
                            : "'" + chosen + "' is not a node of the list",
                    "Write lowest, highest or one node's id");
        }
    }

    private void device() {
        if (values.given(QuorumKeys.DEVICE_MODEL) == null
                && !draft.keys("quorum.device.").isEmpty()) {
            warn(
                    WarningCode.DEVICE_WITHOUT_MODEL.with(),
                    QuorumKeys.DEVICE_MODEL,
                    "The section device has no effect without a model",
                    "Add 'model: net'");
        }
    }

    private void warn(Warning warning, Key key, String what, String remedy) {
        draft.warning(warning, key.path(), what, remedy);
    }
}
