package org.quorate.diagnosis.transport;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.host.ProductVersion;

/**
 * Gets the cluster's facts, or the report about them, from a {@link DoctorSocketServer}. If no server answers promptly, it does the work in this
 * process.
 */
public final class DoctorSocketClient implements ClusterFactsCollector {
    private static final Duration GREETING = Duration.ofMillis(700);
    /** The time that is reserved for transferring the answer. */
    private static final int MARGIN_MS = 200;

    /** The time that a server may need for the checks after the last answer, if they run cold on a busy machine. */
    private static final int CHECKS_MS = 1500;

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
            if (ask(server, probeDeadline, null) == DoctorSocketServer.FACTS_GREETING) {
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

    @Override
    public RenderedReport report(Duration length, ReportRequest request, RenderedReport.Renderer renderer) {
        ProbeDeadline probeDeadline = ProbeDeadline.of(length);
        int greeting;
        try (SocketChannel server = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            greeting = ask(server, probeDeadline, request);
            if (greeting == DoctorSocketServer.REPORT_GREETING) {
                DataInputStream in = new DataInputStream(Channels.newInputStream(server));
                return probeDeadline
                        .less(-CHECKS_MS)
                        .await(ProbeDeadline.begin("answer", () -> RenderedReport.readFrom(in)));
            }
        } catch (IOException noService) {
            return otherwise.report(rest(probeDeadline), request, renderer);
        }
        // A service of another version still provides the facts.
        return greeting == DoctorSocketServer.FACTS_GREETING
                ? renderer.render(take(rest(probeDeadline)), request)
                : otherwise.report(rest(probeDeadline), request, renderer);
    }

    /** Asks for a report, or without a request for the facts. Returns the greeting, or -1 if the server has hung up. */
    private int ask(SocketChannel server, ProbeDeadline probeDeadline, @Nullable ReportRequest request)
            throws IOException {
        return ProbeDeadline.of(GREETING).await(ProbeDeadline.begin("greeting", () -> {
            server.connect(UnixDomainSocketAddress.of(socket));
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(server)));
            out.writeByte((asksOthers ? DoctorSocketServer.ASKS_OTHERS : 0)
                    | (request == null ? 0 : DoctorSocketServer.WANTS_REPORT));
            out.writeInt(probeDeadline.less(MARGIN_MS).leftMs());
            if (request != null) {
                out.writeUTF(ProductVersion.current());
                request.writeTo(out);
            }
            out.flush();
            return Channels.newInputStream(server).read();
        }));
    }

    /** Returns the time limit for the fallback. If the service exited halfway, a late answer is better than none. */
    private static Duration rest(ProbeDeadline probeDeadline) {
        return Collections.max(List.of(probeDeadline.left(), NodeFactsCollector.USUAL_BUDGET));
    }
}
