package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.quorate.base.RandomSource;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.ha.store.Members;
import org.quorate.ha.store.PveMount;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.spi.FileAccess;

/** Accesses the cluster file system through its mount, whether Quorate or Proxmox's pmxcfs provides it (spec 70 §3). */
public final class EtcPve {
    public static final Path ROOT = StandardPaths.ETC_PVE;
    public static final Path PRIVATE = ROOT.resolve("priv");
    public static final Path ALERT_TARGETS = PRIVATE.resolve("alerts.json");
    public static final Path NODES = ROOT.resolve("nodes");
    public static final Path MEMBERS = ROOT.resolve(Members.FILE);
    public static final Path COROSYNC_CONF = ROOT.resolve("corosync.conf");
    public static final Path CLUSTER_ID = ROOT.resolve(ClusterId.PATH.toString());
    public static final String NOT_MOUNTED = "pve configuration filesystem (pmxcfs) not mounted";
    /**
     * The infix of temporary file names. Proxmox's temporary files also end in {@code .tmp.PID}, so these names
     * additionally contain {@code pvecm}.
     */
    private static final String TEMPORARY = ".pvecm.tmp.";

    private static final Path LOCAL = ROOT.resolve(PveMount.LOCAL_LINK);

    private final ManagedHost managedHost;
    private final FileAccess files;

    EtcPve(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    public boolean isMounted() throws IOException {
        return files.isLink(LOCAL);
    }

    /**
     * Throws if the file system is not mounted. Without this check, the mount point would look like an empty
     * {@code /etc/pve}.
     */
    public void requireMount() throws IOException {
        if (!isMounted()) {
            throw new OperationException(NOT_MOUNTED);
        }
    }

    public boolean isQuorate() throws IOException {
        return files.status(LOCAL, false)
                .filter(local -> local.type() == FileAccess.Type.LINK && local.isWritableByOwner())
                .isPresent();
    }

    /** Returns the content of {@code .members}, or {@link Members#NONE} if nothing is mounted. */
    public Members members() throws IOException {
        return Members.parse(files.text(MEMBERS));
    }

    /** Throws if this node has no quorum, or waits for a node with newer files. */
    public void requireWritable() throws IOException {
        requireQuorum();
        requireCurrentFiles();
    }

    void requireQuorum() throws IOException {
        if (!isQuorate()) {
            throw new OperationException("cluster not ready - no quorum?");
        }
    }

    /** Throws if this node waits for a node with newer files. */
    public void requireCurrentFiles() throws IOException {
        StaleFiles.requireNoWait(managedHost.pmxcfs(), managedHost.time());
    }

    /**
     * Waits until a write has gone through all members, which proves that their copies of {@code /etc/pve} are in sync.
     */
    public void awaitWritable() throws IOException {
        int seconds = managedHost.ringSeconds();
        if (!managedHost.time().waitUntil(seconds, () -> isQuorate() && takesAChange())) {
            throw new OperationException(ROOT + " is still not writable after " + seconds
                    + " s; see 'journalctl -u corosync -u pve-cluster'");
        }
    }

    private boolean takesAChange() throws IOException {
        try {
            Path probe = temporary(ROOT.resolve("probe"));
            files.createFile(probe);
            files.delete(probe);
            return true;
        } catch (FileSystemException notYet) {
            return false;
        }
    }

    public boolean isInCluster() throws IOException {
        return files.isFile(COROSYNC_CONF);
    }

    /** Returns the cluster's corosync.conf, or an empty one if this node is not in a cluster. */
    public EditableCorosyncConf conf() throws IOException {
        return EditableCorosyncConf.parse(COROSYNC_CONF.toString(), files.bytes(COROSYNC_CONF));
    }

    public EditableCorosyncConf requireCluster() throws IOException {
        if (!isInCluster()) {
            throw new OperationException(
                    OperationException.Kind.NO_CLUSTER,
                    "Error: Corosync config '" + COROSYNC_CONF + "' does not exist - is this node part of a cluster?");
        }
        return conf();
    }

    /** Writes a file atomically. The change is durable only after a {@link #sync} or the end of the command. */
    public void write(Path file, byte[] content) throws IOException {
        files.createParents(file);
        Path temporary = temporary(file);
        files.write(temporary, content);
        files.rename(temporary, file);
    }

    public void write(Path file, String text) throws IOException {
        write(file, text.getBytes(SurrogateEscape.CHARSET));
    }

    /** Makes all changes durable, so that the caller can delete a local copy of the data or the record of its work. */
    public void sync() throws IOException {
        Durability.REQUIRED.ensure(managedHost.pmxcfs(), _ -> {});
    }

    /** Does the same where quorum may be missing. The sync at the end of the command reports a lasting failure. */
    public void syncIfPossible() throws IOException {
        Durability.BEST_EFFORT.ensure(managedHost.pmxcfs(), _ -> {});
    }

    /**
     * Returns a random temporary name. The process id would not be unique, because a process on another node may have
     * the same one.
     */
    private Path temporary(Path file) {
        return temporary(file, managedHost.random());
    }

    /** Returns a temporary name beside a file, which {@link #deleteTemporaryFiles} recognizes. */
    public static Path temporary(Path file, RandomSource random) {
        return file.resolveSibling(file.getFileName() + TEMPORARY + random.nextInt(Integer.MAX_VALUE));
    }

    /**
     * Deletes the temporary files that killed commands on any node left behind before the given time. They may contain
     * private keys.
     */
    public void deleteTemporaryFiles(Instant olderThan) throws IOException {
        for (Path path : files.walk(ROOT)) {
            if (isTemporary(path) && files.status(path).mtime().toInstant().isBefore(olderThan)) {
                files.deleteIfExists(path);
            }
        }
    }

    /** Returns whether this is a file that {@link #write} has created and not yet renamed. */
    public static boolean isTemporary(Path file) {
        return String.valueOf(file.getFileName()).contains(TEMPORARY);
    }

    /**
     * Moves a directory one file at a time, because pmxcfs cannot rename a directory that is not empty. The same call
     * continues an interrupted move.
     */
    public void moveAll(Path from, Path to) throws IOException {
        for (Path path : files.walk(from)) {
            Path target = to.resolve(from.relativize(path));
            if (files.isDirectory(path)) {
                files.createDirectories(target);
            } else {
                files.rename(path, target);
            }
        }
        // Only empty directories are deleted, because somebody may have created a file in the meantime.
        for (Path left : files.walk(from).reversed()) {
            if (files.isDirectory(left)) {
                files.delete(left);
            }
        }
    }

    /** Returns the guest configuration files below {@link #NODES} or below a node's directory (spec 70 §3.8). */
    public List<Path> guests(Path below) throws IOException {
        return files.filesBelow(below).stream().filter(EtcPve::isGuest).toList();
    }

    public static boolean isGuest(Path file) {
        return NODES.relativize(file).toString().matches("[^/]+/(qemu-server|lxc|openvz)/[1-9][0-9]*\\.conf");
    }

    public void makeNodeDirectories(String node) throws IOException {
        files.createDirectories(PRIVATE);
        for (String name : List.of("lxc", "qemu-server", "openvz", "priv")) {
            files.createDirectories(NODES.resolve(node).resolve(name));
        }
    }
}
