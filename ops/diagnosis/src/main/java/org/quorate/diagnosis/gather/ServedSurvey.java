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
 * Gets the cluster's facts from a {@link SurveyServer}. If no server answers promptly, it collects them in this
 * process.
 */
public final class ServedSurvey implements Survey {
    private static final Duration GREETING = Duration.ofMillis(700);
    /** The time that is reserved for transferring the answer. */
    private static final int MARGIN_MS = 200;

    private final Path socket;
    private final boolean asksOthers;
    private final Survey otherwise;

    public ServedSurvey(Path socket, boolean asksOthers, Survey otherwise) {
        this.socket = socket;
        this.asksOthers = asksOthers;
        this.otherwise = otherwise;
    }

    @Override
    public ClusterFacts take(Duration length) {
        Budget budget = Budget.of(length);
        try (SocketChannel server = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            InputStream in = Channels.newInputStream(server);
            if (Budget.of(GREETING).await(Budget.begin("greeting", () -> ask(server, budget) ? in.read() : -1))
                    == '\n') {
                Future<byte[]> answer = Budget.begin("answer", in::readAllBytes);
                // Creating the reader now lets Jackson analyze the records while the server works.
                var reader = FactsJson.MAPPER.readerFor(ClusterFacts.class);
                return reader.readValue(budget.less(-2 * MARGIN_MS).await(answer));
            }
        } catch (IOException noService) {
            return otherwise.take(rest(budget));
        }
        return otherwise.take(rest(budget));
    }

    private boolean ask(SocketChannel server, Budget budget) throws IOException {
        server.connect(UnixDomainSocketAddress.of(socket));
        ByteBuffer request = ByteBuffer.allocate(SurveyServer.REQUEST_BYTES)
                .put((byte) (asksOthers ? 1 : 0))
                .putInt(budget.less(MARGIN_MS).leftMs());
        return server.write(request.flip()) == SurveyServer.REQUEST_BYTES;
    }

    /** Returns the time limit for the fallback. If the service exited halfway, a late answer is better than none. */
    private static Duration rest(Budget budget) {
        return Collections.max(List.of(budget.left(), Gatherer.USUAL_BUDGET));
    }
}
