package org.quorate.cli.selection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.localcluster.HaEventTail;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.localcluster.LocalClusterSnapshot;
import org.quorate.cli.localcluster.LocalPmxcfsProcess;
import org.quorate.tools.corosync.QuorumTool;
import picocli.CommandLine.Option;

/** The {@code --dir} option, and the operations that the commands on a local cluster share. */
public final class LocalClusterOption {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory of the local test cluster (default: quorate-up-UID in $XDG_RUNTIME_DIR, or else in /tmp).")
    private @Nullable Path chosen;

    public Path directory() {
        return (chosen == null ? LocalClusterDirectory.defaultDirectory() : chosen)
                .toAbsolutePath()
                .normalize();
    }

    /** Selects a directory, as {@code --dir} does. */
    public void choose(Path directory) {
        chosen = directory;
    }

    /** Returns whether the command line names a directory. */
    public boolean isChosen() {
        return chosen != null;
    }

    /**
     * Returns the option that selects this cluster, with a leading space, or an empty string for the default directory.
     */
    public String option() {
        return chosen == null ? "" : " --dir " + directory();
    }

    /** Returns {@code 'quorate COMMAND'} as it must be typed for this cluster. */
    public String command(String command) {
        return "'quorate " + command + option() + "'";
    }

    /**
     * Returns a suffix for a message about the machine's own cluster that says how to query the local cluster instead,
     * if one is running.
     */
    public String insteadOfMachine() throws CommandFailure {
        return isRunning() ? "; for the local cluster in " + directory() + " add --node 1" : "";
    }

    /** Returns whether the disk is full, in which case nodes exit without being able to log why. */
    public boolean isDiskFull() {
        try {
            return Files.getFileStore(directory()).getUsableSpace() == 0;
        } catch (IOException unknown) {
            return false;
        }
    }

    public boolean isRunning() throws CommandFailure {
        LocalClusterDirectory found = openCluster();
        return found != null && !found.running().isEmpty();
    }

    /**
     * Returns the first running node. If none is running, returns the first node, so that the caller reports it as
     * stopped.
     */
    public LocalClusterDaemon firstRunning() throws CommandFailure {
        LocalClusterDirectory found = cluster();
        List<LocalClusterDaemon> running = found.running();
        return running.isEmpty() ? found.nodes().getFirst() : running.getFirst();
    }

    @Nullable
    public LocalClusterDirectory openCluster() throws CommandFailure {
        try {
            return LocalClusterDirectory.open(directory());
        } catch (IOException unusable) {
            throw new CommandFailure(String.valueOf(unusable.getMessage()));
        }
    }

    /** Removes the directory of an interrupted {@code quorate up}, and returns whether there was one. */
    public boolean removeUnfinished() throws CommandFailure {
        try {
            return LocalClusterDirectory.removeUnfinished(directory());
        } catch (IOException stays) {
            throw new CommandFailure("cannot remove " + directory() + ": " + stays.getMessage());
        }
    }

    /** Returns the local cluster, and fails if there is none. */
    public LocalClusterDirectory cluster() throws CommandFailure {
        LocalClusterDirectory found = openCluster();
        if (found == null) {
            throw new CommandFailure("there is no local cluster in " + directory() + "; 'quorate up' creates one"
                    + (isChosen() ? " there if you add" + option() : ""));
        }
        return found;
    }

