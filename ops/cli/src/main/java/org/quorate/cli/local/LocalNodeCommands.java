package org.quorate.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.localcluster.LocalClusterSnapshot;
import org.quorate.cli.selection.LocalClusterOption;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.ControlClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that act on the nodes of a local cluster. */
public final class LocalNodeCommands {
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(10);

    private LocalNodeCommands() {}

    /** {@code quorate start N}. */
    @Command(name = "start", description = "Start a stopped or killed node of the local test cluster.")
    public static final class Start implements Callable<Integer> {
        /** The same wait as in {@code quorate up}. On a busy machine, a JVM can take more than ten seconds to start. */
        private static final Duration PATIENCE = UpCommand.QUORUM_PATIENCE;

        @Mixin
        private final LocalClusterOption local = new LocalClusterOption();

        @Parameters(paramLabel = "N", description = "Node id.")
        private int id;

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            LocalClusterDaemon node = LocalClusterOption.node(local.cluster(), id);
            if (node.process().isPresent()) {
                startMissingProcesses(node);
                return ExitCode.OK;
            }
            // The daemon alone may have been killed, and a node that boots runs no service.
            LocalHaCluster.kill(node);
            Process started = local.start(node);
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (System.nanoTime() < deadline) {
                if (!started.isAlive()) {
                    throw new CommandFailure(node.name() + " exited with status " + started.exitValue() + "; see "
                            + node.output() + " and " + local.command("logs " + id));
                }
                try (ControlClient client = node.connect(Duration.ofSeconds(1))) {
                    System.out.println(
                            node.name() + " started, process " + client.info().pid());
                    if (node.files().wasStarted()) {
                        ProcessHandle _ = local.startPmxcfs(node);
                    }
                    if (node.ha().wasStarted()) {
                        ProcessHandle _ = local.startHa(node);
                        LocalHaCluster.awaitFiles(node);
                    }
                    return ExitCode.OK;
                } catch (ClusterAccessException notYet) {
                    TimeUnit.MILLISECONDS.sleep(50);
                }
            }
            throw new CommandFailure(
                    ExitCode.TIMEOUT, node.name() + " does not answer yet; see " + local.command("logs " + id));
        }

