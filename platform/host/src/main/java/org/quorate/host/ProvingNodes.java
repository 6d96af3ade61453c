package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.quorate.base.IpAddress;

/**
 * The local copy of the list of nodes that give a {@link PeerProof}. Only for a node that is not listed do the others fall back to the
 * requests of release 1.0. The list decides that, and never the answer of the node, because an impostor would claim to be old.
 *
 * <p>The copy has one name on each line. It serves the programs that must work while {@code /etc/pve} hangs or is not mounted.
 */
public final class ProvingNodes {
    /** The list itself, below {@code /etc/pve}. It has an empty file with the name of each node. */
    public static final String PATH = "priv/proving-nodes";

    public static final Path DIRECTORY = StandardPaths.ETC_PVE.resolve(PATH);

    public static final Path LOCAL_COPY = Path.of("/var/lib/quorate/proving-nodes");

    private ProvingNodes() {}

    /** Returns whether this machine's copy lists a node. A copy that cannot be read lists all. */
    static boolean lists(String node) {
        try {
            return lists(new String(Files.readAllBytes(LOCAL_COPY), UTF_8), node);
        } catch (IOException e) {
            return !(e instanceof NoSuchFileException);
        }
    }

    /** Returns whether the text of a copy lists a node. */
    public static boolean lists(String copy, String node) {
        return copy.lines().anyMatch(hostNameOf(node)::equals);
    }

    /** Returns the name by which a node of corosync.conf knows itself, which has no domain. */
    public static String hostNameOf(String listed) {
        return IpAddress.parse(listed) == null ? HostName.withoutDomain(listed) : listed;
    }
}
