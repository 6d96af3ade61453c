package org.quorate.agent.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Stage;

/**
 * A node with its parts, each of which needs the one before.
 *
 * @param problem what the first part that is not well does; empty if all are
 * @param cause the doctor's first finding about a node that has failed; may be empty
 * @param step what to do about it
 * @param command for root's shell on the node that shows the page; may be empty
 */
record NodeCard(
        long id,
        String name,
        String address,
        boolean in,
        Level level,
        List<Part> parts,
        String problem,
        String cause,
        String step,
        String command) {
    /** @param state a word or two */
    record Part(String name, Level level, String state) {}

    private record Condition(Part part, String problem, String step) {
        static Condition well(String name, String state) {
            return new Condition(new Part(name, Level.OK, state), "", "");
        }

        static Condition unknown(String name) {
            return new Condition(new Part(name, Level.UNKNOWN, "unknown"), "", "");
        }

        static Condition failed(String name, String state, String problem, String step) {
            return new Condition(new Part(name, Level.FAILURE, state), problem, step);
        }
    }

    private static final String MACHINE = "Machine";
    private static final String ENGINE = "Engine";
    private static final String RING = "Ring";
    static final String FILES = "Files";

    static List<NodeCard> all(ClusterFacts facts, Report report) {
        return facts.answers().stream().map(node -> of(node, facts, report)).toList();
    }

    private static NodeCard of(Answer node, ClusterFacts facts, Report report) {
        List<Condition> conditions = Stream.of(
                        machine(node, facts), engine(node, facts), ring(node, facts), files(node, facts))
                .filter(Objects::nonNull)
                .toList();
        List<Part> parts = conditions.stream().map(Condition::part).toList();
        Level level =
                parts.stream().map(Part::level).max(Comparator.naturalOrder()).orElseThrow();
        Condition first = conditions.stream()
                .filter(each -> each.part.level == level)
                .findFirst()
                .orElseThrow();
        Optional<Finding> cause = level == Level.FAILURE ? cause(node.id(), report) : Optional.empty();
        return new NodeCard(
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

    private static String address(Answer node, ClusterFacts facts) {
        NodeFacts own = facts.own().facts();
        return own.settings().links().stream()
                .findFirst()
                .map(link -> own.addressOf(node.id(), link))
                .orElse(node.address());
    }

    private static Optional<Finding> cause(long id, Report report) {
        return report.findings().stream()
                .filter(each -> each.node() == id && each.stage().compareTo(Stage.SYMPTOM) <= 0)
                .findFirst();
    }

    private static Condition machine(Answer node, ClusterFacts facts) {
        if (node.facts() != null) {
            return Condition.well(MACHINE, "answers");
        }
        if (facts.isIn(node.id())) {
            return new Condition(
                    new Part(MACHINE, Level.UNKNOWN, "tells nothing"),
                    "it is in the ring, but cannot be asked: " + node.failure(),
                    "Look at 'systemctl status quorate-api' there, and at firewalls for TCP port 8006.");
        }
        return Condition.failed(
                MACHINE,
                "no answer",
                "the machine does not answer",
                "See whether it is switched on, and whether its network works.");
    }

    private static Condition engine(Answer node, ClusterFacts facts) {
        NodeFacts told = node.facts();
        if (told == null) {
            return facts.isIn(node.id()) ? Condition.well(ENGINE, "runs") : Condition.unknown(ENGINE);
        }
        if (told.ring() != null) {
            return Condition.well(ENGINE, "runs");
        }
        if (told.program(Program.ENGINE).filter(Program::stopped).isPresent()) {
            return Condition.failed(ENGINE, "paused", "the engine is paused", "Let it go on, with the signal CONT.");
        }
        if (!told.unknown().containsKey(NodeFacts.RING) && !facts.isIn(node.id())) {
            return Condition.failed(
                    ENGINE,
                    "not running",
                    "the engine does not run",
                    "Read 'journalctl -u corosync' there, then start it.");
        }
        // it may be the asker who lacks the right to ask
        return new Condition(
                new Part(
                        ENGINE,
                        facts.mainRing().isEmpty() || facts.isIn(node.id()) ? Level.UNKNOWN : Level.FAILURE,
                        "no answer"),
                "the engine does not answer",
                "Run 'quorate doctor' there, as root.");
    }

    private static Condition ring(Answer node, ClusterFacts facts) {
        Ring main = facts.mainRing().orElse(null);
        if (main == null) {
            return Condition.unknown(RING);
        }
        if (!main.members().contains(node.id())) {
            return Condition.failed(
                    RING,
                    "out",
                    "it is cut off from the ring",
                    "Look at its links, and compare its corosync.conf and key with the others'.");
        }
        return main.quorate()
                ? Condition.well(RING, "member")
                : Condition.failed(RING, "no quorum", "its ring has no quorum", "Bring the missing nodes back.");
    }

    /** {@code null} for a node without the cluster file system. */
    private static @Nullable Condition files(Answer node, ClusterFacts facts) {
        NodeFacts told = node.facts();
        Tree tree = told == null ? null : told.tree();
        if (tree == null) {
            List<Long> group = facts.mainRing()
                    .map(ring -> ring.groups().get(Ring.TREE_GROUP))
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
            return group.contains(node.id()) ? Condition.well(FILES, "replicated") : outOfGroup();
        }
        String restart = "Restart pve-cluster there.";
        return switch (tree.state()) {
            case WRITABLE -> isOutOfGroup(node.id(), facts) ? outOfGroup() : Condition.well(FILES, "writable");
            case READ_ONLY ->
                Condition.failed(
                        FILES, "read-only", tree.mount() + " is read-only", "Read 'journalctl -u pve-cluster' there.");
            case NOT_MOUNTED ->
                Condition.failed(FILES, "not mounted", tree.mount() + " is not mounted", "Start pve-cluster there.");
            case STALE ->
                Condition.failed(FILES, "dead mount", "the process behind " + tree.mount() + " is gone", restart);
            case SILENT -> Condition.failed(FILES, "no answer", tree.mount() + " does not answer", restart);
        };
    }

    private static boolean isOutOfGroup(long id, ClusterFacts facts) {
        return facts.isIn(id)
                && facts.mainRing()
                        .map(ring -> ring.groups().get(Ring.TREE_GROUP))
                        .filter(group -> !group.isEmpty() && !group.contains(id))
                        .isPresent();
    }

    private static Condition outOfGroup() {
        return Condition.failed(
                FILES, "not replicated", "its file system is not in the cluster's group", "Restart pve-cluster there.");
    }
}
