package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixEffect.General.DISTURBS_CLUSTER;
import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_ALL_NODES;
import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_QUORUM;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.TrustFacts;

/**
 * Withholds a command that cannot work now, or that the facts are not enough to justify. It goes by the effects of the steps, so that
 * no check can forget a precondition. {@link HaCommandReview} does the same for HA.
 */
record FixPreconditions(ClusterFacts cluster) {
    /** @param isSymptom whether the finding could have a cause, which a missing fact may hide */
    Finding apply(Finding finding, boolean isSymptom) {
        if (finding.command().isEmpty() || cluster.localDirOption() != null) {
            return finding;
        }
        FixEffects effects = new FixEffects(cluster, finding.fix());
        List<NodeQueryResult> logins = cluster.answers().stream()
                .filter(node ->
                        node.id() != cluster.own().id() && effects.nodes().contains(node.id()))
                .toList();
        if (logins.stream().anyMatch(FixPreconditions::isMountSilent)) {
            return finding.withoutCommand(
                    finding.advice()
                            + " An ssh login by key would hang with /etc/pve on that node, so run 'quorate doctor' at its console for the command.");
        }
        List<Long> unexamined = effects.onlyReads() ? List.of() : unexamined(finding, effects, isSymptom);
        if (!unexamined.isEmpty()) {
            return finding.withoutCommand(TextFormatting.printable(
                    (isSymptom ? "" : finding.advice() + ' ') + MissingFacts.advice(cluster, unexamined)));
        }
        return Stream.of(
                        logins.stream().map(this::loginObstacle),
                        effects.unitCalls().stream().map(call -> unitObstacle(call, effects)),
                        Stream.of(quorumObstacle(effects)))
                .flatMap(obstacles -> obstacles.flatMap(Optional::stream))
                .findFirst()
                .map(why -> finding.withoutCommand(
                        finding.advice() + " The command is not shown, because " + TextFormatting.printable(why) + '.'))
                .orElse(finding);
    }

    /** Root's authorized_keys is stored in /etc/pve, so sshd hangs with the mount. */
    private static boolean isMountSilent(NodeQueryResult node) {
        return Optional.ofNullable(node.facts())
                .map(NodeFacts::tree)
                .filter(tree -> tree.state() == PmxcfsFacts.State.SILENT)
                .isPresent();
    }

    private List<Long> unexamined(Finding finding, FixEffects effects, boolean isSymptom) {
        boolean disrupts = effects.has(DISTURBS_CLUSTER) || effects.any(FixEffect.Stops.class::isInstance);
        boolean needsTargets = isSymptom || effects.any(FixEffect.Starts.class::isInstance);
        Stream<Long> incomplete = cluster.nodes().stream()
                .filter(node -> disrupts
                        || (needsTargets
                                && (node.id() == finding.node()
                                        || effects.nodes().contains(node.id()))))
                .filter(node -> !MissingFacts.areDaemonsExamined(cluster, node))
                .map(RespondingNode::id);
        Stream<Long> late = cluster.answers().stream()
                .filter(node -> disrupts && cluster.isRunningButLate(node))
                .map(NodeQueryResult::id);
        return Stream.concat(incomplete, late).sorted().toList();
    }

    private Stream<PingResult> pings(NodeQueryResult node) {
        return cluster.own().facts().echoes().stream().filter(ping -> ping.node() == node.id() && ping.sent() > 0);
    }

    private Optional<String> loginObstacle(NodeQueryResult node) {
        boolean isDark = node.facts() == null
                && !cluster.isIn(node.id())
                && pings(node).findAny().isPresent()
                && pings(node).allMatch(ping -> ping.answered() == 0);
        boolean isRefused =
                hasSshFault(node.facts(), TrustFacts.SshFault.NOT_LISTENING, TrustFacts.SshFault.ROOT_REFUSED)
                        || hasSshFault(cluster.own().facts(), TrustFacts.SshFault.CLIENT_CONFIGURATION);
        return isDark || isRefused
                ? Optional.of(
                        "ssh cannot reach " + cluster.title(node.id()) + " from here; run the doctor at its console")
                : Optional.empty();
    }

    private static boolean hasSshFault(@Nullable NodeFacts facts, TrustFacts.SshFault... faults) {
        return Optional.ofNullable(facts)
                .map(NodeFacts::tree)
                .map(PmxcfsFacts::trust)
                .filter(trust -> Stream.of(faults).anyMatch(trust.sshCodes()::contains))
                .isPresent();
    }

    private Optional<String> unitObstacle(FixEffects.UnitCall call, FixEffects effects) {
        RespondingNode node = cluster.node(call.node()).orElse(null);
        String unit = call.unit();
        if (node == null) {
            return Optional.empty();
        }
        if (!node.facts().mayHaveUnit(unit)) {
            return Optional.of(node + " has no " + unit + ".service");
        }
        boolean staysMasked =
                node.facts().unit(unit).filter(SystemdUnitFacts::masked).isPresent()
                        && !effects.unitCalls().contains(new FixEffects.UnitCall(node.id(), Systemctl.UNMASK, unit));
        return call.verb().starts() && staysMasked
                ? Optional.of(unit + ".service is masked on " + node + "; unmask it first")
                : Optional.empty();
    }

    private Optional<String> quorumObstacle(FixEffects effects) {
        if (effects.nodesWith(NEEDS_QUORUM).stream()
                .anyMatch(id -> cluster.node(id)
                        .filter(node -> node.facts().isTreeWritable())
                        .isEmpty())) {
            return Optional.of("it needs quorum and a writable /etc/pve");
        }
        return effects.has(NEEDS_ALL_NODES) && !cluster.answers().stream().allMatch(node -> cluster.isIn(node.id()))
                ? Optional.of("it needs all nodes")
                : Optional.empty();
    }
}
