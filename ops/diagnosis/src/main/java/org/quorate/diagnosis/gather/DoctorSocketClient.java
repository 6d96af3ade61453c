package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import org.quorate.diagnosis.fact.ClusterFacts;

/**
 * Gets the cluster's facts from a {@link DoctorSocketServer}. If no server answers promptly, it collects them in this
 * process.
 */
public final class DoctorSocketClient implements ClusterFactsCollector {
    private static final Duration GREETING = Duration.ofMillis(700);
    /** The time that is reserved for transferring the answer. */
    private static final int MARGIN_MS = 200;

    private final Path socket;
    private final boolean asksOthers;
    private final ClusterFactsCollector otherwise;

    public DoctorSocketClient(Path socket, boolean asksOthers, ClusterFactsCollector otherwise) {
        this.socket = socket;
        this.asksOthers = asksOthers;
        this.otherwise = otherwise;
    }

    @Override
    public ClusterFacts take(Duration length) {
        ProbeDeadline probeDeadline = ProbeDeadline.of(length);
        try (SocketChannel server = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            InputStream in = Channels.newInputStream(server);
            if (ProbeDeadline.of(GREETING)
                            .await(ProbeDeadline.begin("greeting", () -> ask(server, probeDeadline) ? in.read() : -1))
                    == '\n') {
                Future<byte[]> answer = ProbeDeadline.begin("answer", in::readAllBytes);
                // Creating the reader now lets Jackson analyze the records while the server works.
                var reader = FactsJson.MAPPER.readerFor(ClusterFacts.class);
                return reader.readValue(probeDeadline.less(-2 * MARGIN_MS).await(answer));
            }
        } catch (IOException noService) {
            return otherwise.take(rest(probeDeadline));
        }
        return otherwise.take(rest(probeDeadline));
    }

    private boolean ask(SocketChannel server, ProbeDeadline probeDeadline) throws IOException {
        server.connect(UnixDomainSocketAddress.of(socket));
        ByteBuffer request = ByteBuffer.allocate(DoctorSocketServer.REQUEST_BYTES)
                .put((byte) (asksOthers ? 1 : 0))
                .putInt(probeDeadline.less(MARGIN_MS).leftMs());
        return server.write(request.flip()) == DoctorSocketServer.REQUEST_BYTES;
    }

    /** Returns the time limit for the fallback. If the service exited halfway, a late answer is better than none. */
    private static Duration rest(ProbeDeadline probeDeadline) {
        return Collections.max(List.of(probeDeadline.left(), NodeFactsCollector.USUAL_BUDGET));
    }
}
