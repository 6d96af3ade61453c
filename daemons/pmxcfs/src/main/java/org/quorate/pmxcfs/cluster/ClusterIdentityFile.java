package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.host.Sha256;
import org.quorate.posix.file.DurableFile;

/**
 * Records which cluster this node's tree belongs to, because the local corosync may belong to another one. A file next
 * to the database holds the cluster's name and a checksum of its authkey or, if no key can be read, of its nodes.
 */
public final class ClusterIdentityFile {
    private static final String MODE = "rw-------";
    private static final Pattern FORM = Pattern.compile("name: (.*)\nring: ([0-9a-f]{64})\n");
    private static final Pattern NAME = Pattern.compile("(?m)^\\s*cluster_name\\s*:\\s*(.*?)\\s*$");

    /** How corosync's cluster relates to the tree. */
    enum Relation {
        /** It is the tree's cluster. */
        HOME,
        /**
         * The name matches, but the key has changed, or there is no key and the nodes have changed. The other members'
         * trees will decide.
         */
        DOUBTFUL,
        /** It is another cluster. */
        FOREIGN
    }

    private record Known(String name, String ring) {}

    private final Path file;
    private final boolean isNewTree;
    private final Supplier<byte[]> corosyncConf;
    private final LogSink log;
    private @Nullable Known known;

    /**
     * Reads the record for a node's tree.
     *
     * @param file the file that holds the record
     * @param isNewTree whether there was no database before; the tree then belongs to no cluster yet, whatever the file
     *     says
     * @param corosyncConf supplies the tree's current corosync.conf; empty if it has none
     */
    public ClusterIdentityFile(Path file, boolean isNewTree, Supplier<byte[]> corosyncConf, LogSink log) {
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

    /**
     * Compares corosync's cluster with the tree's. For a database from pmxcfs or an earlier release, the tree's own
     * {@code corosync.conf} says where it belongs.
     */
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

    /** Returns the name of the tree's cluster. */
    String name() {
        Known home = known;
        return home == null ? configuredName() : home.name();
    }

    private String configuredName() {
        Matcher matcher = NAME.matcher(new String(corosyncConf.get(), UTF_8));
        return matcher.find() ? matcher.group(1) : "";
    }

    /** Records that the tree belongs to this cluster. */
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
        if (key.length > 0) {
            return Sha256.hex(key);
        }
        return Sha256.hex(engine.nodes().stream()
                .map(node -> Integer.toUnsignedString(node.nodeId()) + ' ' + node.name() + '\n')
                .sorted()
                .map(node -> node.getBytes(UTF_8))
                .toArray(byte[][]::new));
    }
}
