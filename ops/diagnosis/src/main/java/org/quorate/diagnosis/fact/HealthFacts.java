package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reduces facts to what a client without a login may see: quorum, members, links and the states of services. It copies what is allowed, so
 * that a new fact stays hidden until somebody adds it here.
 */
public final class HealthFacts {
    /** Stands for every text that is left out. */
    public static final String HIDDEN = "not shown without a login";

    /** The parts that remain. All others are reported as unknown, so that nobody takes their absence for health. */
    private static final Set<String> SHOWN_PARTS =
            Set.of(NodeFacts.RING, NodeFacts.CONF, NodeFacts.TREE, NodeFacts.HA_FILES, NodeFacts.PINGS);

    /** The node list, the votes, and the timeouts from which the failover time follows. */
    private static final Pattern SHOWN_KEYS =
            Pattern.compile("totem\\.(cluster_name|transport|token|consensus|silence_timeout)"
                    + "|nodelist\\.node\\.\\d+\\.(name|nodeid|quorum_votes|ring\\d_addr)"
                    + "|quorum\\.(provider|expected_votes|two_node|device\\.(model|votes|timeout))");

    private HealthFacts() {}

    public static ClusterFacts of(ClusterFacts cluster) {
        RespondingNode own = cluster.own();
        return new ClusterFacts(
                new RespondingNode(own.id(), own.name(), of(own.facts())),
                cluster.answers().stream()
                        .map(each -> new NodeQueryResult(
                                each.id(),
                                each.name(),
                                each.facts() == null ? null : of(each.facts()),
                                each.address(),
                                hide(each.failure()),
                                each.skewMs(),
                                each.unproven()))
                        .toList(),
                null);
    }

    public static NodeFacts of(NodeFacts all) {
        Map<String, UnknownReason> unknown = new TreeMap<>();
        NodeFacts.ALL_PARTS.stream()
                .filter(part -> !SHOWN_PARTS.contains(part) || all.unknown().containsKey(part))
                .forEach(part -> unknown.put(part, UnknownReason.of(HIDDEN)));
        return NodeFacts.builder(all.host(), all.takenMs())
                .nodeId(all.nodeId())
                .conf(conf(all.conf()))
                .ring(ring(all.ring()))
                .echoes(all.echoes())
                .tree(tree(all.tree()))
                .ha(all.haState()
                        .map(state -> new HaFacts(ha(state), "", List.of()))
                        .orElse(null))
                .unknown(unknown)
                .build();
    }

    private static String hide(String reason) {
        return reason.isEmpty() ? "" : "the reason is " + HIDDEN;
    }

    private static CorosyncSettings settings(CorosyncSettings all) {
        Map<String, String> shown = new TreeMap<>(all.values());
        shown.keySet().removeIf(SHOWN_KEYS.asMatchPredicate().negate());
        return new CorosyncSettings(shown);
    }

    private static @Nullable ConfigFileFacts conf(@Nullable ConfigFileFacts all) {
        return all == null
                ? null
                : new ConfigFileFacts(
                        "", 0, settings(all.settings()), hide(all.refusal()), all.resolved(), "", List.of());
    }

    private static @Nullable RingFacts ring(@Nullable RingFacts all) {
        return all == null
                ? null
                : new RingFacts(
                        settings(all.settings()),
                        all.id(),
                        all.quorate(),
                        all.members(),
                        all.votes(),
                        all.links(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        all.groups());
    }

    private static @Nullable PmxcfsFacts tree(@Nullable PmxcfsFacts all) {
        return all == null
                ? null
                : new PmxcfsFacts(
                        "/etc/pve",
                        all.state(),
                        settings(all.settings()),
                        all.online(),
                        Map.of(),
                        all.joining(),
                        all.hasJoinJournal(),
                        all.changing(),
                        -1,
                        -1,
                        null);
    }

    private static HaClusterState ha(HaClusterState all) {
        return new HaClusterState(
                all.configuredMs(),
                all.master(),
                all.masterMs(),
                all.masterIsQuorate(),
                all.disarm(),
                hide(all.noTakeover()),
                all.nodes().stream().map(HealthFacts::haNode).toList(),
                all.states(),
                all.systemdServices(),
                all.services().stream()
                        .map(each -> new HaClusterState.Service(
                                each.id(), each.node(), each.state(), each.requested(), each.running(), each.target()))
                        .toList(),
                all.problems().stream().limit(1).map(HealthFacts::hide).toList(),
                all.leases(),
                null,
                all.notUnderstood().stream()
                        .map(each -> new HaClusterState.Ignored(each.atMs(), hide(each.text())))
                        .toList());
    }

    private static HaClusterState.Node haNode(HaClusterState.Node all) {
        HaGuardFacts guard = all.guard();
        return new HaClusterState.Node(
                all.name(),
                all.state(),
                all.mode(),
                all.lrmMs(),
                all.lrmIsQuorate(),
                all.armed(),
                all.maintenance(),
                all.services(),
                all.activeServices(),
                hide(all.missingProof()),
                all.fenceDeviceFails(),
                guard == null
                        ? null
                        : new HaGuardFacts(
                                guard.leased(),
                                guard.obstacle(),
                                guard.canRunServices(),
                                guard.virtualMachine(),
                                guard.fenceDevice(),
                                guard.detached(),
                                guard.unreachable(),
                                Map.of()),
                all.awaitedForRebuild(),
                all.secondCopies());
    }
}
