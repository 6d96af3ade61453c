package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.posix.file.DurableFile;

/**
 * Which cluster the tree of this node belongs to, kept in a file beside the data base: the cluster's name, and a checksum of
 * its ring's key or, where none can be read, of its nodes. The cluster engine that answers on this machine may be another cluster's.
 */
public final class HomeCluster {
    private static final String MODE = "rw-------";
    private static final Pattern FORM = Pattern.compile("name: (.*)\nring: ([0-9a-f]{64})\n");
    private static final Pattern NAME = Pattern.compile("(?m)^\\s*cluster_name\\s*:\\s*(.*?)\\s*$");

    /** What an engine's cluster is to the tree. */
    enum Relation {
        /** Its own. */
        HOME,
        /** Its name is right, and its key is not that of last time, or there is none and the nodes are others: the others' tree will tell. */
        DOUBTFUL,
        /** Another one. */
        FOREIGN
    }

    private record Known(String name, String ring) {}

    private final Path file;
    private final boolean isNewTree;
    private final Supplier<byte[]> corosyncConf;
    private final LogSink log;
    private @Nullable Known known;

    /**
     * That of a node's tree.
     *
     * @param file where it is kept
     * @param isNewTree whether there was no data base before: then the tree belongs nowhere yet, whatever the file says
     * @param corosyncConf of the tree, as it is now; empty if it has none
     */
    public HomeCluster(Path file, boolean isNewTree, Supplier<byte[]> corosyncConf, LogSink log) {
        this.file = file;
        this.isNewTree = isNewTree;
        this.corosyncConf = corosyncConf;
        this.log = log;
        this.known = isNewTree ? null : read();
    }

    private @Nullable Known read() {
        try {
            Matcher matcher = FORM.matcher(Files.readString(file));
            return matcher.matches() ? new Known(matcher.group(1), matcher.group(2)) : null;
        } catch (NoSuchFileException none) {
            return null;
        } catch (IOException e) {
            log.log(Domain.MAIN, Level.WARNING, "unable to read '%s' - %s".formatted(file, e.getMessage()));
            return null;
        }
    }

    /** Of a data base that the original or an earlier version has left, its own {@code corosync.conf} says where it belongs. */
    Relation relationTo(ClusterInformation engine, byte[] key) {
        Known home = known;
        if (home == null && isNewTree) {
            return Relation.HOME;
        }
        String configured = configuredName();
        boolean isNamed = engine.name().equals(configured)
                || (home == null ? configured.isEmpty() : engine.name().equals(home.name()));
        if (!isNamed) {
            return Relation.FOREIGN;
        }
        return home != null && home.ring().equals(ring(engine, key)) ? Relation.HOME : Relation.DOUBTFUL;
    }

    /** The name by which people know it. */
    String name() {
        Known home = known;
        return home == null ? configuredName() : home.name();
    }

    private String configuredName() {
        Matcher matcher = NAME.matcher(new String(corosyncConf.get(), UTF_8));
        return matcher.find() ? matcher.group(1) : "";
    }

    /** The tree belongs to this cluster. */
    void remember(ClusterInformation engine, byte[] key) {
        Known now = new Known(engine.name(), ring(engine, key));
        if (now.equals(known)) {
            return;
        }
        known = now;
        try {
            DurableFile.replace(
                    file,
                    "name: %s\nring: %s\n".formatted(now.name(), now.ring()).getBytes(UTF_8),
                    MODE);
        } catch (IOException e) {
            log.log(Domain.MAIN, Level.WARNING, "Failed to write file '%s': %s".formatted(file, e.getMessage()));
        }
    }

    private static String ring(ClusterInformation engine, byte[] key) {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
        if (key.length == 0) {
            engine.nodes().stream()
                    .map(node -> Integer.toUnsignedString(node.nodeId()) + ' ' + node.name() + '\n')
                    .sorted()
                    .forEach(node -> digest.update(node.getBytes(UTF_8)));
        }
        digest.update(key);
        return HexFormat.of().formatHex(digest.digest());
    }
}