    /** Returns the node with this id, and fails if the local cluster has none. */
    public static LocalClusterDaemon node(LocalClusterDirectory localClusterDirectory, int id) throws CommandFailure {
        LocalClusterDaemon found = localClusterDirectory.node(id);
        if (found == null) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "there is no node " + id + "; the nodes are 1 to "
                            + localClusterDirectory.nodes().size());
        }
        return found;
    }

    /** Returns the node's daemon, and fails if it is not running. */
    public ProcessHandle daemon(LocalClusterDaemon node) throws CommandFailure {
        return node.process()
                .orElseThrow(() -> new CommandFailure(
                        node.name() + " is not running; start it with " + command("start " + node.id())));
    }

    public Process start(LocalClusterDaemon node) throws CommandFailure {
        String launcher = System.getProperty("org.quorate.launcher");
        if (launcher == null) {
            throw new CommandFailure("daemons can only be started through the quorate launcher");
        }
        try {
            return node.start(Path.of(launcher));
        } catch (IOException failed) {
            throw new CommandFailure("cannot start " + node.name() + ": " + failed.getMessage());
        }
    }

    /**
     * Starts the node's pmxcfs, and mounts it if possible. If pmxcfs is already running, returns that process, which
     * reconnects to a new daemon by itself.
     */
    public ProcessHandle startPmxcfs(LocalClusterDaemon node) throws CommandFailure {
        ProcessHandle running = node.files().process().orElse(null);
        if (running != null) {
            return running;
        }
        String launcher = System.getProperty("org.quorate.launcher");
        if (launcher == null) {
            throw new CommandFailure("pmxcfs can only be started through the quorate launcher");
        }
        try {
            return node.files()
                    .start(Path.of(launcher), LocalPmxcfsProcess.obstacle().isEmpty())
                    .toHandle();
        } catch (IOException failed) {
            throw new CommandFailure("cannot start pmxcfs on " + node.name() + ": " + failed.getMessage());
        }
    }

    /** Starts the node's HA daemons, which wait for its pmxcfs by themselves. */
    public ProcessHandle startHa(LocalClusterDaemon node) throws CommandFailure {
        String launcher = System.getProperty("org.quorate.launcher");
        if (launcher == null) {
            throw new CommandFailure("the HA manager can only be started through the quorate launcher");
        }
        try {
            return node.ha().start(Path.of(launcher)).toHandle();
        } catch (IOException failed) {
            throw new CommandFailure("cannot start the HA manager on " + node.name() + ": " + failed.getMessage());
        }
    }

    /** Stops the node's pmxcfs if it is running, either cleanly or with SIGKILL. */
    public static void stopPmxcfs(LocalClusterDaemon node, boolean inOrder, Duration patience)
            throws CommandFailure, InterruptedException {
        for (ProcessHandle files : node.files().processes()) {
            boolean ended =
                    inOrder ? LocalClusterDaemon.stop(files, patience) : LocalClusterDaemon.kill(files, patience);
            if (!ended && files.isAlive() && !LocalClusterDaemon.kill(files, patience)) {
                throw new CommandFailure("process " + files.pid() + " could not be killed");
            }
        }
        try {
            node.files().removeStaleMount();
        } catch (IOException stays) {
            throw new CommandFailure(String.valueOf(stays.getMessage()));
        }
    }

    /** Prints what corosync-quorumtool -s would print on the node, and returns its exit status. */
    public static int quorumStatus(LocalClusterDaemon node) {
        return new QuorumTool(DaemonTargetOptions.environmentOf(node::connect)).run(List.of("-s"));
    }

    /** Prints every change until the process is terminated. */
    public static void follow(LocalClusterDirectory localClusterDirectory) throws CommandFailure, InterruptedException {
        DateTimeFormatter clock = DateTimeFormatter.ofPattern("HH:mm:ss");
        LocalClusterSnapshot before = LocalClusterSnapshot.of(localClusterDirectory);
        HaEventTail events = new HaEventTail(localClusterDirectory);
        while (true) {
            TimeUnit.MILLISECONDS.sleep(200);
            LocalClusterSnapshot now = LocalClusterSnapshot.of(localClusterDirectory);
            List<String> lines = new ArrayList<>(now.since(before));
            try {
                lines.addAll(events.next());
            } catch (IOException failed) {
                throw new CommandFailure("cannot read the HA events: " + failed.getMessage());
            }
            for (String line : lines) {
                System.out.println(LocalTime.now(ZoneId.systemDefault()).format(clock) + "  " + line);
            }
            before = now;
        }
    }
}
