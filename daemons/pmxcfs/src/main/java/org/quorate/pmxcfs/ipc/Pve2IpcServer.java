package org.quorate.pmxcfs.ipc;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.ipc.libqb.EpollDescriptorPoller;
import org.quorate.ipc.libqb.EventMemoryBudget;
import org.quorate.ipc.libqb.IpcConnection;
import org.quorate.ipc.libqb.IpcServer;
import org.quorate.ipc.libqb.IpcService;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.libqb.IpcTransportKind;
import org.quorate.ipc.libqb.LibqbSocketDirectory;
import org.quorate.ipc.libqb.RequestRate;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.owner.UninterruptibleJoin;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.EventFd;
import org.quorate.posix.local.PeerCredentials;

/** Runs the IPC service {@code pve2} on its own thread. */
public final class Pve2IpcServer implements AutoCloseable {
    private static final int READY_AT_A_TIME = 64;
    private static final long STOP_MARK = 0;

    private final Epoll epoll;
    private final EventFd stopSignal;
    private final EpollDescriptorPoller readiness;
    private final IpcServer server;
    private final Thread thread;
    private final Consumer<Throwable> onFailure;
    private volatile boolean stopping;

    @SuppressWarnings(
            "MustBeClosedChecker") // The resources are closed by the thread, or here if the constructor fails.
    private Pve2IpcServer(
            String name, @Nullable String sockets, Service service, LogSink log, Consumer<Throwable> onFailure)
            throws PosixException {
        this.onFailure = onFailure;
        epoll = new Epoll(READY_AT_A_TIME);
        EventFd signal = null;
        boolean done = false;
        try {
            signal = new EventFd();
            stopSignal = signal;
            epoll.add(signal.fd(), Epoll.IN, STOP_MARK);
            readiness = new EpollDescriptorPoller(epoll);
            server = IpcServer.listen(
                    settings(name, sockets), service, readiness, new EventMemoryBudget(0), new LibqbLog(log));
            done = true;
        } finally {
            if (!done) {
                if (signal != null) {
                    signal.close();
                }
                epoll.close();
            }
        }
        thread = Thread.ofPlatform().name(name).unstarted(this::run);
    }

    private static IpcSettings settings(String name, @Nullable String sockets) {
        IpcSettings plain = IpcSettings.of(name, IpcTransportKind.SHM);
        return new IpcSettings(
                name,
                plain.transport(),
                sockets == null ? LibqbSocketDirectory.directory() : sockets,
                plain.sharedDirectory(),
                plain.maxConnections(),
                plain.maxBufferBytes(),
                plain.events());
    }

    /**
     * Starts the service.
     *
     * @param name the name that clients connect to, normally {@code pve2}
     * @param sockets the directory of the socket; null for the machine-wide socket names
     * @param group the group of all files, whose members may read
     * @param onFailure is notified of an internal error, after which no client is served
     * @throws PosixException if the service cannot start, in particular with EADDRINUSE if the name is taken
     */
    public static Pve2IpcServer start(
            String name,
            @Nullable String sockets,
            FileService files,
            int group,
            LogSink log,
            Consumer<Throwable> onFailure)
            throws PosixException {
        Pve2IpcServer server = new Pve2IpcServer(
                name,
                sockets,
                new Service(new Pve2RequestHandler(files, log), new PendingChunks(), group, log),
                log,
                onFailure);
        server.thread.start();
        return server;
    }

    private record Service(Pve2RequestHandler requests, PendingChunks pending, int group, LogSink log)
            implements IpcService {
        @Override
        public int admit(PeerCredentials client) {
            if (Pve2AccessLevel.of(client, group) != null) {
                return 0;
            }
            log.log(
                    Domain.IPCS,
                    Level.CRIT,
                    "connection from bad user %s! - rejected".formatted(Integer.toUnsignedString(client.uid())));
            return -Errno.EACCES;
        }

        @Override
        public RequestRate rate() {
            return RequestRate.FAST;
        }

        @Override
        public IpcSession open(IpcConnection connection) {
            Pve2AccessLevel access = Pve2AccessLevel.of(connection.peer(), group);
            if (access == null) {
                throw new IllegalStateException("a client that was not admitted is connected");
            }
            return new Pve2ClientSession(connection, access, requests, pending, log);
        }
    }

    /** Forwards the log lines of the libqb protocol code. */
    private record LibqbLog(LogSink sink) implements Log {
        @Override
        public boolean isEnabled(LogSubsystem subsystem, Level level) {
            return true;
        }

        @Override
        @SuppressWarnings("AnnotateFormatMethod") // The interface's method is not annotated either.
        public void log(LogSubsystem subsystem, Level level, String template, Object... arguments) {
            sink.log(Domain.LIBQB, level, arguments.length == 0 ? template : template.formatted(arguments));
        }
    }

    private void run() {
        try {
            while (!stopping) {
                turn();
            }
        } catch (PosixException | RuntimeException | Error broken) {
            onFailure.accept(broken);
        } finally {
            server.close();
            epoll.close();
        }
    }

    private void turn() throws PosixException {
        long deadline = server.nextDeadlineNanos();
        int ready = epoll.await(deadline == Long.MAX_VALUE ? -1 : Math.max(0, deadline - System.nanoTime()));
        for (int i = 0; i < ready; i++) {
            if (EpollDescriptorPoller.owns(epoll.data(i))) {
                readiness.dispatch(epoll.data(i), epoll.conditions(i));
            }
        }
        server.flush(System.nanoTime());
    }

    /** Disconnects all clients, and returns when the thread has ended. */
    @Override
    public void close() {
        stopping = true;
        stopSignal.signal();
        UninterruptibleJoin.await(thread);
        stopSignal.close();
    }
}
