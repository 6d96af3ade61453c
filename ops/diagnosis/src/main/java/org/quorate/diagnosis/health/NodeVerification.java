package org.quorate.diagnosis.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;

/**
 * Verifies the functions of one node: its membership, links, votes, configuration, mount, port and units. It looks only at results and
 * knows no causes, so it also notices a fault that no check was written for.
 */
public final class NodeVerification {
    /** The probes without whose results the functions cannot be verified. */
    private static final List<String> NEEDED_PROBES = List.of(
            NodeFacts.RING,
            NodeFacts.CONF,
            NodeFacts.TREE,
            NodeFacts.UNITS,
            NodeFacts.DEVICE,
            NodeFacts.SERVICES,
            NodeFacts.HA_FILES,
            NodeFacts.HA_UNITS,
            NodeFacts.HA_SERVICES,
            NodeFacts.HA_STORAGE,
            NodeFacts.PREFLIGHT);

    private final ClusterFacts cluster;
    private final RespondingNode node;
    private final NodeFacts facts;
    private final long id;
    private final List<Malfunction> malfunctions = new ArrayList<>();

    private NodeVerification(ClusterFacts cluster, RespondingNode node) {
        this.cluster = cluster;
        this.node = node;
        this.facts = node.facts();
        this.id = node.id();
    }

    /** Returns whether an answer has all that is needed to verify its node. */
    public static boolean isPossible(NodeQueryResult answer) {
        NodeFacts facts = answer.facts();
        return facts != null
                && !answer.unproven()
                && !MissingFacts.hasLateProbe(facts)
                && !ServiceFacts.of(facts).hasPendingHandshake()
                && NEEDED_PROBES.stream().noneMatch(facts.unknown()::containsKey);
    }

    /** Returns the functions of the node that fail, the most basic one first. */
    public static List<Malfunction> malfunctions(ClusterFacts cluster, RespondingNode node) {
        NodeVerification verification = new NodeVerification(cluster, node);
        RingFacts ring = node.facts().ring();
        verification.verifyMembership();
        if (ring != null) {
            verification.verifyLinks(ring);
            verification.verifyVotes(ring);
            verification.verifyConfiguration(ring);
        }
        verification.verifyMount();
        verification.verifyPort();
        verification.verifyUnits();
        return List.copyOf(verification.malfunctions);
    }

    /** Returns what the other nodes can see to fail on a member that has not answered. */
    public static List<Malfunction> malfunctionsFromOutside(ClusterFacts cluster, long id) {
        boolean isLeftOut = cluster.isIn(id)
                && cluster.replicatesFiles()
                && cluster.mainRing()
                        .map(ring -> ring.groups().get(RingFacts.TREE_GROUP))
                        .filter(group -> !group.contains(id))
                        .isPresent();
        return isLeftOut
                ? List.of(new Malfunction(
                        Severity.FAILURE,
                        "/etc/pve on " + cluster.title(id) + " is not replicated",
                        "the node is a member, but no pmxcfs of it is in the process group " + RingFacts.TREE_GROUP
                                + "; it has exited, or was evicted because the node's disk hangs or its memory is short",
                        SystemdUnitFacts.FILES,
                        List.of(Part.CONSISTENCY.of(id))))
                : List.of();
    }

    private void verifyMembership() {
        RingFacts ring = facts.ring();
        if (UnknownReason.REFUSES_CLIENTS.equals(facts.unknown().get(NodeFacts.RING))) {
            fails(
                    Severity.FAILURE,
                    "corosync on " + node + " is running, but no client can connect to it",
                    "clients need its sockets in their network namespace, and its buffers in their /dev/shm",
                    SystemdUnitFacts.ENGINE,
                    Part.MEMBERSHIP.of(id));
            return;
        }
        if (ring != null
                && !ring.quorate()
                && cluster.isIn(id)
                && cluster.mainRing().filter(RingFacts::quorate).isPresent()) {
            fails(
                    Severity.FAILURE,
                    node + " has no quorum, although the other members have",
                    "it is in their ring, but counts other votes",
                    SystemdUnitFacts.ENGINE,
                    Part.MEMBERSHIP.of(id),
                    Part.CONF_IN_FORCE.of(id),
                    AffectedComponent.device(id));
        }
        boolean isClustered = facts.conf() != null || cluster.answers().size() > 1;
        if (ring == null ? !isClustered || facts.unknown().containsKey(NodeFacts.RING) : cluster.isIn(id)) {
            return;
        }
        fails(
                Severity.FAILURE,
                node + " is not a member of the cluster",
                ring == null
                        ? "corosync does not answer there"
                        : "its ring " + ring.id() + " has " + titles(ring.members()),
                SystemdUnitFacts.ENGINE,
                Part.MEMBERSHIP.of(id));
    }

