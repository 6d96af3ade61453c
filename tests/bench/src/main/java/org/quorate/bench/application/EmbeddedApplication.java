package org.quorate.bench.application;

import java.nio.file.Path;
import java.time.Duration;
import org.quorate.client.Cluster;
import org.quorate.client.ConnectOptions;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.embedded.EmbeddedNode;
import org.quorate.embedded.EmbeddedSettings;
import org.quorate.system.CpgClient;

/** A benchmark application that embeds a Quorate node. */
public final class EmbeddedApplication implements GroupListener {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final LineProtocol lines = new LineProtocol();

    private EmbeddedApplication() {}

    /** Takes the path of the corosync.conf as its only argument. */
    public static void main(String[] arguments) throws Exception {
        EmbeddedApplication application = new EmbeddedApplication();
        try (EmbeddedNode node = EmbeddedNode.start(EmbeddedSettings.of(Path.of(arguments[0])))) {
            application.lines.serve(group -> {
                Cluster cluster = node.connect(ConnectOptions.DEFAULT.withConnectTimeout(PATIENCE));
                cluster.awaitQuorate(PATIENCE);
                return cluster.join(group, application)::send;
            });
        }
    }

    @Override
    public void onMessage(GroupMessage message) {
        byte[] content = message.content();
        lines.onMessage(content, 0, content.length);
    }

    @Override
    public void onChange(GroupChange change) {
        lines.onMembers(change.members().stream()
                .map(member -> new CpgClient.Member(member.nodeId(), member.pid()))
                .toList());
    }
}
