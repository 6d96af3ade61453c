package org.quorate.qdevice.daemons;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.log.Level;
import org.quorate.qdevice.LineLog;
import org.quorate.qdevice.daemons.certificates.Authority;
import org.quorate.qdevice.daemons.certificates.MessageStream;
import org.quorate.qdevice.daemons.certificates.NssStore;
import org.quorate.qdevice.daemons.process.DaemonLife;
import org.quorate.qdevice.daemons.process.DaemonLog;
import org.quorate.qdevice.daemons.process.Loop;
import org.quorate.qdevice.daemons.process.TcpConnection;
import org.quorate.qdevice.server.Server;
import org.quorate.qdevice.server.ServerSettings;
import org.quorate.qdevice.server.ServerStatus;
import org.quorate.qdevice.wire.TlsMode;

/** The corosync-qnetd daemon, which runs a {@link Server} on a TCP port. */
public final class ServerDaemon implements DaemonLife.Work {
    private final ServerSettings settings;
    private final Loop loop;
    private final LineLog log;
    private final Server server;
    private final Authority authority;
    private final @Nullable RenewedTls tls;
    private final ServerSocketChannel listener;
    private final boolean isV6;

    /**
     * Starts listening.
     *
     * @param ipVersion 4, 6, or 0 for both
     */
    public ServerDaemon(ServerSettings settings, int ipVersion, Loop loop, LineLog log) throws IOException {
        this.settings = settings;
        this.loop = loop;
        this.log = log;
        server = new Server(settings, loop.timers, log);
        authority = new Authority(new NssStore(Path.of(settings.advanced().text("nss_db_dir"))));
        String nickname = settings.advanced().text("cert_nickname");
        tls = settings.tls() == TlsMode.UNSUPPORTED
                ? null
                : new RenewedTls(authority.store(), nickname, true, log, () -> authority.renew(nickname));
        listener = ipVersion == 4 ? ServerSocketChannel.open(StandardProtocolFamily.INET) : ServerSocketChannel.open();
        try {
            InetAddress address = settings.address().equals("*")
                    ? null
                    : MessageStream.addresses(settings.address(), ipVersion).getFirst();
            listener.bind(
                    new InetSocketAddress(address, settings.port()),
                    settings.advanced().number("listen_backlog"));
        } catch (IOException | UnsupportedAddressTypeException e) {
            throw new IOException(
                    "Can't listen on " + settings.address() + ':' + settings.port() + ": " + DaemonLog.reason(e), e);
        }
        isV6 = listener.socket().getInetAddress() instanceof Inet6Address;
        // A virtual thread is scheduled behind the TLS handshakes, so no more handshakes start than can be finished.
        Thread.startVirtualThread(this::acceptAll);
    }

    /** Returns the listening port, which is useful if the system chose it. */
    public int port() {
        return listener.socket().getLocalPort();
    }

    private void acceptAll() {
        while (listener.isOpen()) {
            try {
                Socket socket = listener.accept().socket();
                if (!loop.ask(() -> admit(socket))) {
                    log.log(Level.ERROR, "Maximum clients reached. Not accepting connection");
                    socket.close();
                }
            } catch (IOException e) {
                log.log(
                        listener.isOpen() ? Level.ERROR : Level.DEBUG,
                        "Can't accept connection: " + DaemonLog.reason(e));
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private boolean admit(Socket socket) {
        if (!server.makeRoom()) {
            return false;
        }
        IpAddress peer = IpAddress.of(socket.getInetAddress().getHostAddress().split("%")[0]);
        String address = (isV6 && !peer.isV6() ? "::ffff:" : "") + peer + ':' + socket.getPort();
        TcpConnection connection = new TcpConnection(
                loop,
                plain -> Objects.requireNonNull(tls).current().asServer(plain, settings.requiresCertificate()),
                settings.advanced().number("max_client_receive_size"));
        connection.start(
                () -> socket,
                new EnrolmentDesk(
                        server.accept(connection, address),
                        connection,
                        authority,
                        (level, text) -> log.log(level, text + ". Client: " + address)));
        return true;
    }

    @Override
    public Optional<String> answer(String command, boolean verbose, String cluster) {
        return switch (command) {
            case "status" -> Optional.of(ServerStatus.summary(server, verbose));
            case "list" -> Optional.of(ServerStatus.list(server, verbose, cluster));
            default -> Optional.empty();
        };
    }

    /**
     * Stops listening. The connections all close at once when the process exits, so that the server decides nothing
     * based on their closing.
     */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
