package org.quorate.cli.local;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.WatchOption;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.localcluster.LocalClusterSnapshot;
import org.quorate.cli.selection.LocalClusterOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate up}: starts a local test cluster in one directory, without root. */
@Command(
        name = "up",
        description = "Start a local test cluster on this machine (127.0.0.1,"
                + " 127.0.0.2, ...), wait for quorum and show its state."
                + " On a terminal, keep showing changes; Ctrl-C leaves the nodes running."
                + " All files are in one directory, which 'quorate down' removes.")
public final class UpCommand implements Callable<Integer> {
    static final Duration QUORUM_PATIENCE = Duration.ofSeconds(60);
    private static final int DEFAULT_NODES = 3;
    private static final int LAST_LINES = 20;

    @Mixin
    private final LocalClusterOption local = new LocalClusterOption();

    @Option(names = "--nodes", paramLabel = "N", description = "The number of nodes (default 3).")
    private @Nullable Integer nodes;

    @Option(names = "--links", paramLabel = "L", description = "The number of links between the nodes (default 1).")
    private @Nullable Integer links;

    @Option(names = "--no-files", description = "Do not start the cluster file system.")
    private boolean noFiles;

    @Option(
            names = "--ha",
            description = "Also start the HA manager, with a faster clock and emulated watchdogs, and a sample service"
                    + " that moves when its node is killed.")
    private boolean ha;

