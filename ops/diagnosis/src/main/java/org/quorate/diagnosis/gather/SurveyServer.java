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
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.diagnosis.fact.ClusterFacts;

/**
 * Surveys the cluster for commands of this machine. A process that has just started needs seconds for native calls and TLS, which a service has
 * behind it; and the service may look where its caller may not.
 *
 * <p>The caller sends a byte, 1 to have other nodes asked, and its budget in ms as four. The answer is a line end at once, then the
 * {@link ClusterFacts} as JSON.
 */
public final class SurveyServer {
    /** Where the machine's service listens. */
    public static final Path SOCKET = Path.of("/run/quorate/doctor.sock");

    static final int REQUEST_BYTES = 5;

    /** Whoever comes beyond that is sent away, and looks for himself. */
    private static final int MOST_AT_ONCE = 4;

    private static final int MAX_BUDGET_MS = 10_000;

    private final Function<Boolean, Survey> surveys;
    private final Consumer<String> complaints;
    private final Semaphore places = new Semaphore(MOST_AT_ONCE);

    /** @param surveys by whether other nodes are to be asked; any number of threads use them */
    public SurveyServer(Function<Boolean, Survey> surveys, Consumer<String> complaints) {
        this.surveys = surveys;
        this.complaints = complaints;
    }

    /** Serves in threads of its own until the channel is closed. */
    public ServerSocketChannel listen(Path socket, boolean isForAllUsers) throws IOException {
        Files.deleteIfExists(socket);
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Files.setPosixFilePermissions(
                socket, PosixFilePermissions.fromString(isForAllUsers ? "rw-rw-rw-" : "rw-------"));
        Thread.ofPlatform().daemon().name("surveys").start(() -> accept(server));
        return server;
    }

    private void accept(ServerSocketChannel server) {
        try {
            while (true) {
                SocketChannel caller = server.accept();
                if (places.tryAcquire()) {
                    Thread.ofPlatform().daemon().name("survey").start(() -> serve(caller));
                } else {
                    caller.close();
                }
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                complaints.accept("the doctor is no longer served: " + e.getMessage());
            }
        }
    }

    private void serve(SocketChannel caller) {
        try (caller) {
            // closing ends a read or write that waits for a caller who has stopped
            long _ =
                    Budget.of(Duration.ofMillis(2 * MAX_BUDGET_MS)).await(Budget.begin("survey", () -> answer(caller)));
        } catch (IOException callerIsGone) {
            // he looks for himself then
        } finally {
            places.release();
        }
    }

    private long answer(SocketChannel caller) throws IOException {
        ByteBuffer request = ByteBuffer.wrap(Channels.newInputStream(caller).readNBytes(REQUEST_BYTES));
        if (request.capacity() < REQUEST_BYTES) {
            return 0;
        }
        OutputStream out = Channels.newOutputStream(caller);
        out.write('\n');
        Survey survey = surveys.apply(request.get() == 1);
        byte[] json = FactsJson.MAPPER.writeValueAsBytes(
                survey.take(Duration.ofMillis(Math.clamp(request.getInt(), 1000, MAX_BUDGET_MS))));
        out.write(json);
        return json.length;
    }
}
