package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
 * Withholds a command that cannot work now, or that the facts are not enough to justify. It reads the shell command
 * itself, so that no check can forget a precondition. {@link HaCommandReview} does the same for HA.
 */
record FixPreconditions(ClusterFacts cluster) {
    private static final Pattern ACTS_ON_UNIT = Pattern.compile(
            "systemctl (start|restart|stop|thaw|set-property) (corosync|pve-cluster|quorate-api|quorate-ha|watchdog-mux)(?![\\w-])");
    private static final Pattern STARTS = Pattern.compile("systemctl (start|enable --now) |corosync -c |\\bpmxcfs'?$");

    /** Matches what can disturb the other nodes too. */
    private static final Pattern DISRUPTS = Pattern.compile(
            "systemctl (restart|stop|disable --now) |restart-daemons|cfgtool -[RH]|quorumtool -e|corosync\\.conf|authkey|/etc/hosts|pvecm (leave|delnode|qdevice)|rm -r ");

    private static final Pattern NEEDS_QUORUM = Pattern.compile(
            ">/etc/pve/|rm -r '?/etc/pve/|pvecm (updatecerts|delnode|qdevice|rotate|invite)|ha-manager (set|cleanup|crm-command)");

    /** @param isSymptom whether the finding could have a cause, which a missing fact may hide */
    Finding apply(Finding finding, boolean isSymptom) {
        if (finding.command().isEmpty() || cluster.localDirOption() != null) {
            return finding;
        }
        List<NodeQueryResult> logins = cluster.answers().stream()
                .filter(node -> logsIn(finding.command(), node))
                .toList();
        boolean changes = !finding.risk().equals(CommandRisk.ONLY_READS.text());
        List<RespondingNode> targets = cluster.node(finding.node())
                .map(List::of)
                .orElseGet(() -> logins.isEmpty()
                        ? List.of(cluster.own())
                        : logins.stream()
                                .flatMap(node -> cluster.node(node.id()).stream())
                                .toList());
        List<Long> unexamined = changes ? unexamined(finding.command(), targets, isSymptom) : List.of();
        if (!unexamined.isEmpty()) {
            return finding.withoutCommand(TextFormatting.printable(
                    (isSymptom ? "" : finding.advice() + ' ') + MissingFacts.advice(cluster, unexamined)));
        }
        return Stream.concat(
                        logins.stream().map(this::loginObstacle),
                        changes
                                ? Stream.concat(
                                        targets.stream().map(node -> unitObstacle(finding.command(), node)),
                                        Stream.of(quorumObstacle(finding.command(), logins)))
                                : Stream.empty())
                .flatMap(Optional::stream)
                .findFirst()
                .map(why -> finding.withoutCommand(
                        finding.advice() + " The command is not shown, because " + TextFormatting.printable(why) + '.'))
                .orElse(finding);
    }

    private boolean logsIn(String command, NodeQueryResult node) {
        return node.id() != cluster.own().id()
                && Pattern.compile("root@\\[?" + Pattern.quote(node.address()) + "([\\]' ]|:/)")
                        .matcher(command)
                        .find();
    }

    private List<Long> unexamined(String command, List<RespondingNode> targets, boolean isSymptom) {
        boolean disrupts = DISRUPTS.matcher(command).find();
        List<RespondingNode> needed = disrupts
                ? cluster.nodes()
                : isSymptom || STARTS.matcher(command).find() ? targets : List.of();
        Stream<Long> late = cluster.answers().stream()
                .filter(node -> disrupts
                        && node.facts() == null
                        && node.failure().contains(NodeFacts.LATE)
                        && (cluster.isIn(node.id()) || pings(node).anyMatch(ping -> ping.answered() > 0)))
                .map(NodeQueryResult::id);
        return Stream.concat(
                        needed.stream()
                                .filter(node -> !MissingFacts.areDaemonsExamined(cluster, node))
                                .map(RespondingNode::id),
                        late)
                .sorted()
                .toList();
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

    private static Optional<String> unitObstacle(String command, RespondingNode node) {
        Matcher step = ACTS_ON_UNIT.matcher(command);
        while (step.find()) {
            String unit = step.group(2);
            if (!node.facts().mayHaveUnit(unit)) {
                return Optional.of(node + " has no " + unit + ".service");
            }
            if (step.group(1).endsWith("start")
                    && node.facts().unit(unit).filter(SystemdUnitFacts::masked).isPresent()
                    && !command.contains("unmask " + unit)) {
                return Optional.of(unit + ".service is masked on " + node + "; unmask it first");
            }
        }
        return Optional.empty();
    }

    private Optional<String> quorumObstacle(String command, List<NodeQueryResult> logins) {
        // A command of several steps runs the one that needs quorum on a node that its check has chosen for that.
        Stream<RespondingNode> places = Stream.concat(
                logins.stream().flatMap(node -> cluster.node(node.id()).stream()),
                logins.isEmpty() || command.contains(" && ") ? Stream.of(cluster.own()) : Stream.empty());
        if (NEEDS_QUORUM.matcher(command).find()
                && places.noneMatch(node -> node.facts().isTreeWritable())) {
            return Optional.of("it needs quorum and a writable /etc/pve");
        }
        return command.contains("pvecm rotate") && !cluster.answers().stream().allMatch(node -> cluster.isIn(node.id()))
                ? Optional.of("it needs all nodes")
                : Optional.empty();
    }
}
