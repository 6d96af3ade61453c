package org.quorate.diagnosis.check.join;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixEffect;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a machine that the cluster has removed, but that still takes itself for a member. */
public final class RemovedNodeCheck extends HealthCheck {

    public RemovedNodeCheck() {
        super("QR-JOIN-004", DoctorCheckStage.IDENTITY, "A node was removed from the cluster", """
                The nodes with quorum run with a newer node list that lacks this node, or the node has recorded its removal. Its
                corosync cannot rejoin, and its /etc/pve stays read-only. Do not lower its expected votes: it still has the
                configurations of all guests, and could start them a second time. 'pvecm leave' makes it a standalone machine, which
                can be added again.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (NodeQueryResult answer : exam.cluster().answers()) {
            RespondingNode node = exam.cluster().node(answer.id()).orElse(null);
            Optional<RespondingNode> observer = exam.nodes().stream()
                    // A minority that has lowered its votes can delete the others from its own list.
                    .filter(other ->
                            exam.cluster().isIn(other.id()) && !other.facts().hasForeignConf())
                    .filter(other -> (node == null
                                    || !isWithOthers(node)
                                    || !node.facts().isQuorate())
                            && hasRemoved(other, answer))
                    .findFirst();
            String recorded = node == null || isWithOthers(node)
                    ? ""
                    : Optional.ofNullable(node.facts().identity())
                            .map(IdentityFacts::removal)
                            .orElse("");
            if ((observer.isEmpty() && recorded.isEmpty()) || (node != null && isJoining(node))) {
                continue;
            }
            boolean isUnaware = node != null && node.facts().conf() != null;
            FindingBuilder finding = exam.report(
                            isUnaware ? Severity.FAILURE : Severity.NOTE,
                            answer.id(),
                            exam.cluster().title(answer.id()) + " was removed from the cluster"
                                    + (isUnaware ? ", but still has its configuration" : ""))
                    .because(observer.map(other -> other.name() + " has quorum with version "
                                    + other.facts().settings().version() + " of corosync.conf, which does not list "
                                    + answer.name())
                            .orElse(recorded));
            Stream.of(
                            AffectedComponent.node(answer.id()),
                            AffectedComponent.conf(answer.id()),
                            AffectedComponent.files(answer.id()),
                            AffectedComponent.port(answer.id()),
                            AffectedComponent.unit(answer.id(), SystemdUnitFacts.ENGINE),
                            AffectedComponent.unit(answer.id(), SystemdUnitFacts.DEVICE))
                    .forEach(finding::explains);
            if (node != null && isUnaware) {
                advise(exam, node, finding);
            } else {
                finding.suggestFix("Nothing needs to be done on that machine.");
            }
        }
    }

    /** A node that the list has under another name or id, but at an address of this machine, was changed and not removed. */
    private static boolean hasRemoved(RespondingNode other, NodeQueryResult answer) {
        CorosyncSettings running = other.facts().settings();
        if (other.id() == answer.id()
                || !other.facts().isQuorate()
                || running.nodes().isEmpty()
                || lists(running, answer.name())
                || lists(other.facts().written(), answer.name())) {
            return false;
        }
        NodeFacts facts = answer.facts();
        if (facts != null && Stream.of(NodeFacts.CONF, NodeFacts.INTERFACES).anyMatch(facts.unknown()::containsKey)) {
            return false;
        }
        if (facts == null || facts.conf() == null) {
            return running.node(answer.id()).isEmpty() && answer.id() != 0;
        }
        CorosyncSettings written = facts.written();
        boolean hasListedAddress = running.nodes().stream()
                .flatMap(node -> node.addresses().values().stream())
                .anyMatch(address -> facts.adapters().stream()
                        .anyMatch(adapter -> adapter.addresses().containsKey(address)));
        return !hasListedAddress
                && running.text("totem.cluster_name").equals(written.text("totem.cluster_name"))
                && (running.version() > written.version() || !lists(written, answer.name()));
    }

    private static boolean lists(CorosyncSettings settings, String name) {
        return settings.nodes().stream().anyMatch(node -> node.name().equals(name));
    }

    private static boolean isWithOthers(RespondingNode node) {
        RingFacts ring = node.facts().ring();
        return ring != null && ring.members().size() > 1;
    }

    private static boolean isJoining(RespondingNode node) {
        PmxcfsFacts tree = node.facts().tree();
        return tree != null && tree.hasJoinJournal();
    }

    private static void advise(DoctorCheckContext exam, RespondingNode node, FindingBuilder finding) {
        PmxcfsFacts tree = node.facts().tree();
        if (exam.cluster().localDirOption() != null) {
            finding.suggestFix(
                    "Stop that node.",
                    Systemctl.STOP.of(SystemdUnitFacts.ENGINE).on(node.id()));
        } else if (tree == null) {
            finding.suggestFix(
                    "Keep corosync off on that machine, or add the node to the node list of all members again.",
                    Systemctl.DISABLE_NOW.of(SystemdUnitFacts.ENGINE).on(node.id()));
        } else {
            finding.suggestFix(
                    "Make it a standalone machine. 'pvecm add' there can then join it again.",
                    FixSteps.RESTART_PMXCFS
                            .onlyIf(!tree.isAnswering())
                            .then(FixTool.QUORATE.change(
                                    "quorate pvecm leave --yes",
                                    new FixEffect.Stops(SystemdUnitFacts.ENGINE),
                                    new FixEffect.Stops(SystemdUnitFacts.FILES)))
                            .on(node.id())
                            .losing(
                                    "that machine's copy of the cluster's keys, HA settings and other nodes' files; its own guests stay,"
                                            + " and must not use storage that the cluster uses"));
        }
    }
}
