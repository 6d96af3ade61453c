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

/** What the commands on a local cluster have in common. */
public final class LocalCluster {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Folder of the local cluster (default: $XDG_RUNTIME_DIR/quorate-up-UID, else below /tmp).")
    private @Nullable Path chosen;

    public Path directory() {
        return (chosen == null ? Playground.defaultDirectory() : chosen)
                .toAbsolutePath()
                .normalize();
    }

    /** As {@code --dir} does. */
    void choose(Path directory) {
        chosen = directory;
    }

    /** Whether the command line names it. */
    public boolean isChosen() {
        return chosen != null;
    }

    /** What commands on it need to find it, with a blank in front; empty if it is in the default place. */
    public String option() {
        return chosen == null ? "" : " --dir " + directory();
    }

    /** {@code 'quorate COMMAND'} as it is to be typed for this cluster. */
    public String command(String command) {
        return "'quorate " + command + option() + "'";
    }

    /** The end of a message about the machine's own cluster: how this one is asked, if it runs. */
    public String insteadOfMachine() throws CommandFailure {
        return isRunning() ? "; for the local cluster in " + directory() + " add --node 1" : "";
    }

    /** Why nodes end without a word: they cannot write it. */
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

    /** A node that runs, or the first, so that it is said that it does not. */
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

    /** Removes what an 'up' that was killed has begun; whether there was such a thing. */
    public boolean removeUnfinished() throws CommandFailure {
        try {
            return Playground.removeUnfinished(directory());
        } catch (IOException stays) {
            throw new CommandFailure("cannot remove " + directory() + ": " + stays.getMessage());
        }
    }

    /** The local cluster, which must exist. */
    public Playground playground() throws CommandFailure {
        Playground found = openPlayground();
        if (found == null) {
            throw new CommandFailure("there is no local cluster in " + directory() + "; 'quorate up' makes one"
                    + (isChosen() ? ", there with" + option() : ""));
        }
        return found;
    }

    /** The node with the id, which must be one of the local cluster. */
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

    /** The node's daemon, which must run. */
    public ProcessHandle daemon(LocalNode node) throws CommandFailure {
        return node.process()
                .orElseThrow(() -> new CommandFailure(node.name() + " does not run; " + command("start " + node.id())));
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

    /** Starts the node's part of the cluster file system, mounted if that is possible. One that runs already is returned: it connects to a new daemon by itself. */
    public ProcessHandle startFiles(LocalNode node) throws CommandFailure {
        ProcessHandle running = node.files().process().orElse(null);
        if (running != null) {
            return running;
        }
        String launcher = System.getProperty("org.quorate.launcher");
        if (launcher == null) {
            throw new CommandFailure("the file system can only be started through the quorate launcher");
        }
        try {
            return node.files()
                    .start(Path.of(launcher), LocalFiles.obstacle().isEmpty())
                    .toHandle();
        } catch (IOException failed) {
            throw new CommandFailure("cannot start the file system of " + node.name() + ": " + failed.getMessage());
        }
    }

    /** Ends the node's part of the cluster file system, if it runs; in order, or by SIGKILL. */
    public static void endFiles(LocalNode node, boolean inOrder, Duration patience)
            throws CommandFailure, InterruptedException {
        for (ProcessHandle files : node.files().processes()) {
            boolean ended = inOrder ? LocalNode.stop(files, patience) : LocalNode.kill(files, patience);
            if (!ended && files.isAlive() && !LocalNode.kill(files, patience)) {
                throw new CommandFailure("process " + files.pid() + " could not be ended");
            }
        }
        try {
            node.files().takeAwayMount();
        } catch (IOException stays) {
            throw new CommandFailure(String.valueOf(stays.getMessage()));
        }
    }

    /** Prints what corosync-quorumtool -s would on the node; returns its exit status. */
    public static int quorumStatus(LocalNode node) {
        return new QuorumTool(Target.environmentOf(node::connect)).run(List.of("-s"));
    }

    /** Tells every change until the process is ended. */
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
