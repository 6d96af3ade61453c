package org.quorate.ha.daemons.mux;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.quorate.ha.daemons.linux.GuardFrames;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseCodec;
import org.quorate.host.ChannelRetry;

/** Serves the manager's requests, each connection on a thread of its own, so that no client can block the guard. */
final class GuardControlServer {
    /** The CRM and the LRM have one each. */
    private static final int MAX_CONNECTIONS = 8;

    /** Handles a request on its connection's thread. Later connections have greater numbers. */
    @FunctionalInterface
    interface Handler {
        GuardStatus handle(long connection, GuardRequest request);
    }

    private final Handler handler;
    private final Consumer<String> warnings;
    private final Semaphore free = new Semaphore(MAX_CONNECTIONS);

    private GuardControlServer(Handler handler, Consumer<String> warnings) {
        this.handler = handler;
        this.warnings = warnings;
    }

    /**
     * Listens until the process ends.
     *
     * @throws IOException if the socket cannot be created
     */
    static void start(Path socket, Handler handler, Consumer<String> warnings) throws IOException {
        // A client takes a missing socket for a node without a guard, so that of a predecessor is replaced in one step.
        Path draft = Path.of(socket + ".new");
        Files.deleteIfExists(draft);
        ServerSocketChannel listener =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(draft));
        Files.move(draft, socket, StandardCopyOption.ATOMIC_MOVE);
        GuardControlServer server = new GuardControlServer(handler, warnings);
        Thread.ofPlatform().daemon().name("control").start(() -> server.accept(listener));
    }

    private void accept(ServerSocketChannel listener) {
        try (listener) {
            for (long count = 0; ; count++) {
                long number = count;
                free.acquireUninterruptibly();
                SocketChannel connection = ChannelRetry.whileOpen(
                        listener,
                        listener::accept,
                        e -> warnings.accept("cannot accept a connection of the manager; retrying: " + e.getMessage()));
                Thread.ofPlatform().daemon().name("control-client").start(() -> serve(number, connection));
            }
        } catch (IOException e) {
            warnings.accept("cannot accept the manager's connections any more: " + e.getMessage());
        }
    }

    private void serve(long number, SocketChannel connection) {
        try (connection) {
            while (true) {
                GuardRequest request = LeaseCodec.request(GuardFrames.read(connection))
                        .orElseThrow(() -> new IOException("a request is malformed"));
                GuardFrames.write(connection, LeaseCodec.encode(handler.handle(number, request)));
            }
        } catch (IOException e) {
            if (!(e instanceof EOFException)) {
                warnings.accept("closing a connection of the manager: " + e.getMessage());
            }
        } finally {
            free.release();
        }
    }
}
