package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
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

/**
 * Collects the cluster's facts on behalf of commands on this machine. A new process needs seconds to set up native
 * calls and TLS, which a running service has already done. The service also has privileges that its caller may lack.
 *
 * <p>The caller sends one byte (1 if other nodes are to be queried), then its budget in ms as four bytes. The server
 * sends a newline immediately, then the {@link ClusterFacts} as JSON.
 */
public final class DoctorSocketServer {
    /** The socket on which the machine's service listens. */
    public static final Path SOCKET = Path.of("/run/quorate/doctor.sock");

    static final int REQUEST_BYTES = 5;

    /** The maximum number of concurrent callers. Any further caller is disconnected, and collects the facts itself. */
    private static final int MOST_AT_ONCE = 4;

    private static final int MAX_BUDGET_MS = 10_000;

    private final Function<RealClusterFactsCollector.Reach, ClusterFactsCollector> surveys;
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
            BooleanSupplier isForAllUsers,
            Consumer<String> complaints) {
        this.isForAllUsers = isForAllUsers;
        this.surveys = surveys;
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
                SocketChannel caller = server.accept();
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
            long _ = ProbeDeadline.of(Duration.ofMillis(2 * MAX_BUDGET_MS))
                    .await(ProbeDeadline.begin("survey", () -> answer(caller, isRoot)));
        } catch (IOException callerIsGone) {
            // The caller then collects the facts itself.
        } finally {
            places.release();
        }
    }

    private long answer(SocketChannel caller, boolean isRoot) throws IOException {
        ByteBuffer request = ByteBuffer.wrap(Channels.newInputStream(caller).readNBytes(REQUEST_BYTES));
        if (request.capacity() < REQUEST_BYTES) {
            return 0;
        }
        OutputStream out = Channels.newOutputStream(caller);
        out.write('\n');
        ClusterFactsCollector collector = surveys.apply(RealClusterFactsCollector.Reach.of(request.get() == 1, isRoot));
        byte[] json = FactsJson.MAPPER.writeValueAsBytes(
                collector.take(Duration.ofMillis(Math.clamp(request.getInt(), 1000, MAX_BUDGET_MS))));
        out.write(json);
        return json.length;
    }
}
