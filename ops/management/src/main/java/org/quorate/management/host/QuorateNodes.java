package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.host.PeerClient;

/**
 * The nodes that have Quorate installed, as an empty file for each in {@code /etc/pve}. The other members run Proxmox's stack. Release 1.1.1
 * asks only a listed node for its proof, and would send any other a ticket that it does not accept.
 */
public final class QuorateNodes {
    public static final String PATH = "priv/proving-nodes";

    private QuorateNodes() {}

    public static Path entry(String node) {
        return EtcPve.ROOT.resolve(PATH, PeerClient.Peer.hostNameOf(node));
    }

    /** Returns whether this node is a member that can write, and is not listed. */
    public static boolean lacks(ManagedHost host) throws IOException {
        // A node without its directory may be about to receive the cluster's files, and must not write before that.
        return !host.files().exists(entry(host.name()))
                && host.etcPve().members().isInQuorateCluster()
                && host.etcPve().isQuorate()
                && host.files().isDirectory(EtcPve.NODES.resolve(host.name()));
    }

    public static void add(ManagedHost host) throws IOException {
        if (!host.files().exists(entry(host.name()))) {
            host.files().createParents(entry(host.name()));
            host.files().write(entry(host.name()), "");
        }
    }
}
