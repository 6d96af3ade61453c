package org.example.modular;

import java.nio.file.Path;
import java.time.Duration;
import org.quorate.client.Cluster;
import org.quorate.client.Quorum;
import org.quorate.embedded.EmbeddedNode;
import org.quorate.embedded.EmbeddedSettings;

public final class Watcher {
    private Watcher() {}

    public static void main(String[] arguments) throws Exception {
        EmbeddedSettings settings = EmbeddedSettings.of(Path.of(arguments[0]));
        try (EmbeddedNode node = EmbeddedNode.start(settings);
                Cluster cluster = node.connect()) {
            Quorum quorum = cluster.awaitQuorate(Duration.ofSeconds(30));
            System.out.println("quorate with nodes " + quorum.nodes());
        }
    }
}
