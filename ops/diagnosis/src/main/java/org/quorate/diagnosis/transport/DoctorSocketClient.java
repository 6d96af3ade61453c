package org.quorate.diagnosis.transport;

import com.fasterxml.jackson.databind.ObjectReader;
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
import org.quorate.diagnosis.probe.Patience;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.host.ProductVersion;

/**
 * Gets the cluster's facts, or the report about them, from a {@link DoctorSocketServer}. If no server answers promptly, it does the work in this
 * process.
 */
public final class DoctorSocketClient implements ClusterFactsCollector.Waiting {
    private static final Duration GREETING = Duration.ofMillis(700);
    /** The time that is reserved for transferring the answer. */
    private static final int MARGIN_MS = 200;

    /** The time that a server may need for the checks after the last answer, if they run cold on a busy machine. */
    private static final int CHECKS_MS = 1500;

    /** The time that each report of progress grants the server. */
    private static final Duration AFTER_PROGRESS = Duration.ofSeconds(1);

    private final Path socket;
    private final boolean asksOthers;
    private final ClusterFactsCollector otherwise;

    public DoctorSocketClient(Path socket, boolean asksOthers, ClusterFactsCollector otherwise) {
        this.socket = socket;
        this.asksOthers = asksOthers;
        this.otherwise = otherwise;
    }

    @Override
    public ClusterFacts take(Duration length, Patience patience) {
        ProbeDeadline probeDeadline = patience.deadline(length);
        try (SocketChannel server = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            InputStream in = Channels.newInputStream(server);
            // Jackson analyzes the records while the server works.
            Future<ObjectReader> reader =
                    ProbeDeadline.begin("reader", () -> FactsJson.MAPPER.readerFor(ClusterFacts.class));
            if (ask(server, probeDeadline, patience, null) == DoctorSocketServer.FACTS_GREETING) {
                byte[] answer =
                        probeDeadline.withGrace(CHECKS_MS).await(ProbeDeadline.begin("answer", in::readAllBytes));
                return ProbeDeadline.of(Patience.DEFAULT_LIMIT).await(reader).readValue(answer);
            }
        } catch (IOException noService) {
            return otherwise.take(rest(probeDeadline), patience.until(probeDeadline));
        }
        return otherwise.take(rest(probeDeadline), patience.until(probeDeadline));
    }

    @Override
    public RenderedReport report(
            Duration length, Patience patience, ReportRequest request, RenderedReport.Renderer renderer) {
        ProbeDeadline probeDeadline = patience.deadline(length);
        int greeting;
        try (SocketChannel server = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            greeting = ask(server, probeDeadline, patience, request);
            if (greeting == DoctorSocketServer.REPORT_GREETING) {
                DataInputStream in = new DataInputStream(Channels.newInputStream(server));
                return probeDeadline
                        .withGrace(CHECKS_MS)
                        .await(ProbeDeadline.begin("answer", () -> RenderedReport.readFrom(in)));
            }
        } catch (IOException noService) {
            return otherwise.report(rest(probeDeadline), patience.until(probeDeadline), request, renderer);
        }
        // A service of another version still provides the facts.
        return greeting == DoctorSocketServer.FACTS_GREETING
                ? renderer.render(take(rest(probeDeadline), patience.until(probeDeadline)), request)
                : otherwise.report(rest(probeDeadline), patience.until(probeDeadline), request, renderer);
    }

    /** Asks for a report, or without a request for the facts. Returns the greeting, or -1 if the server has hung up. */
    private int ask(
            SocketChannel server, ProbeDeadline probeDeadline, Patience patience, @Nullable ReportRequest request)
            throws IOException {
        DataInputStream in = new DataInputStream(Channels.newInputStream(server));
        int first = ProbeDeadline.of(
                        GREETING, probeDeadline.withGrace(GREETING.toMillis()).limit())
                .await(ProbeDeadline.begin("greeting", () -> {
                    server.connect(UnixDomainSocketAddress.of(socket));
                    DataOutputStream out =
                            new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(server)));
                    out.writeByte(DoctorSocketServer.WAITS
                            | (asksOthers ? DoctorSocketServer.ASKS_OTHERS : 0)
                            | (request == null ? 0 : DoctorSocketServer.WANTS_REPORT));
                    out.writeInt(probeDeadline.less(MARGIN_MS).leftMs());
                    if (request != null) {
                        out.writeUTF(ProductVersion.current());
                        request.writeTo(out);
                    }
                    out.writeInt((int) probeDeadline.less(MARGIN_MS).limit().toMillis());
                    out.flush();
                    return in.read();
                }));
        return probeDeadline.withGrace(CHECKS_MS).await(ProbeDeadline.begin("progress", () -> {
            int next = first;
            for (; next == DoctorSocketServer.PROGRESS; next = in.read()) {
                probeDeadline.extend(AFTER_PROGRESS);
                patience.progress().accept(in.readUTF());
            }
            return next;
        }));
    }

    /** Returns the time limit for the fallback. If the service exited halfway, a late answer is better than none. */
    private static Duration rest(ProbeDeadline probeDeadline) {
        return Collections.max(List.of(probeDeadline.left(), NodeFactsCollector.USUAL_BUDGET));
    }
}
