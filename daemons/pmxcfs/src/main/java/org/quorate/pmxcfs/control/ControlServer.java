package org.quorate.pmxcfs.control;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.host.ChannelRetry;
import org.quorate.host.FsControlFrame;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.ServiceStoppedException;

/** Serves the control socket. Only this process's user may connect, and each connection gets its own thread. */
public final class ControlServer implements AutoCloseable {
    /** The maximum number of concurrent connections. Further clients wait. */
    private static final int TOOLS = 32;

    private final Path socket;
    private final ServerSocketChannel listener;
    private final FsControlRequestHandler requests;
    private final LogSink log;
    private final Semaphore free = new Semaphore(TOOLS);

    private ControlServer(Path socket, ServerSocketChannel listener, FsControlRequestHandler requests, LogSink log) {
        this.socket = socket;
        this.listener = listener;
        this.requests = requests;
        this.log = log;
    }

    /**
     * Listens on a socket, replacing any that an earlier process has left.
     *
     * @param files the service's tree, as a mount shows it
     * @param database the database, next to which the write-ahead log is
     * @throws IOException if the socket cannot be created
     */
    public static ControlServer at(Path socket, FileService service, MountedFiles files, Path database, LogSink log)
            throws IOException {
        Files.deleteIfExists(socket);
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listener.bind(UnixDomainSocketAddress.of(socket));
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        ControlServer server =
                new ControlServer(socket, listener, new FsControlRequestHandler(service, files, database), log);
        Thread.ofPlatform().daemon().name("tools").start(server::accept);
        return server;
    }

    private void accept() {
        try {
            while (true) {
                free.acquire();
                SocketChannel tool = ChannelRetry.whileOpen(
                        listener,
                        listener::accept,
                        e -> log.log(
                                Domain.MAIN,
                                Level.WARNING,
                                "the control socket cannot accept a connection; retrying: " + e.getMessage()));
                Thread.ofPlatform().daemon().name("tool").start(() -> serve(tool));
            }
        } catch (IOException closed) {
            if (listener.isOpen()) {
                log.log(
                        Domain.MAIN,
                        Level.ERROR,
                        "the control socket no longer accepts connections: " + closed.getMessage());
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private void serve(SocketChannel tool) {
        try (tool) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(tool)));
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(tool)));
            while (true) {
                Iterator<FsControlFrame> answers = answers(FsControlFrame.read(in, FsControlFrame.LARGEST_REQUEST));
                while (answers.hasNext()) {
                    answers.next().write(out);
                }
            }
        } catch (EOFException done) {
            // The client has closed the connection.
        } catch (IOException broken) {
            log.log(Domain.MAIN, Level.DEBUG, "a connection to the control socket ended: " + broken.getMessage());
        } finally {
            free.release();
        }
    }

    private Iterator<FsControlFrame> answers(FsControlFrame request) {
        try {
            return request.word().equals(FsControlRequestHandler.SNAPSHOT)
                    ? requests.snapshot()
                    : one(requests.answer(request));
        } catch (ServiceStoppedException ending) {
            return one(FsControlFrame.refusal(Errno.EIO.number(), String.valueOf(ending.getMessage())));
        } catch (NumberFormatException malformed) {
            return one(FsControlFrame.refusal(Errno.EINVAL.number(), "not a number: " + malformed.getMessage()));
        }
    }

    private static Iterator<FsControlFrame> one(FsControlFrame answer) {
        return List.of(answer).iterator();
    }

    @Override
    public void close() {
        try {
            listener.close();
            Files.deleteIfExists(socket);
        } catch (IOException e) {
            log.log(Domain.MAIN, Level.WARNING, "cannot remove " + socket + ": " + e.getMessage());
        }
    }
}
