package org.quorate.cli.local;

import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.selection.LocalClusterOption;

/** Starts the HA manager on each node of a local cluster, and shows it start the sample service. */
final class HaDemo {
    private final LocalClusterOption local;
    private final LocalClusterDirectory directory;

    HaDemo(LocalClusterOption local, LocalClusterDirectory directory) {
        this.local = local;
        this.directory = directory;
    }

    /** Runs the demonstration. All nodes must have their pmxcfs. */
    void show() throws CommandFailure, InterruptedException {
        LocalHaCluster ha = new LocalHaCluster(directory);
        int speed = ha.clock().speed();
        System.out.println(
                speed == 1
                        ? "High availability:"
                        : "High availability (its clock runs " + speed + " times as fast as on real nodes):");
        for (LocalClusterDaemon node : directory.nodes()) {
            LocalHaCluster.kill(node);
        }
        ha.freeAllLocks();
        if (!ha.isEnabled()) {
            ha.addSample();
        }
        ServiceMoveWaiter moves = new ServiceMoveWaiter(local, directory);
        for (LocalClusterDaemon node : directory.nodes()) {
            ProcessHandle _ = local.startHa(node);
        }
        moves.show();
        directory.nodes().stream()
                .filter(node -> node.ha().processOf(LocalHaCluster.SAMPLE).isPresent())
                .forEach(this::printStepsToTry);
        System.out.println();
    }

    private void printStepsToTry(LocalClusterDaemon host) {
        System.out.println("It writes a line each second. To try it:");
        System.out.println("  $ tail -f " + host.ha().sampleLog());
        System.out.println(
                "  $ quorate ha-manager --node " + directory.nodes().getLast().id() + local.option() + " status");
        System.out.println("  $ quorate kill " + host.id() + local.option()
                + (directory.nodes().size() < 3
                        ? "    # it cannot move, because a failover needs three nodes"
                        : "    # it moves to another node"));
    }
}
