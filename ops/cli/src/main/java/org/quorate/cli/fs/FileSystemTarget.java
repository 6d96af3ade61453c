package org.quorate.cli.fs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.playground.LocalFiles;
import org.quorate.cli.target.LocalCluster;
import org.quorate.cli.target.MachineCluster;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.pmxcfs.backup.TreeView;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.RefusedException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that say which file system. */
final class FileSystemTarget {
    @Option(
            names = "--socket",
            paramLabel = "FILE",
            description = "Control socket of pmxcfs (that of the machine's own: /run/pve-cluster/control.sock).")
    private @Nullable Path socket;

    @Option(
            names = "--node",
            paramLabel = "N",
            description =
                    "Node N of the local cluster made by 'quorate up'. Default: the machine's own file system if the"
                            + " machine belongs to a cluster, else that of the first node that runs.")
    private @Nullable Integer node;

    @Mixin
    private final LocalCluster local = new LocalCluster();

    private final MachineCluster machine = MachineCluster.here();

    @Option(
            names = "--database",
            paramLabel = "FILE",
            description =
                    "Read this data base, of a pmxcfs that does not run, for example /var/lib/pve-cluster/config.db.")
    private @Nullable Path database;

    /** The running file system. */
    FileSystemClient connect() throws IOException, CommandFailure {
        if (database != null) {
            throw new IOException(
                    "a data base is only read, by ls, cat, log PATH, show, export, backup and verify: leave out --database");
        }
        return running();
    }

    private FileSystemClient running() throws IOException, CommandFailure {
        if (node == null && socket != null) {
            return connect(socket);
        }
        return connect(isMachines() ? machine.filesSocket() : files().socket());
    }

    private FileSystemClient connect(Path chosen) throws IOException, CommandFailure {
        try {
            return FileSystemClient.connect(chosen);
        } catch (IOException e) {
            boolean machines = chosen.equals(machine.filesSocket());
            throw new IOException(
                    "no pmxcfs of ours at " + chosen + " (" + e.getMessage() + "): is 'quorate pmxcfs' running here?"
                            + (machines ? local.insteadOfMachine() : ""),
                    e);
        }
    }

    /** Whether the machine's own is meant: as for the ring's state, unless it has none and a local cluster runs. */
    private boolean isMachines() throws CommandFailure {
        return node == null && !local.isChosen() && (machine.exists() || !local.isRunning());
    }

    /** Of the node of the local cluster that is meant. */
    private LocalFiles files() throws CommandFailure {
        return (node == null ? local.firstRunning() : LocalCluster.node(local.playground(), node)).files();
    }

    /** The data base of a process that is to be restored: the one that was named, the node's, or the machine's. */
    Path database() throws CommandFailure {
        if (database != null) {
            return database;
        }
        if (node == null && local.isChosen()) {
            throw new CommandFailure(ExitCode.USAGE, "each node of a local cluster has a data base: add --node N");
        }
        return node == null ? machine.filesDatabase() : files().database();
    }

    /** Returns the database of the tree that {@link #view} reads: the one that was named, or that of the running process. */
    Path databaseInUse() throws IOException, RefusedException, CommandFailure {
        if (database != null) {
            if (!Files.isReadable(database)) {
                throw new IOException(database + " is not there or may not be read");
            }
            return database;
        }
        try (FileSystemClient client = running()) {
            return client.database();
        } catch (RefusedException refused) {
            if (refused.errno() != Errno.ENOSYS.number()) {
                throw refused;
            }
            throw new IOException("the running pmxcfs is of an earlier release, which keeps no trees", refused);
        }
    }

    /** The process of {@link #database}, if it runs and answers. */
    @Nullable
    TreeView runningView() {
        try {
            return TreeView.of(node == null ? connect(socket == null ? machine.filesSocket() : socket) : running());
        } catch (IOException | CommandFailure none) {
            // the original's, or one that has been given another directory for its socket
            return null;
        }
    }

    /** What is to be read. */
    TreeView view() throws IOException, RefusedException, CommandFailure {
        return database == null ? TreeView.of(connect()) : TreeView.stored(database);
    }
}
