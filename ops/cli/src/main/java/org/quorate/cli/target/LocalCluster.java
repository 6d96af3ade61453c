package org.quorate.cli.target;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.playground.LocalFiles;
import org.quorate.cli.playground.LocalNode;
import org.quorate.cli.playground.Observation;
import org.quorate.cli.playground.Playground;
import org.quorate.tools.corosync.QuorumTool;
import picocli.CommandLine.Option;

/** The {@code --dir} option, and the operations that the commands on a local cluster share. */
public final class LocalCluster {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory of the local test cluster (default: quorate-up-UID in $XDG_RUNTIME_DIR, or else in /tmp).")
    private @Nullable Path chosen;

    public Path directory() {
        return (chosen == null ? Playground.defaultDirectory() : chosen)
                .toAbsolutePath()
                .normalize();
    }

    /** Selects a directory, as {@code --dir} does. */
    void choose(Path directory) {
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
        Playground found = openPlayground();
        return found != null && !found.running().isEmpty();
    }

    /**
     * Returns the first running node. If none is running, returns the first node, so that the caller reports it as
     * stopped.
     */
    public LocalNode firstRunning() throws CommandFailure {
        Playground found = playground();
        List<LocalNode> running = found.running();
        return running.isEmpty() ? found.nodes().getFirst() : running.getFirst();
    }

    @Nullable
    public Playground openPlayground() throws CommandFailure {
        try {
            return Playground.open(directory());
        } catch (IOException unusable) {
            throw new CommandFailure(String.valueOf(unusable.getMessage()));
        }
    }

    /** Removes the directory of an interrupted {@code quorate up}, and returns whether there was one. */
    public boolean removeUnfinished() throws CommandFailure {
        try {
            return Playground.removeUnfinished(directory());
        } catch (IOException stays) {
            throw new CommandFailure("cannot remove " + directory() + ": " + stays.getMessage());
        }
    }

    /** Returns the local cluster, and fails if there is none. */
    public Playground playground() throws CommandFailure {
        Playground found = openPlayground();
        if (found == null) {
            throw new CommandFailure("there is no local cluster in " + directory() + "; 'quorate up' creates one"
                    + (isChosen() ? " there if you add" + option() : ""));
        }
        return found;
    }

    /** Returns the node with this id, and fails if the local cluster has none. */
    public static LocalNode node(Playground playground, int id) throws CommandFailure {
        LocalNode found = playground.node(id);
        if (found == null) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "there is no node " + id + "; the nodes are 1 to "
                            + playground.nodes().size());
        }
        return found;
    }

    /** Returns the node's daemon, and fails if it is not running. */
    public ProcessHandle daemon(LocalNode node) throws CommandFailure {
        return node.process()
                .orElseThrow(() -> new CommandFailure(
                        node.name() + " is not running; start it with " + command("start " + node.id())));
    }

    public Process start(LocalNode node) throws CommandFailure {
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
    public ProcessHandle startFiles(LocalNode node) throws CommandFailure {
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
                    .start(Path.of(launcher), LocalFiles.obstacle().isEmpty())
                    .toHandle();
        } catch (IOException failed) {
            throw new CommandFailure("cannot start pmxcfs on " + node.name() + ": " + failed.getMessage());
        }
    }

    /** Stops the node's pmxcfs if it is running, either cleanly or with SIGKILL. */
    public static void endFiles(LocalNode node, boolean inOrder, Duration patience)
            throws CommandFailure, InterruptedException {
        for (ProcessHandle files : node.files().processes()) {
            boolean ended = inOrder ? LocalNode.stop(files, patience) : LocalNode.kill(files, patience);
            if (!ended && files.isAlive() && !LocalNode.kill(files, patience)) {
                throw new CommandFailure("process " + files.pid() + " could not be killed");
            }
        }
        try {
            node.files().takeAwayMount();
        } catch (IOException stays) {
            throw new CommandFailure(String.valueOf(stays.getMessage()));
        }
    }

    /** Prints what corosync-quorumtool -s would print on the node, and returns its exit status. */
    public static int quorumStatus(LocalNode node) {
        return new QuorumTool(Target.environmentOf(node::connect)).run(List.of("-s"));
    }

    /** Prints every change until the process is terminated. */
    public static void follow(Playground playground) throws InterruptedException {
        DateTimeFormatter clock = DateTimeFormatter.ofPattern("HH:mm:ss");
        Observation before = Observation.of(playground);
        while (true) {
            TimeUnit.MILLISECONDS.sleep(200);
            Observation now = Observation.of(playground);
            for (String line : now.since(before)) {
                System.out.println(LocalTime.now(ZoneId.systemDefault()).format(clock) + "  " + line);
            }
            before = now;
        }
    }
}