    @Option(names = "--no-follow", description = "Return once there is quorum, also on a terminal.")
    private boolean noFollow;

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        LocalClusterDirectory existing = local.openCluster();
        boolean isNew = existing == null;
        // A cluster that had HA keeps it.
        ha |= existing != null && new LocalHaCluster(existing).isEnabled();
        if (ha && noFiles) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--no-files is not possible with HA, whose manager needs the cluster file system");
        }
        LocalClusterDirectory localClusterDirectory = openOrCreate();
        List<Process> started = new ArrayList<>();
        int status;
        try {
            for (LocalClusterDaemon node : localClusterDirectory.nodes()) {
                started.add(local.start(node));
            }
            status = show(localClusterDirectory, started);
        } catch (CommandFailure failed) {
            if (local.isDiskFull()) {
                throw withoutSpace(localClusterDirectory, started, isNew);
            }
            throw failed;
        }
        if (status == ExitCode.TIMEOUT) {
            return status;
        }
        if (WatchOption.isTerminal() && !noFollow) {
            System.out.println("\nWatching for changes. Ctrl-C stops watching and leaves the nodes running.");
            LocalClusterOption.follow(localClusterDirectory);
        }
        return status;
    }

    /** Waits for quorum, prints the state of the cluster, and returns the exit status. */
    private int show(LocalClusterDirectory localClusterDirectory, List<Process> started)
            throws CommandFailure, InterruptedException {
        if (!awaitQuorum(localClusterDirectory, started)) {
            System.err.println("quorate: no quorum after " + QUORUM_PATIENCE.toSeconds()
                    + " s; the nodes are still running: see " + local.command("status --node 1") + ", "
                    + local.command("logs 1")
                    + ", " + local.command("down"));
            System.out.print(LocalClusterSnapshot.of(localClusterDirectory).table());
            return ExitCode.TIMEOUT;
        }
        System.out.print(LocalClusterSnapshot.of(localClusterDirectory).table());
        System.out.println();
        int status =
                LocalClusterOption.quorumStatus(localClusterDirectory.nodes().getFirst());
        System.out.println();
        new SharedFilesDemo(local, localClusterDirectory, !noFiles).show(!ha);
        if (ha) {
            new HaDemo(local, localClusterDirectory).show();
        }
        System.out.print(new UpCommandHints(local, localClusterDirectory));
        return status;
    }

    /**
     * Stops all nodes and returns the error for a full disk. A node that cannot write its state or log is useless, and
     * the next {@code quorate up} should find the same state as this one did.
     */
    private CommandFailure withoutSpace(
            LocalClusterDirectory localClusterDirectory, List<Process> started, boolean isNew)
            throws CommandFailure, InterruptedException {
        int _ = LocalClusterShutdown.of(localClusterDirectory);
        for (Process process : started) {
            // The process may not have written its pid file.
            process.destroy();
            int _ = process.waitFor();
        }
        if (isNew) {
            LocalClusterShutdown.remove(localClusterDirectory);
        }
        return new CommandFailure("no space is left in " + local.directory() + ", which holds the logs and databases; "
                + "all nodes were stopped" + (isNew ? " and their files removed" : ""));
    }

    private LocalClusterDirectory openOrCreate() throws CommandFailure {
        LocalClusterDirectory existing = local.openCluster();
        if (existing == null) {
            return create(local.directory());
        }
        List<LocalClusterDaemon> running = existing.running();
        if (!running.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.ALREADY_UP,
                    running.size() + " of " + existing.nodes().size() + " nodes are already running in "
                            + existing.directory()
                            + "; see " + local.command("status --node N") + ", start missing ones with "
                            + local.command("start N") + ", or stop all with " + local.command("down"));
        }
        boolean asked = nodes != null || links != null;
        if (asked && (existing.nodes().size() != nodeCount() || existing.links() != linkCount())) {
            throw new CommandFailure(existing.directory() + " holds a stopped cluster of "
                    + existing.nodes().size() + " nodes and " + existing.links()
                    + " links; remove it with " + local.command("down") + " first");
        }
        String taken = takenAddress(existing);
        if (taken != null) {
            throw new CommandFailure(taken + ", which the stopped cluster in " + existing.directory()
                    + " needs, is in use by another program. Remove the cluster with " + local.command("down")
                    + "; a new one chooses free ports");
        }
        System.err.println("quorate: starting the cluster in " + existing.directory() + " again");
        return existing;
    }

    private static @Nullable String takenAddress(LocalClusterDirectory stopped) throws CommandFailure {
        try {
            return stopped.takenAddress();
        } catch (IOException unknown) {
            throw new CommandFailure("cannot look for free addresses: " + unknown.getMessage());
        }
    }

    private LocalClusterDirectory create(Path directory) throws CommandFailure {
        if (nodeCount() < 1 || nodeCount() > LocalClusterDirectory.MAX_NODES) {
            throw new CommandFailure(ExitCode.USAGE, "--nodes must be 1 to " + LocalClusterDirectory.MAX_NODES);
        }
        if (linkCount() < 1 || linkCount() > LocalClusterDirectory.MAX_LINKS) {
            throw new CommandFailure(ExitCode.USAGE, "--links must be 1 to " + LocalClusterDirectory.MAX_LINKS);
        }
        try {
            return LocalClusterDirectory.create(directory, nodeCount(), linkCount());
        } catch (FileAlreadyExistsException other) {
            throw new CommandFailure(
                    other.getFile() + " exists and is not a local cluster; choose another directory with --dir");
        } catch (IOException failed) {
            throw new CommandFailure("cannot create the local cluster in " + directory + ": " + failed.getMessage());
        }
    }

    private int nodeCount() {
        return nodes == null ? DEFAULT_NODES : nodes;
    }

    private int linkCount() {
        return links == null ? 1 : links;
    }

    /** Waits until all nodes are in one quorate membership. Fails immediately if a daemon exits. */
    private boolean awaitQuorum(LocalClusterDirectory localClusterDirectory, List<Process> started)
            throws CommandFailure, InterruptedException {
        long deadline = System.nanoTime() + QUORUM_PATIENCE.toNanos();
        System.err.println(
                "quorate: waiting for quorum of " + started.size() + " nodes in " + localClusterDirectory.directory());
        while (System.nanoTime() < deadline) {
            for (int i = 0; i < started.size(); i++) {
                if (!started.get(i).isAlive()) {
                    throw new CommandFailure(report(
                            localClusterDirectory.nodes().get(i), started.get(i).exitValue()));
                }
            }
            if (LocalClusterSnapshot.of(localClusterDirectory).isComplete()) {
                return true;
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return false;
    }

    private String report(LocalClusterDaemon node, int exitStatus) {
        StringBuilder text =
                new StringBuilder(node.name() + " exited with status " + exitStatus + "; its last log lines:");
        for (Path file : List.of(node.output(), node.log())) {
            try {
                List<String> lines = Files.readAllLines(file);
                for (String line : lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())) {
                    text.append("\n  ").append(line);
                }
            } catch (IOException none) {
                // The node exited before it created this file.
            }
        }
        return text.append("\nThe other nodes are still running; " + local.command("down") + " stops them.")
                .toString();
    }
}
