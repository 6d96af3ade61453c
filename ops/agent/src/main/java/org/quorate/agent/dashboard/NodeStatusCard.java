package org.quorate.agent.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;

/**
 * The card of one node, with the state of its components. Each component depends on the previous one.
 *
 * @param problem what is wrong with the first unhealthy component; empty if all are healthy
 * @param cause the doctor's first finding about a failed node; may be empty
 * @param step what to do about it
 * @param command a command for a root shell on the node that serves the page; may be empty
 */
record NodeStatusCard(
        long id,
        String name,
        String address,
        boolean in,
        StatusLevel level,
        List<Part> parts,
        String problem,
        String cause,
        String step,
        String command) {
    /**
     * One component of a node.
     *
     * @param state a label of one or two words
     */
    record Part(String name, StatusLevel level, String state) {}

    private record Condition(Part part, String problem, String step) {
        static Condition healthy(String name, String state) {
            return new Condition(new Part(name, StatusLevel.OK, state), "", "");
        }

        static Condition unknown(String name) {
            return new Condition(new Part(name, StatusLevel.UNKNOWN, "unknown"), "", "");
        }

        static Condition failed(String name, String state, String problem, String step) {
            return new Condition(new Part(name, StatusLevel.FAILURE, state), problem, step);
        }
    }

    private static final String MACHINE = "Machine";
    private static final String ENGINE = "corosync";
    private static final String RING = "Membership";
    static final String FILES = "pmxcfs";

    static List<NodeStatusCard> all(ClusterFacts facts, DoctorReport report) {
        return facts.answers().stream().map(node -> of(node, facts, report)).toList();
    }

    private static NodeStatusCard of(NodeQueryResult node, ClusterFacts facts, DoctorReport report) {
        List<Condition> conditions = Stream.of(
                        machine(node, facts), engine(node, facts), ring(node, facts), files(node, facts))
                .filter(Objects::nonNull)
                .toList();
        List<Part> parts = conditions.stream().map(Condition::part).toList();
        StatusLevel level =
                parts.stream().map(Part::level).max(Comparator.naturalOrder()).orElseThrow();
        Condition first = conditions.stream()
                .filter(each -> each.part.level == level)
                .findFirst()
                .orElseThrow();
        Optional<Finding> cause = level == StatusLevel.FAILURE ? cause(node.id(), report) : Optional.empty();
        return new NodeStatusCard(
                node.id(),
                node.name(),
                address(node, facts),
                facts.isIn(node.id()),
                level,
                parts,
                first.problem,
                cause.map(Finding::headline).orElse(""),
                cause.map(Finding::advice).orElse(first.step),
                cause.map(Finding::command).orElse(""));
    }

    private static String address(NodeQueryResult node, ClusterFacts facts) {
        NodeFacts own = facts.own().facts();
        return own.settings().links().stream()
                .findFirst()
                .map(link -> own.addressOf(node.id(), link))
                .orElse(node.address());
    }

    private static Optional<Finding> cause(long id, DoctorReport report) {
        return report.findings().stream()
                .filter(each -> each.node() == id && each.stage().compareTo(DoctorCheckStage.SYMPTOM) <= 0)
                .findFirst();
    }

    private static Condition machine(NodeQueryResult node, ClusterFacts facts) {
        if (node.facts() != null) {
            return Condition.healthy(MACHINE, "reachable");
        }
        if (facts.isIn(node.id())) {
            return new Condition(
                    new Part(MACHINE, StatusLevel.UNKNOWN, "no data"),
                    "it is a member, but cannot be queried: " + node.failure(),
                    "Check 'systemctl status quorate-api' on that node, and the firewall rules for its TCP port (8006, or 5999 on Proxmox VE).");
        }
        return Condition.failed(
                MACHINE,
                "no answer",
                "the machine does not answer",
                "Check that it is powered on and that its network works.");
    }

    private static Condition engine(NodeQueryResult node, ClusterFacts facts) {
        NodeFacts told = node.facts();
        if (told == null) {
            return facts.isIn(node.id()) ? Condition.healthy(ENGINE, "running") : Condition.unknown(ENGINE);
        }
        if (told.ring() != null) {
            return Condition.healthy(ENGINE, "running");
        }
        if (told.program(ProcessFacts.ENGINE).filter(ProcessFacts::stopped).isPresent()) {
            return Condition.failed(ENGINE, "paused", "corosync is paused", "Resume it with SIGCONT.");
        }
        if (!told.unknown().containsKey(NodeFacts.RING) && !facts.isIn(node.id())) {
            return Condition.failed(
                    ENGINE,
                    "not running",
                    "corosync is not running",
                    "Read 'journalctl -u corosync' on that node, then start corosync.");
        }
        // The cause may be that the querying user lacks the permission.
        return new Condition(
                new Part(
                        ENGINE,
                        facts.mainRing().isEmpty() || facts.isIn(node.id()) ? StatusLevel.UNKNOWN : StatusLevel.FAILURE,
                        "no answer"),
                "corosync does not answer",
                "Run 'quorate doctor' on that node as root, so that it can query corosync.");
    }

    private static Condition ring(NodeQueryResult node, ClusterFacts facts) {
        RingFacts main = facts.mainRing().orElse(null);
        if (main == null) {
            return Condition.unknown(RING);
        }
        if (!main.members().contains(node.id())) {
            return Condition.failed(
                    RING,
                    "not a member",
                    "it is cut off from the cluster",
                    "Check its links, and compare its corosync.conf and authkey with those of the other nodes.");
        }
        return main.quorate()
                ? Condition.healthy(RING, "member")
                : Condition.failed(RING, "no quorum", "its partition has no quorum", "Bring the missing nodes back.");
    }

    /** Returns the state of pmxcfs, or {@code null} for a node without it. */
    private static @Nullable Condition files(NodeQueryResult node, ClusterFacts facts) {
        NodeFacts told = node.facts();
        PmxcfsFacts pmxcfsFacts = told == null ? null : told.tree();
        if (pmxcfsFacts == null) {
            List<Long> group = facts.mainRing()
                    .map(ring -> ring.groups().get(RingFacts.TREE_GROUP))
                    .orElse(List.of());
            if (told != null) {
                return told.unknown().containsKey(NodeFacts.TREE) ? Condition.unknown(FILES) : null;
            }
            if (group.isEmpty()) {
                return null;
            }
            if (!facts.isIn(node.id())) {
                return Condition.unknown(FILES);
            }
            return group.contains(node.id()) ? Condition.healthy(FILES, "replicated") : outOfGroup();
        }
        String restart = "Restart pve-cluster on that node.";
        return switch (pmxcfsFacts.state()) {
            case WRITABLE -> isOutOfGroup(node.id(), facts) ? outOfGroup() : Condition.healthy(FILES, "writable");
            case READ_ONLY ->
                Condition.failed(
                        FILES,
                        "read-only",
                        pmxcfsFacts.mount() + " is read-only",
                        "Read 'journalctl -u pve-cluster' on that node.");
            case NOT_MOUNTED ->
                Condition.failed(
                        FILES,
                        "not mounted",
                        pmxcfsFacts.mount() + " is not mounted",
                        "Start pve-cluster on that node.");
            case STALE ->
                Condition.failed(
                        FILES, "stale mount", pmxcfsFacts.mount() + " is mounted, but pmxcfs has exited", restart);
            case SILENT -> Condition.failed(FILES, "no answer", pmxcfsFacts.mount() + " does not answer", restart);
        };
    }

    private static boolean isOutOfGroup(long id, ClusterFacts facts) {
        return facts.isIn(id)
                && facts.mainRing()
                        .map(ring -> ring.groups().get(RingFacts.TREE_GROUP))
                        .filter(group -> !group.isEmpty() && !group.contains(id))
                        .isPresent();
    }

    private static Condition outOfGroup() {
        return Condition.failed(
                FILES,
                "not replicated",
                "its pmxcfs is not replicating with the cluster",
                "Restart pve-cluster on that node.");
    }
}
