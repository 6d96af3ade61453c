package org.quorate.diagnosis.transport;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import jdk.net.ExtendedSocketOptions;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.host.ChannelRetry;
import org.quorate.host.ProductVersion;

/**
 * Collects the cluster's facts on behalf of commands on this machine. A new process needs seconds to set up native
 * calls and TLS, which a running service has already done. The service also has privileges that its caller may lack.
 *
 * <p>The caller sends one byte (1 if other nodes are to be queried), then its budget in ms as four bytes. The server
 * sends a newline immediately, then the {@link ClusterFacts} as JSON.
 *
 * <p>A new process also needs over a second of CPU time to parse those facts and run the checks. So the caller can add 2 to
 * the first byte, and append its version and a {@link ReportRequest}. The server then greets with {@code R}, and sends the
 * {@link RenderedReport}. A server of another version has other checks, and greets with a newline to decline.
 *
 * <p>A caller that waits for overloaded machines adds 4 to the first byte, and ends with its limit in ms as four bytes.
 * While the server collects, it then sends {@code P} and the awaited nodes again and again, and greets only afterwards.
 * An older server ignores both.
 */
public final class DoctorSocketServer {
    /** The socket on which the machine's service listens. */
    public static final Path SOCKET = Path.of("/run/quorate/doctor.sock");

    static final int ASKS_OTHERS = 1;
    static final int WANTS_REPORT = 2;
    static final int WAITS = 4;
    static final int PROGRESS = 'P';
    static final int FACTS_GREETING = '\n';
    static final int REPORT_GREETING = 'R';

    /** The maximum number of concurrent callers. Any further caller is disconnected, and collects the facts itself. */
    private static final int MOST_AT_ONCE = 4;

    private static final int MAX_BUDGET_MS = 10_000;

    /** A caller is disconnected after this time without progress. */
    private static final Duration STALL = Duration.ofMillis(2 * MAX_BUDGET_MS);

    private final Function<RealClusterFactsCollector.Reach, ClusterFactsCollector> surveys;
    private final RenderedReport.Renderer renderer;
    private final BooleanSupplier isForAllUsers;
    private final Consumer<String> complaints;
    private final Semaphore places = new Semaphore(MOST_AT_ONCE);

    /**
     * Creates a server.
     *
     * @param surveys returns a thread-safe collector, given how other nodes are to be queried
     * @param isForAllUsers whether callers other than root are served
     */
    public DoctorSocketServer(
            Function<RealClusterFactsCollector.Reach, ClusterFactsCollector> surveys,
            RenderedReport.Renderer renderer,
            BooleanSupplier isForAllUsers,
            Consumer<String> complaints) {
        this.isForAllUsers = isForAllUsers;
        this.surveys = surveys;
        this.renderer = renderer;
        this.complaints = complaints;
    }

    /** Starts serving in background threads until the returned channel is closed. */
    public ServerSocketChannel listen(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
        Thread.ofPlatform().daemon().name("surveys").start(() -> accept(server));
        return server;
    }

    private void accept(ServerSocketChannel server) {
        try {
            while (true) {
                SocketChannel caller = ChannelRetry.whileOpen(
                        server,
                        server::accept,
                        e -> complaints.accept(
                                "cannot accept a connection of 'quorate doctor'; retrying: " + e.getMessage()));
                boolean isRoot = caller.getOption(ExtendedSocketOptions.SO_PEERCRED)
                        .user()
                        .getName()
                        .equals("root");
                if ((isRoot || isForAllUsers.getAsBoolean()) && places.tryAcquire()) {
                    Thread.ofPlatform().daemon().name("survey").start(() -> serve(caller, isRoot));
                } else {
                    caller.close();
                }
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                complaints.accept("the socket for 'quorate doctor' no longer accepts connections: " + e.getMessage());
            }
        }
    }

    private void serve(SocketChannel caller, boolean isRoot) {
        try (caller) {
            // The timeout closes the channel, which ends a read or write that is waiting for a stopped caller.
            ProbeDeadline stall = ProbeDeadline.of(STALL, Patience.MAX_LIMIT.plus(STALL));
            int _ = stall.await(ProbeDeadline.begin("survey", () -> answer(caller, isRoot, stall)));
        } catch (IOException callerIsGone) {
            // The caller then collects the facts itself.
        } finally {
            places.release();
        }
    }

    /** Answers one request, and returns the number of bytes sent. */
    private int answer(SocketChannel caller, boolean isRoot, ProbeDeadline stall) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(caller)));
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(caller)));
        int flags = in.readUnsignedByte();
        Duration budget = Duration.ofMillis(Math.clamp(in.readInt(), 1000, MAX_BUDGET_MS));
        ClusterFactsCollector collector =
                surveys.apply(RealClusterFactsCollector.Reach.of((flags & ASKS_OTHERS) != 0, isRoot));
        boolean wantsReport = (flags & WANTS_REPORT) != 0;
        if (wantsReport && !in.readUTF().equals(ProductVersion.current())) {
            greet(out, FACTS_GREETING);
            return out.size();
        }
        ReportRequest request = wantsReport ? ReportRequest.readFrom(in) : null;
        int greeting = wantsReport ? REPORT_GREETING : FACTS_GREETING;
        ClusterFacts cluster;
        if ((flags & WAITS) == 0) {
            greet(out, greeting);
            cluster = collector.take(budget, Patience.silent(budget));
        } else {
            Duration limit = Duration.ofMillis(Math.clamp(in.readInt(), 0, Patience.MAX_LIMIT.toMillis()));
            sendProgress(out, "", stall);
            cluster = collector.take(budget, new Patience(limit, awaited -> sendProgress(out, awaited, stall)));
            greet(out, greeting);
        }
        if (request == null) {
            out.write(FactsJson.MAPPER.writeValueAsBytes(cluster));
        } else {
            renderer.render(cluster, request).writeTo(out);
        }
        out.flush();
        return out.size();
    }

    private static void greet(OutputStream out, int greeting) throws IOException {
        out.write(greeting);
        out.flush();
    }

    /** The exception ends the wait on behalf of a caller that has left. */
    private static void sendProgress(DataOutputStream out, String awaited, ProbeDeadline stall) {
        try {
            out.write(PROGRESS);
            out.writeUTF(awaited);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stall.extend(STALL);
    }
}
