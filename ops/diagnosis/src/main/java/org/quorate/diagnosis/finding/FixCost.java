package org.quorate.diagnosis.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/** Writes the line "can lose:". What a fix interrupts follows from the daemons that it stops, so that no check can leave it out. */
record FixCost(ClusterFacts cluster, FixEffects effects) {
    private static final String VOTE =
            "the node's vote for a few seconds, and quorum if the cluster needs that vote; HA or dlm may then fence the node";
    private static final String FILES =
            "access to /etc/pve on that node for a few seconds, and the writes that are under way there";

    String text() {
        if (effects.onlyReads()) {
            return "nothing; the command only reads";
        }
        List<String> losses = new ArrayList<>(effects.phrases(true));
        for (long node : effects.nodes()) {
            for (FixEffect effect : effects.on(node)) {
                if (effect instanceof FixEffect.Stops(String unit)) {
                    interruptions(node, unit).forEach(losses::add);
                }
            }
            if (mayBeReset(node)) {
                losses.add(
                        "the whole node, if its HA watchdog resets it because /etc/pve is not writable again within 50 s");
            }
        }
        return (losses.isEmpty()
                        ? Stream.concat(Stream.of("nothing"), effects.phrases(false).stream())
                        : losses.stream())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private Stream<String> interruptions(long id, String unit) {
        RespondingNode node = cluster.node(id).orElse(null);
        if (node == null) {
            return Stream.of(unit.equals(SystemdUnitFacts.FILES) ? FILES : unit + " on " + cluster.title(id));
        }
        NodeFacts facts = node.facts();
        return switch (unit) {
            case SystemdUnitFacts.ENGINE -> Stream.concat(vote(node).stream(), pacemaker(node).stream());
            case SystemdUnitFacts.FILES -> Stream.of(FILES).filter(_ -> mayServeFiles(facts));
            case SystemdUnitFacts.DEVICE ->
                Stream.of("the QDevice's vote on that node for up to 30 s, and quorum if the node depends on that vote")
                        .filter(_ -> facts.castsQdeviceVote()
                                || (facts.device() != null && facts.device().daemon() == QdeviceFacts.Daemon.ANSWERS));
            case QnetdFacts.UNIT ->
                Stream.of("the votes of its clusters for up to 30 s")
                        .filter(_ ->
                                facts.qnetd() == null || facts.qnetd().daemon() != QdeviceFacts.Daemon.NOT_RUNNING);
            default ->
                Stream.of(unit + " on " + node.name() + " while it restarts").filter(_ -> isRunning(node, unit));
        };
    }

    private Optional<String> vote(RespondingNode node) {
        RingFacts ring = node.facts().ring();
        if (ring == null) {
            // A corosync that does not answer the doctor may still vote, unless the others have evicted it.
            boolean mayVote = node.facts().program(ProcessFacts.ENGINE).isPresent()
                    && (cluster.mainRing().isEmpty() || cluster.isIn(node.id()));
            return Optional.of(VOTE).filter(_ -> mayVote);
        }
        if (!ring.quorate()) {
            return Optional.empty();
        }
        if (!effects.restarts(node.id(), SystemdUnitFacts.ENGINE)) {
            return Optional.of("quorum on that node, so its /etc/pve becomes read-only, and HA there fences it");
        }
        return Optional.of(
                ring.needsVoteOf(node.facts().nodeId())
                        ? "quorum on all nodes until corosync is back, because the cluster needs the vote of "
                                + node.name() + "; HA may then fence nodes"
                        : VOTE);
    }

    /**
     * systemd stops Pacemaker and sbd with corosync. That matters without quorum too: a node with a wrong authkey is alone, but with
     * no-quorum-policy=ignore or freeze it still runs resources.
     */
    private static Optional<String> pacemaker(RespondingNode node) {
        List<String> running = Stream.of("pacemaker", "sbd")
                .filter(unit -> isRunning(node, unit))
                .toList();
        return running.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        TextFormatting.all(running) + " on " + node.name()
                                + ", which systemd stops with corosync, and the resources that run there; the node may be fenced");
    }

    private static boolean isRunning(RespondingNode node, String unit) {
        return node.facts()
                .unit(unit)
                .filter(each -> !List.of("inactive", "failed").contains(each.state()))
                .isPresent();
    }

    private static boolean mayServeFiles(NodeFacts facts) {
        PmxcfsFacts tree = facts.tree();
        return tree == null
                ? facts.unknown().containsKey(NodeFacts.TREE)
                : tree.isAnswering() || tree.state() == PmxcfsFacts.State.SILENT;
    }

    private boolean mayBeReset(long node) {
        return (effects.stops(node, SystemdUnitFacts.ENGINE) || effects.stops(node, SystemdUnitFacts.FILES))
                && HaOverview.of(cluster).stream()
                        .anyMatch(ha -> ha.state().nodes().stream()
                                .anyMatch(each ->
                                        ha.id(each.name()) == node && ha.state().mayResetWithoutQuorum(each.name())));
    }
}
