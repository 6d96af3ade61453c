package org.quorate.system.api;

import java.nio.file.Path;
import java.time.Duration;
import org.quorate.client.Cluster;
import org.quorate.client.PeerLinks;
import org.quorate.embedded.EmbeddedNode;
import org.quorate.embedded.EmbeddedSettings;
import org.quorate.system.Deadline;

/**
 * An application that embeds a node. It waits for its ring, and then does what the other programs of this package do
 * through a daemon.
 */
public final class EmbeddedProcess {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** Large messages are sent without delay once the path MTU has been discovered to exceed this size. */
    private static final int ETHERNET_MTU = 1300;

    private EmbeddedProcess() {}

    /**
     * Takes these arguments: the corosync.conf, the number of nodes to wait for, and either {@code stories}, or
     * {@code talk} with the numbers of members and messages.
     */
    public static void main(String[] arguments) throws Exception {
        Path configuration = Path.of(arguments[0]);
        int nodes = Integer.parseInt(arguments[1]);
        try (EmbeddedNode node = EmbeddedNode.start(EmbeddedSettings.of(configuration))) {
            awaitRing(node, nodes);
            switch (arguments[2]) {
                case "stories" -> ApiStories.runAll(node::connect);
                case "talk" ->
                    ApiTalker.talk(Integer.parseInt(arguments[3]), Integer.parseInt(arguments[4]), node::connect);
                default -> throw new IllegalArgumentException(arguments[2]);
            }
        }
    }

    private static void awaitRing(EmbeddedNode node, int nodes) {
        try (Cluster cluster = node.connect()) {
            Deadline.in(PATIENCE).await("quorum", () -> {
                var quorum = cluster.quorum();
                return quorum.quorate() && quorum.nodes().size() == nodes;
            });
            for (int peer : cluster.quorum().nodes()) {
                if (peer != node.nodeId()) {
                    Deadline.in(PATIENCE)
                            .await(
                                    "the path MTU",
                                    () -> mtu(cluster.administration().links(peer)) > ETHERNET_MTU);
                }
            }
        }
    }

    private static int mtu(PeerLinks links) {
        return links.links().getFirst().mtu();
    }
}
