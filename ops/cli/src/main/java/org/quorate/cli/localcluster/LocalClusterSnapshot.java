package org.quorate.cli.localcluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;
import org.quorate.daemon.control.QuorumStatus;

/**
 * The state of all nodes of a local cluster at one moment.
 *
 * @param rows the nodes, sorted by id
 */
public record LocalClusterSnapshot(List<Row> rows) {
    private static final Duration BUDGET = Duration.ofSeconds(1);

    public LocalClusterSnapshot {
        rows = List.copyOf(rows);
    }

    /**
     * The state of one node.
     *
     * @param pid 0 if its daemon is not running
     * @param status {@code null} if the daemon is not running or does not answer
     */
    public record Row(
            LocalClusterDaemon node, long pid, @Nullable QuorumStatus status) {
        private String state() {
            if (pid == 0) {
                return "down";
            }
            return status == null ? "unknown" : "running";
        }

        private String quorate() {
            if (status == null) {
                return pid == 0 ? "-" : "unknown";
            }
            return status.quorate() ? "yes" : "NO";
        }

        /** Returns the ids of the members, or an empty set if the node does not answer. */
        private Set<Integer> memberIds() {
            return status == null
                    ? Set.of()
                    : status.members().stream().map(QuorumStatus.Member::nodeId).collect(Collectors.toSet());
        }

        private String members() {
            if (status == null) {
                return "-";
            }
            List<String> ids = new ArrayList<>();
            for (QuorumStatus.Member member : status.members()) {
                ids.add(Integer.toUnsignedString(member.nodeId()));
            }
            return String.join(" ", ids);
        }

        private String ring() {
            return status == null ? "-" : status.ringId().toString();
        }
    }

    /** Queries every running node. */
    public static LocalClusterSnapshot of(LocalClusterDirectory directory) {
        List<Row> rows = new ArrayList<>();
        for (LocalClusterDaemon node : directory.nodes()) {
            Optional<ProcessHandle> process = node.process();
            rows.add(new Row(node, process.map(ProcessHandle::pid).orElse(0L), process.isPresent() ? ask(node) : null));
        }
        return new LocalClusterSnapshot(rows);
    }

    private static @Nullable QuorumStatus ask(LocalClusterDaemon node) {
        try (ControlClient client = node.connect(BUDGET)) {
            return client.quorumStatus();
        } catch (ClusterAccessException unknown) {
            return null;
        }
    }

    /** Returns whether all nodes are quorate and in one membership that includes all of them. */
    public boolean isComplete() {
        QuorumStatus first = rows.getFirst().status();
        if (first == null) {
            return false;
        }
        for (Row row : rows) {
            QuorumStatus status = row.status();
            if (status == null
                    || !status.quorate()
                    || status.members().size() != rows.size()
                    || !status.ringId().equals(first.ringId())) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether every running node answers, and none of them has one of these nodes in its membership. */
    public boolean isWithout(int... nodeIds) {
        return running()
                .allMatch(row -> !row.memberIds().isEmpty()
                        && Arrays.stream(nodeIds)
                                .noneMatch(id -> row.memberIds().contains(id)));
    }

    /** Returns whether the membership of every running node consists of exactly the running nodes in its group. */
    public boolean isGrouped(IntUnaryOperator groupOf) {
        return running()
                .allMatch(row -> row.memberIds()
                        .equals(running()
                                .map(other -> other.node().id())
                                .filter(id -> groupOf.applyAsInt(id)
                                        == groupOf.applyAsInt(row.node().id()))
                                .collect(Collectors.toSet())));
    }

    private Stream<Row> running() {
        return rows.stream().filter(row -> row.pid() != 0);
    }

    /** Formats a heading and one line per node. */
    public String table() {
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                "%-8s %-12s %-8s %-8s %-8s %-8s %s%n",
                "node", "address", "pid", "state", "quorate", "ring", "members"));
        for (Row row : rows) {
            text.append(String.format(
                    "%-8s %-12s %-8s %-8s %-8s %-8s %s%n",
                    row.node().name(),
                    row.node().address(0),
                    row.pid() == 0 ? "-" : Long.toString(row.pid()),
                    row.state(),
                    row.quorate(),
                    row.ring(),
                    row.members()));
        }
        return text.toString();
    }

    /** Returns one line for each change since an earlier snapshot. */
    public List<String> since(LocalClusterSnapshot before) {
        return since(before, true);
    }

    /** As {@link #since}, but without the lines for nodes that have stopped. */
    public List<String> sinceWithoutStops(LocalClusterSnapshot before) {
        return since(before, false);
    }

    private List<String> since(LocalClusterSnapshot before, boolean includesStops) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Row now = rows.get(i);
            Row then = before.rows().get(i);
            String name = now.node().name();
            if (!now.state().equals(then.state()) && (includesStops || now.pid() != 0)) {
                lines.add(name + " is " + now.state());
            }
            if (now.status() != null && !now.ring().equals(then.ring())) {
                lines.add(name + " has the members " + now.members() + " (ring " + now.ring() + ")");
            }
            if (now.status() != null && !now.quorate().equals(then.quorate())) {
                lines.add(name + (now.status().quorate() ? " is quorate" : " is NOT QUORATE: activity blocked"));
            }
        }
        return lines;
    }
}