    private void verifyLinks(RingFacts ring) {
        if (!ring.settings().text("totem.transport").equals("knet")) {
            return;
        }
        for (CorosyncSettings.ConfiguredNode other : ring.settings().nodes()) {
            for (int link : other.addresses().keySet()) {
                if (other.id() != facts.nodeId()
                        && facts.link(other.id(), link)
                                .filter(LinkFacts::connected)
                                .isEmpty()
                        && !cluster.isOff(other.id())) {
                    fails(
                            Severity.WARNING,
                            "link " + link + " from " + node + " to " + cluster.title(other.id()) + " does not work",
                            facts.link(other.id(), link).isPresent()
                                    ? "corosync reports it as disconnected"
                                    : "it is in the node list, but corosync has not set it up",
                            SystemdUnitFacts.ENGINE,
                            Part.CONNECTION.between(id, other.id(), link));
                }
            }
        }
    }

    private void verifyVotes(RingFacts ring) {
        RingFacts.Votes votes = ring.votes();
        if (votes == null) {
            if (cluster.replicatesFiles() && ring.settings().nodes().size() > 1) {
                fails(
                        Severity.FAILURE,
                        "corosync on " + node + " does not count votes",
                        "its configuration has no quorum.provider, so nothing prevents a split brain",
                        SystemdUnitFacts.ENGINE,
                        Part.CONF_IN_FORCE.of(id));
            }
            return;
        }
        long cast = votes.ofMembers().getOrDefault(facts.nodeId(), -1L);
        ring.settings()
                .node(facts.nodeId())
                .filter(listed -> cast >= 0 && cast != listed.votes())
                .ifPresent(listed -> fails(
                        Severity.WARNING,
                        node + " casts " + TextFormatting.count(cast, "vote") + ", but the node list gives it "
                                + listed.votes(),
                        "its votes were changed at run time, as 'corosync-quorumtool -v' does, or by quorum.votes",
                        SystemdUnitFacts.ENGINE,
                        Part.CONF_IN_FORCE.of(id)));
        // qnetd rightly withholds its vote from the smaller partition.
        if (ring.settings().hasDevice() && !votes.flags().contains("device_cast_vote") && cluster.isIn(id)) {
            fails(
                    ring.quorate() ? Severity.WARNING : Severity.FAILURE,
                    "the QDevice casts no vote for " + node,
                    votes.flags().contains("device_alive")
                            ? "it is running, but withholds its vote"
                            : "it does not report to corosync",
                    SystemdUnitFacts.DEVICE,
                    AffectedComponent.device(id),
                    Part.CONF_IN_FORCE.of(id));
        }
    }

    private void verifyConfiguration(RingFacts ring) {
        PmxcfsFacts tree = facts.tree();
        boolean isReplicated = tree != null && tree.isAnswering() && cluster.replicatesFiles();
        CorosyncSettings wanted = tree != null && isReplicated ? tree.settings() : facts.written();
        String file = isReplicated ? "/etc/pve/corosync.conf" : "corosync.conf";
        // A file without a node list is valid for multicast, and a local cluster has a file for each node.
        if (ring.settings().nodes().isEmpty()
                || cluster.localDirOption() != null
                || (!isReplicated && facts.conf() == null)) {
            return;
        }
        List<String> keys = wanted.differences(ring.settings());
        if (!keys.isEmpty()) {
            fails(
                    Severity.WARNING,
                    "the configuration in force on " + node + " is not the one in " + file,
                    wanted.nodes().isEmpty()
                            ? file + " is missing there, or cannot be parsed"
                            : "the file has " + wanted.quote(keys, ring.settings()) + ", but corosync uses "
                                    + ring.settings().quote(keys, wanted),
                    SystemdUnitFacts.ENGINE,
                    Part.CONF_IN_FORCE.of(id),
                    Part.CONSISTENCY.of(id));
        }
    }

