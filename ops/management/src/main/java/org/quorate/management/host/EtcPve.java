package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.host.StandardPaths;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.spi.FileAccess;

/** The cluster file system through its mount, be it Quorate's or the original (spec 70 §3). */
public final class EtcPve {
    public static final Path ROOT = StandardPaths.ETC_PVE;
    public static final Path PRIVATE = ROOT.resolve("priv");
    public static final Path NODES = ROOT.resolve("nodes");
    public static final Path COROSYNC_CONF = ROOT.resolve("corosync.conf");
    /** Proxmox's temporary files end in {@code .tmp.PID}, too, so ours also name their author. */
    private static final String TEMPORARY = ".pvecm.tmp.";

    private static final Path LOCAL = ROOT.resolve("local");

    private final Machine machine;
    private final FileAccess files;

    EtcPve(Machine machine) {
        this.machine = machine;
        this.files = machine.files();
    }

    public boolean isMounted() throws IOException {
        return files.isLink(LOCAL);
    }

    /** Without it the directory looks like a tree with nothing in it. */
    public void requireMount() throws IOException {
        if (!isMounted()) {
            throw new Refusal("pve configuration filesystem (pmxcfs) not mounted");
        }
    }

    public boolean isQuorate() throws IOException {
        return files.status(LOCAL, false)
                .filter(local -> local.type() == FileAccess.Type.LINK && local.isWritableByOwner())
                .isPresent();
    }

    public void requireQuorum() throws IOException {
        if (!isQuorate()) {
            throw new Refusal("cluster not ready - no quorum?");
        }
    }

    /** Returns when a change has gone through all members, which then have one tree. */
    public void awaitWritable(int seconds) throws IOException {
        if (!machine.time().upTo(seconds, () -> isQuorate() && takesAChange())) {
            throw new Refusal(
                    ROOT + " cannot be written after " + seconds + " s; see 'journalctl -u corosync -u pve-cluster'");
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

    /** An empty one outside of a cluster. */
    public ClusterConf conf() throws IOException {
        return ClusterConf.parse(COROSYNC_CONF.toString(), files.bytes(COROSYNC_CONF));
    }

    public ClusterConf requireCluster() throws IOException {
        if (!isInCluster()) {
            throw new Refusal(
                    Refusal.Kind.NO_CLUSTER,
                    "Error: Corosync config '" + COROSYNC_CONF + "' does not exist - is this node part of a cluster?");
        }
        return conf();
    }

    /** Nobody sees half of it, and it is on this node's disk before what it replaces elsewhere goes. */
    public void write(Path file, byte[] content) throws IOException {
        files.createParents(file);
        Path temporary = temporary(file);
        files.write(temporary, content);
        files.rename(temporary, file);
        files.sync(file);
    }

    public void write(Path file, String text) throws IOException {
        write(file, text.getBytes(SurrogateEscape.CHARSET));
    }

    /** Not by the pid, which a process on another node may have, too. */
    private Path temporary(Path file) {
        return file.resolveSibling(
                file.getFileName() + TEMPORARY + machine.random().nextInt(Integer.MAX_VALUE));
    }

    /** Deletes the temporary files that killed commands of any node have left before that time. They may hold private keys. */
    public void deleteTemporaryFiles(Instant olderThan) throws IOException {
        for (Path path : files.walk(ROOT)) {
            if (isTemporary(path) && files.status(path).mtime().toInstant().isBefore(olderThan)) {
                files.deleteIfExists(path);
            }
        }
    }

    /** Returns whether {@link #write} has made this file, and it has not been renamed yet. */
    public static boolean isTemporary(Path file) {
        return String.valueOf(file.getFileName()).contains(TEMPORARY);
    }

    /** File by file, for a directory with something in it cannot be renamed here. Goes on where it was interrupted. */
    public void moveAll(Path from, Path to) throws IOException {
        for (Path path : files.walk(from)) {
            Path target = to.resolve(from.relativize(path));
            if (files.isDirectory(path)) {
                files.createDirectories(target);
            } else {
                files.rename(path, target);
            }
        }
        // only what is empty: somebody may have put a file there meanwhile
        for (Path left : files.walk(from).reversed()) {
            if (files.isDirectory(left)) {
                files.delete(left);
            }
        }
    }

    /** The files of guests below {@link #NODES} or a node's directory (spec 70 §3.8). */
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
