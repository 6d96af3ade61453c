package org.quorate.cli.local;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.localcluster.LocalClusterSnapshot;
import org.quorate.cli.selection.LocalClusterOption;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;
import org.quorate.tools.corosync.ToolEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Simulates network partitions in a local cluster. The daemons drop each other's packets, so no privileges are needed.
 */
public final class PartitionCommands {
    private PartitionCommands() {}

    /** {@code quorate partition 1,2/3}. */
    @Command(
            name = "partition",
            description = "Simulate a network partition in the local test cluster:"
                    + " nodes in different groups cannot reach each other."
                    + " 'partition 1,2/3' isolates node 3. Nodes that are not named form one more group.")
    public static final class Partition implements Callable<Integer> {
        @Mixin
        private final LocalClusterOption local = new LocalClusterOption();

        @Mixin
        private final MembershipChangeWaiter membershipWait = new MembershipChangeWaiter();

        @Parameters(
                paramLabel = "GROUPS",
                description = "Node ids, with commas inside a group and slashes between groups.")
        private String groups = "";

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            LocalClusterDirectory directory = local.cluster();
            Map<Integer, Integer> groupOf = parse(groups, directory.nodes().size());
            LocalClusterSnapshot before = LocalClusterSnapshot.of(directory);
            ServiceMoveWaiter moves = new ServiceMoveWaiter(local, directory);
            for (LocalClusterDaemon node : running(local, directory)) {
                List<Integer> cut = new ArrayList<>();
                for (Map.Entry<Integer, Integer> other : groupOf.entrySet()) {
                    if (!other.getValue().equals(groupOf.get(node.id()))) {
                        cut.add(other.getKey());
                    }
                }
                block(node, cut.stream().mapToInt(Integer::intValue).toArray());
            }
            System.out.println("partitioned: " + groups + " (simulated; " + local.command("heal") + " ends it)");
            if (membershipWait.show(directory, before, now -> now.isGrouped(id -> groupOf.getOrDefault(id, -1)))) {
                moves.show();
            }
            return ExitCode.OK;
        }

        /** Parses the groups, and returns the group number of each node id. */
        static Map<Integer, Integer> parse(String groups, int nodeCount) throws CommandFailure {
            Map<Integer, Integer> groupOf = new LinkedHashMap<>();
            String[] parts = groups.split("/", -1);
            for (int group = 0; group < parts.length; group++) {
                for (String word : parts[group].split(",", -1)) {
                    int id = nodeId(word.strip(), nodeCount);
                    if (groupOf.put(id, group) != null) {
                        throw new CommandFailure(ExitCode.USAGE, "node " + id + " is named twice in " + groups);
                    }
                }
            }
            for (int id = 1; id <= nodeCount; id++) {
                groupOf.putIfAbsent(id, parts.length);
            }
            return groupOf;
        }

        private static int nodeId(String word, int nodeCount) throws CommandFailure {
            try {
                int id = Integer.parseInt(word);
                if (id >= 1 && id <= nodeCount) {
                    return id;
                }
            } catch (NumberFormatException fallsThrough) {
                // The error is reported below.
            }
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "'" + word + "' is not a node id from 1 to " + nodeCount + "; groups look like 1,2/3");
        }
    }

    /** {@code quorate heal}. */
    @Command(name = "heal", description = "End all simulated partitions in the local test cluster.")
    public static final class Heal implements Callable<Integer> {
        @Mixin
        private final LocalClusterOption local = new LocalClusterOption();

        @Mixin
        private final MembershipChangeWaiter membershipWait = new MembershipChangeWaiter();

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            LocalClusterDirectory directory = local.cluster();
            LocalClusterSnapshot before = LocalClusterSnapshot.of(directory);
            ServiceMoveWaiter moves = new ServiceMoveWaiter(local, directory);
            for (LocalClusterDaemon node : running(local, directory)) {
                block(node, new int[0]);
            }
            System.out.println("healed");
            if (membershipWait.show(directory, before, now -> now.isGrouped(_ -> 0))) {
                moves.show();
            }
            return ExitCode.OK;
        }
    }

    private static List<LocalClusterDaemon> running(LocalClusterOption local, LocalClusterDirectory directory)
            throws CommandFailure {
        List<LocalClusterDaemon> running = directory.running();
        if (running.isEmpty()) {
            throw new CommandFailure(
                    "no node is running in " + directory.directory() + "; " + local.command("up") + " starts them");
        }
        return running;
    }

    private static void block(LocalClusterDaemon node, int[] others) throws CommandFailure {
        try (ControlClient client = node.connect(ToolEnvironment.STATE_BUDGET)) {
            client.blockPeers(others);
            node.ha().cutFrom(others);
        } catch (ClusterAccessException | IOException failed) {
            throw new CommandFailure(node.name() + ": " + failed.getMessage());
        }
    }
}
