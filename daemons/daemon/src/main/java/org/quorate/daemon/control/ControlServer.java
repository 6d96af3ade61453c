package org.quorate.daemon.control;

import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.ipc.libqb.ClientLagObserver;
import org.quorate.runtime.SlowClientBackpressure;

/**
 * The server side of the control socket. Each connection has two threads, which never touch the node but pass tasks to
 * its thread through {@link ControlBackend#submit}. They are platform threads, because there are few of them, and with
 * virtual threads each message would also wake a poller and a carrier. The number of connections, the length of a line
 * and the backlog of a slow reader are all bounded.
 */
public final class ControlServer implements SlowClientBackpressure.BacklogSource, Closeable {
    /** The maximum number of simultaneous connections. Further ones get an error and are closed. */
    static final int MAX_CONNECTIONS = 64;

    /** The maximum backlog of all connections together, in bytes. It is well below the size of the daemon's heap. */
    private static final long MAX_PENDING_BYTES = 96L << 20;

    private final ClientBacklogBudget pending = new ClientBacklogBudget(MAX_PENDING_BYTES);
    private final Path path;
    private final ControlBackend backend;
    private final ServerSocketChannel channel;
    private final Set<ControlSession> sessions = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private ControlServer(Path path, ControlBackend backend, ServerSocketChannel channel) {
        this.path = path;
        this.backend = backend;
        this.channel = channel;
    }

    /**
     * Creates the socket with mode 0600, replacing any stale one, and serves it until {@link #close}. The caller must
     * ensure that no other daemon is running, by holding the lock of the pid file.
     *
     * @throws IOException if the path is too long for a Unix socket (about 100 bytes), or the socket cannot be created
     */
    public static ControlServer start(Path path, ControlBackend backend) throws IOException {
        // The socket is bound under another name first, so that nobody can connect before the mode is set.
        Path unfinished = path.resolveSibling(path.getFileName() + ".new");
        Files.deleteIfExists(unfinished);
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.bind(UnixDomainSocketAddress.of(unfinished));
            Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString("rw-------"));
            publish(unfinished, path);
        } catch (IOException | RuntimeException failure) {
            channel.close();
            Files.deleteIfExists(unfinished);
            throw failure;
        }
        ControlServer server = new ControlServer(path, backend, channel);
        Thread.ofPlatform().daemon().name("control-accept").start(server::accept);
        return server;
    }

    private static void publish(Path unfinished, Path path) throws IOException {
        try {
            Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AtomicMoveNotSupportedException impossibleInOneDirectory) {
            throw new IOException(impossibleInOneDirectory);
        }
    }

    private void accept() {
        while (!closed) {
            SocketChannel client;
            try {
                client = channel.accept();
            } catch (IOException failure) {
                if (!pause()) {
                    return;
                }
                continue;
            }
            if (sessions.size() >= MAX_CONNECTIONS) {
                refuse(client);
                continue;
            }
            ControlSession session = new ControlSession(client, backend, pending, sessions::remove);
            sessions.add(session);
            if (closed) {
                session.close();
            }
            Thread.ofPlatform().daemon().name("control-session").start(session);
        }
    }

    /** Waits briefly after a failed accept, for example when descriptors run out, and returns whether to try again. */
    private boolean pause() {
        if (closed || !channel.isOpen()) {
            return false;
        }
        try {
            Thread.sleep(50);
            return true;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void refuse(SocketChannel client) {
        String answer = "{\"id\":null,\"status\":\"CS_ERR_NO_RESOURCES\",\"message\":\"too many connections\"}\n";
        try (client) {
            client.configureBlocking(false);
            client.write(ByteBuffer.wrap(answer.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException ignored) {
            // The connection is rejected either way.
        }
    }

    @Override
    public void reportLag(long nowNanos, ClientLagObserver observer) {
        if (!pending.isNone()) {
            sessions.forEach(session -> session.reportLag(observer));
        }
    }

    /** Ends all connections and removes the socket. */
    @Override
    public void close() throws IOException {
        closed = true;
        channel.close();
        sessions.forEach(ControlSession::close);
        Files.deleteIfExists(path);
    }
}