    private void verifyMount() {
        PmxcfsFacts tree = facts.tree();
        RingFacts ring = facts.ring();
        if (tree == null) {
            if (cluster.replicatesFiles()
                    && cluster.localDirOption() == null
                    && !facts.unknown().containsKey(NodeFacts.TREE)) {
                mountFails("is not mounted", "the other nodes replicate it, but this one has no database");
            }
        } else if (!tree.isAnswering() && !cluster.doesWithoutPmxcfs(node)) {
            mountFails(
                    "does not work",
                    tree.state() == PmxcfsFacts.State.SILENT ? "it does not respond" : "no pmxcfs serves it");
        } else if (ring != null && ring.quorate() && cluster.replicatesFiles()) {
            verifyReplication(tree, ring);
        } else if (!facts.isTreeWritable()
                && facts.conf() == null
                && ring == null
                && !MissingFacts.lacks(node, NodeFacts.CONF, NodeFacts.RING)) {
            mountFails("is read-only", "the machine has no corosync.conf, but pmxcfs waits for quorum");
        }
    }

    private void verifyReplication(PmxcfsFacts tree, RingFacts ring) {
        List<Long> group = ring.groups().getOrDefault(RingFacts.TREE_GROUP, List.of());
        List<String> unseen = tree.online().entrySet().stream()
                .filter(entry -> !entry.getValue())
                .map(Map.Entry::getKey)
                .filter(name -> ring.settings().nodes().stream()
                        .anyMatch(listed -> listed.name().equals(name) && group.contains(listed.id())))
                .toList();
        if (!group.contains(facts.nodeId())) {
            mountFails("is not replicated", "its pmxcfs is not in the process group " + RingFacts.TREE_GROUP);
        } else if (!facts.isTreeWritable()) {
            mountFails("is read-only", "corosync has quorum there, but pmxcfs has none");
        } else if (!unseen.isEmpty()) {
            mountFails(
                    "is not replicated to all members",
                    "its pmxcfs lists " + TextFormatting.all(unseen) + " as offline");
        }
    }

    private void mountFails(String how, String evidence) {
        fails(
                Severity.FAILURE,
                "/etc/pve on " + node + ' ' + how,
                evidence,
                SystemdUnitFacts.FILES,
                Part.CONSISTENCY.of(id));
    }

    /** A node that had to be asked over ssh has a port that does not work from here, whatever it sees itself. */
    private void verifyPort() {
        String failure = cluster.answer(id).map(NodeQueryResult::failure).orElse("");
        boolean isSwitchedOff =
                facts.services() != null && ServiceFacts.of(facts).port() == null;
        if (!failure.isEmpty()
                && !MissingFacts.lacks(node, NodeFacts.SERVICES)
                && !isSwitchedOff
                && facts.unit(SystemdUnitFacts.API).isPresent()) {
            boolean hasAnswered = failure.startsWith(NodeQueryResult.NOT_PROVEN);
            String suspects = hasAnswered
                    ? "that it has the cluster's keys, and that no other program has the port"
                    : "the firewall, 'listen' in /etc/quorate/api.conf and LISTEN_IP in /etc/default/pveproxy";
            fails(
                    Severity.WARNING,
                    "the HTTPS port of " + node + (hasAnswered ? " proves no key to " : " does not answer ")
                            + cluster.own(),
                    failure + "; the node has answered over ssh, so check " + suspects,
                    SystemdUnitFacts.API,
                    AffectedComponent.port(id));
        }
    }

    private void verifyUnits() {
        for (SystemdUnitFacts unit : facts.units()) {
            if (unit.state().equals("failed")
                    || (unit.state().equals("activating") && !unit.result().equals("success"))) {
                Stream<AffectedComponent> served = switch (unit.name()) {
                    case SystemdUnitFacts.ENGINE -> Stream.of(Part.MEMBERSHIP.of(id));
                    case SystemdUnitFacts.DEVICE -> Stream.of(AffectedComponent.device(id));
                    case SystemdUnitFacts.API -> Stream.of(AffectedComponent.port(id), AffectedComponent.files(id));
                    default -> Stream.of(AffectedComponent.files(id));
                };
                fails(
                        Severity.WARNING,
                        unit.name() + " on " + node + " is failing",
                        "systemd reports " + unit.result() + ", with status " + unit.status(),
                        unit.name(),
                        Stream.concat(Stream.of(Part.UNIT_RESULT.of(id, unit.name())), served)
                                .toArray(AffectedComponent[]::new));
            }
        }
    }

    private void fails(
            Severity severity, String headline, String evidence, String unit, AffectedComponent... explainedBy) {
        malfunctions.add(new Malfunction(severity, headline, evidence, unit, List.of(explainedBy)));
    }

    private String titles(List<Long> ids) {
        return TextFormatting.all(ids.stream().map(cluster::title).toList());
    }
}
