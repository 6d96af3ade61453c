package org.quorate.management.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;

/** The cluster file system through its mount, be it Quorate's or the original (spec 70 §3). */
public final class EtcPve {
    public static final Path ROOT = Path.of("/etc/pve");
    public static final Path PRIVATE = ROOT.resolve("priv");
    public static final Path NODES = ROOT.resolve("nodes");
    public static final Path COROSYNC_CONF = ROOT.resolve("corosync.conf");
    private static final Path LOCAL = ROOT.resolve("local");

    private EtcPve() {}

    public static boolean isMounted() {
        return Files.isSymbolicLink(LOCAL);
    }

    /** Without it the directory looks like a tree with nothing in it. */
    public static void requireMount() throws Refusal {
        if (!isMounted()) {
            throw new Refusal("pve configuration filesystem (pmxcfs) not mounted");
        }
    }

    public static boolean isQuorate() throws IOException {
        return isMounted()
                && Files.getPosixFilePermissions(LOCAL, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OWNER_WRITE);
    }

    public static void requireQuorum() throws IOException {
        if (!isQuorate()) {
            throw new Refusal("cluster not ready - no quorum?");
        }
    }

    /** Returns when a change has gone through all members, which then have one tree. */
    public static void awaitWritable(int seconds) throws IOException {
        if (!Waiting.upTo(seconds, () -> isQuorate() && takesAChange())) {
            throw new Refusal(
                    ROOT + " cannot be written after " + seconds + " s; see 'journalctl -u corosync -u pve-cluster'");
        }
    }

    private static boolean takesAChange() throws IOException {
        try {
            Files.delete(Files.createFile(temporary(ROOT.resolve("pvecm"))));
            return true;
        } catch (FileSystemException notYet) {
            return false;
        }
    }

    public static boolean isInCluster() {
        return Files.isRegularFile(COROSYNC_CONF);
    }

    /** An empty one outside of a cluster. */
    public static ClusterConf conf() throws IOException {
        return ClusterConf.parse(COROSYNC_CONF.toString(), FileTrees.bytes(COROSYNC_CONF));
    }

    public static ClusterConf requireCluster() throws IOException {
        if (!isInCluster()) {
            throw new Refusal(
                    Refusal.Kind.NO_CLUSTER,
                    "Error: Corosync config '" + COROSYNC_CONF + "' does not exist - is this node part of a cluster?");
        }
        return conf();
    }

    /** Nobody sees half of it, and it is on this node's disk before what it replaces elsewhere goes. */
    public static void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.move(Files.write(temporary(file), content), file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel written = FileChannel.open(file)) {
            written.force(true);
        }
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(SurrogateEscape.CHARSET));
    }

    /** Not by the pid, which a process on another node may have, too. */
    private static Path temporary(Path file) {
        return file.resolveSibling(
                file.getFileName() + ".tmp." + ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
    }

    /** File by file, for a directory with something in it cannot be renamed here. Goes on where it was interrupted. */
    public static void moveAll(Path from, Path to) throws IOException {
        for (Path path : FileTrees.walk(from)) {
            Path target = to.resolve(from.relativize(path));
            if (Files.isDirectory(path)) {
                Files.createDirectories(target);
            } else {
                Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        // only what is empty: somebody may have put a file there meanwhile
        for (Path left : FileTrees.walk(from).reversed()) {
            if (Files.isDirectory(left)) {
                Files.delete(left);
            }
        }
    }

    /** The files of guests below {@link #NODES} or a node's directory (spec 70 §3.8). */
    public static List<Path> guests(Path below) throws IOException {
        return FileTrees.files(below).stream().filter(EtcPve::isGuest).toList();
    }

    public static boolean isGuest(Path file) {
        return NODES.relativize(file).toString().matches("[^/]+/(qemu-server|lxc|openvz)/[1-9][0-9]*\\.conf");
    }

    public static void makeNodeDirectories(String node) throws IOException {
        Files.createDirectories(PRIVATE);
        for (String name : List.of("lxc", "qemu-server", "openvz", "priv")) {
            Files.createDirectories(NODES.resolve(node).resolve(name));
        }
    }
}
