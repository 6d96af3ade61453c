package org.quorate.cli.fs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.localcluster.LocalPmxcfsProcess;
import org.quorate.cli.selection.HostClusterDetector;
import org.quorate.cli.selection.LocalClusterOption;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.management.host.Durability;
import org.quorate.management.host.StaleFiles;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.linux.LinuxPmxcfsControl;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.pmxcfs.backup.TreeView;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.RefusedException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a running pmxcfs or its database. */
final class PmxcfsTargetOptions {
    @Option(
            names = "--socket",
            paramLabel = "FILE",
            description = "The control socket of pmxcfs (the machine's own is /run/pve-cluster/control.sock).")
    private @Nullable Path socket;

    @Option(
            names = "--node",
            paramLabel = "N",
            description =
                    "Use node N of the local test cluster ('quorate up'). Default: the machine's own pmxcfs if the"
                            + " machine belongs to a cluster, otherwise the first running test node.")
    private @Nullable Integer node;

    @Mixin
    private final LocalClusterOption local = new LocalClusterOption();

    private final HostClusterDetector machine = HostClusterDetector.here();

    @Option(
            names = "--database",
            paramLabel = "FILE",
            description =
                    "Read the database of a pmxcfs that is not running, for example /var/lib/pve-cluster/config.db.")
    private @Nullable Path database;

    /** Connects to the running pmxcfs. */
    FileSystemClient connect() throws IOException, CommandFailure {
        if (database != null) {
            throw new IOException("--database is read-only and works only with ls, cat,"
                    + " log PATH, show, export, backup and verify; leave it out");
        }
        return running();
    }

    private FileSystemClient running() throws IOException, CommandFailure {
        return connect(chosenSocket());
    }

    private Path chosenSocket() throws CommandFailure {
        if (node == null && socket != null) {
            return socket;
        }
        return isMachines() ? machine.filesSocket() : files().socket();
    }

    PmxcfsControl control() throws CommandFailure {
        return new LinuxPmxcfsControl(chosenSocket());
    }

    /** Throws if writes wait for a node with newer files. */
    void requireCurrentFiles() throws IOException, CommandFailure {
        StaleFiles.requireNoWait(control(), LinuxManagedHost.INSTANCE.time());
    }

    /** Waits until the changes of the command are durable. */
    void sync() throws IOException, CommandFailure {
        Durability.REQUIRED.ensure(control(), System.err::println);
    }

    /** Returns the failure of a command, with the nodes that are awaited if it has timed out for that reason. */
    CommandFailure failure(Exception cause) throws CommandFailure {
        boolean isTimeout = cause instanceof RefusedException refused && refused.errno() == Errno.EBUSY.number();
        String notice = isTimeout
                ? StaleFiles.notice(control()).map(text -> '\n' + text).orElse("")
                : "";
        return new CommandFailure(cause.getMessage() + notice);
    }

    private FileSystemClient connect(Path chosen) throws IOException, CommandFailure {
        try {
            return FileSystemClient.connect(chosen);
        } catch (IOException e) {
            boolean machines = chosen.equals(machine.filesSocket());
            throw new IOException(
                    "cannot connect to Quorate's pmxcfs at " + chosen + " (" + e.getMessage()
                            + "): is 'quorate pmxcfs' running here?" + (machines ? local.insteadOfMachine() : ""),
                    e);
        }
    }

    /**
     * Returns whether the machine's own pmxcfs is meant. It is the default, unless the machine has no cluster and a
     * local cluster is running.
     */
    private boolean isMachines() throws CommandFailure {
        return node == null && !local.isChosen() && (machine.exists() || !local.isRunning());
    }

    /** Returns the pmxcfs of the selected node of the local cluster. */
    private LocalPmxcfsProcess files() throws CommandFailure {
        return (node == null ? local.firstRunning() : LocalClusterOption.node(local.cluster(), node)).files();
    }

    /** Returns the database to restore: the one that was named, the selected node's, or the machine's. */
    Path database() throws CommandFailure {
        if (database != null) {
            return database;
        }
        if (node == null && local.isChosen()) {
            throw new CommandFailure(ExitCode.USAGE, "each node of a local cluster has its own database; add --node N");
        }
        return node == null ? machine.filesDatabase() : files().database();
    }

    /** Returns the database of the tree that {@link #view} reads: the one that was named, or that of the running process. */
    Path databaseInUse() throws IOException, RefusedException, CommandFailure {
        if (database != null) {
            if (!Files.isReadable(database)) {
                throw new IOException(database + " does not exist or is not readable");
            }
            return database;
        }
        try (FileSystemClient client = running()) {
            return client.database();
        }
    }

    /**
     * Returns a view of the pmxcfs that uses {@link #database}, or {@code null} if it is not running or does not
     * answer.
     */
    @Nullable
    TreeView runningView() {
        try {
            return TreeView.of(node == null ? connect(socket == null ? machine.filesSocket() : socket) : running());
        } catch (IOException | CommandFailure none) {
            // It may be the pmxcfs of Proxmox VE, or one whose socket is in another directory.
            return null;
        }
    }

    /** Returns the tree to read: that of the named database, or of the running pmxcfs. */
    TreeView view() throws IOException, RefusedException, CommandFailure {
        if (database == null) {
            control().warnIfStale(System.err::println);
        }
        return database == null ? TreeView.of(connect()) : TreeView.stored(database);
    }
}