        private void startMissingProcesses(LocalClusterDaemon node) throws CommandFailure {
            boolean lacksFiles =
                    node.files().wasStarted() && node.files().process().isEmpty();
            boolean lacksHa = node.ha().wasStarted() && node.ha().process().isEmpty();
            if (!lacksFiles && !lacksHa) {
                throw new CommandFailure(ExitCode.ALREADY_UP, node.name() + " is already running");
            }
            if (lacksFiles) {
                System.out.println("pmxcfs of " + node.name() + " started, process "
                        + local.startPmxcfs(node).pid());
            }
            if (lacksHa) {
                System.out.println("the HA manager of " + node.name() + " started, process "
                        + local.startHa(node).pid());
            }
        }
    }

    /** Stops or kills a node, and shows how the other nodes react. */
    abstract static class StopOrKillCommand implements Callable<Integer> {
        @Mixin
        final LocalClusterOption local = new LocalClusterOption();

        @Mixin
        private final MembershipChangeWaiter membershipWait = new MembershipChangeWaiter();

        @Parameters(paramLabel = "N", description = "Node id.")
        int id;

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            LocalClusterDirectory directory = local.cluster();
            LocalClusterDaemon node = LocalClusterOption.node(directory, id);
            LocalClusterSnapshot before = LocalClusterSnapshot.of(directory);
            ServiceMoveWaiter moves = new ServiceMoveWaiter(local, directory);
            LocalHaCluster ha = new LocalHaCluster(directory);
            end(node, local.daemon(node), ha);
            if (membershipWait.show(directory, before, now -> now.isWithout(id)) && ha.isEnabled()) {
                if (confirmsOff() && ha.confirmOff(node)) {
                    moves.print(
                            node.name() + " is confirmed off and its locks are freed, because this command killed it.");
                }
                moves.show(node);
            }
            return ExitCode.OK;
        }

        /** Returns whether the command tells the HA manager that the node is off, which the node had no time to do. */
        abstract boolean confirmsOff();

        abstract void end(LocalClusterDaemon node, ProcessHandle daemon, LocalHaCluster ha)
                throws CommandFailure, InterruptedException;
    }

    /** {@code quorate stop N}. */
    @Command(
            name = "stop",
            description =
                    "Stop a node of the local test cluster cleanly (SIGTERM), so that it notifies the other nodes."
                            + " For a real node, use 'systemctl stop corosync'.")
    public static final class Stop extends StopOrKillCommand {
        @Override
        boolean confirmsOff() {
            return false;
        }

        @Override
        void end(LocalClusterDaemon node, ProcessHandle daemon, LocalHaCluster ha)
                throws CommandFailure, InterruptedException {
            ha.shutDown(node);
            // Without quorum, the node's watchdog may have ended the daemon by now.
            if (!LocalClusterDaemon.stop(daemon, STOP_PATIENCE) && daemon.isAlive()) {
                throw new CommandFailure(
                        ExitCode.TIMEOUT,
                        node.name() + " has not stopped after " + STOP_PATIENCE.toSeconds() + " s; kill it with "
                                + local.command("kill " + id));
            }
            // pmxcfs is last, as at a shutdown. Otherwise the others could use its vote for writes that it misses.
            LocalClusterOption.stopPmxcfs(node, true, STOP_PATIENCE);
            System.out.println(node.name() + " stopped");
        }
    }

    /** {@code quorate kill N}. */
    @Command(
            name = "kill",
            description = "Kill a node of the local test cluster (SIGKILL) to simulate a crash."
                    + " After 'quorate up --ha', show its services move to other nodes."
                    + " For a real node, use 'systemctl stop corosync' instead.")
    public static final class Kill extends StopOrKillCommand {
        @Override
        boolean confirmsOff() {
            return true;
        }

        @Override
        void end(LocalClusterDaemon node, ProcessHandle daemon, LocalHaCluster ha)
                throws CommandFailure, InterruptedException {
            LocalHaCluster.kill(node);
            if (!LocalClusterDaemon.kill(daemon, STOP_PATIENCE)) {
                throw new CommandFailure(node.name() + " could not be killed");
            }
            LocalClusterOption.stopPmxcfs(node, false, STOP_PATIENCE);
            System.out.println(node.name() + " killed");
        }
    }

    /** {@code quorate down}. */
    @Command(name = "down", description = "Stop all nodes of the local test cluster and remove its directory.")
    public static final class Down implements Callable<Integer> {
        @Mixin
        private final LocalClusterOption local = new LocalClusterOption();

        @Option(
                names = "--keep",
                description = "Keep the directory and its logs, so that 'quorate up' can restart the cluster.")
        private boolean keep;

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            if (local.removeUnfinished()) {
                System.out.println("0 nodes stopped, " + local.directory() + " removed");
                return ExitCode.OK;
            }
            LocalClusterDirectory directory = local.cluster();
            int ended = LocalClusterShutdown.of(directory);
            if (!keep) {
                LocalClusterShutdown.remove(directory);
            }
            System.out.println(ended + " nodes stopped" + (keep ? "" : ", " + directory.directory() + " removed"));
            return ExitCode.OK;
        }
    }

    /** {@code quorate logs N}. */
    @Command(
            name = "logs",
            description =
                    "Print the log of a node of the local test cluster. For a real node, use 'journalctl -u corosync'.")
    public static final class Logs implements Callable<Integer> {
        @Mixin
        private final LocalClusterOption local = new LocalClusterOption();

        @Parameters(paramLabel = "N", description = "Node id.")
        private int id;

        @Override
        public Integer call() throws CommandFailure {
            LocalClusterDaemon node = LocalClusterOption.node(local.cluster(), id);
            List<Path> files = node.ha().wasStarted()
                    ? List.of(node.output(), node.log(), node.ha().log())
                    : List.of(node.output(), node.log());
            for (Path file : files) {
                try {
                    System.out.write(Files.readAllBytes(file));
                } catch (IOException none) {
                    System.err.println("quorate: cannot read " + file);
                }
            }
            System.out.flush();
            return ExitCode.OK;
        }
    }
}
