package org.quorate.qdevice.daemons;

import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.log.Level;
import org.quorate.qdevice.QdeviceLog;
import org.quorate.qdevice.QdeviceProblemCodes;
import org.quorate.qdevice.daemons.certificates.NssDatabase;
import org.quorate.qdevice.daemons.certificates.QnetSocketIo;
import org.quorate.qdevice.daemons.certificates.QnetdCertificateAuthority;
import org.quorate.qdevice.daemons.process.DaemonStartException;
import org.quorate.qdevice.daemons.process.QdeviceDaemonLog;
import org.quorate.qdevice.daemons.process.QdeviceDaemonRunner;
import org.quorate.qdevice.daemons.process.QdeviceEventLoop;
import org.quorate.qdevice.daemons.process.QnetTcpConnection;
import org.quorate.qdevice.server.QnetdServer;
import org.quorate.qdevice.server.QnetdSettings;
import org.quorate.qdevice.server.QnetdStatusFormatter;
import org.quorate.qdevice.wire.TlsMode;

/** The corosync-qnetd daemon, which runs a {@link QnetdServer} on a TCP port. */
public final class QnetdDaemon implements QdeviceDaemonRunner.RunningDaemon {
    /** A signature takes a few milliseconds, and some tens on a small ARM board. */
    private static final Duration LONGEST_TURN = Duration.ofMillis(100);

    /** By default, a QDevice has given up after this time. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(8);

    private final QnetdSettings settings;
    private final QdeviceEventLoop loop;
    private final QdeviceLog log;
    private final QnetdServer server;
    private final QnetdCertificateAuthority authority;
    private final @Nullable AutoRenewingTlsContext tls;
    private final ServerSocketChannel listener;
    private final boolean isV6;
    private final HandshakeQueue handshakes;

    /**
     * Starts listening.
     *
     * @param ipVersion 4, 6, or 0 for both
     */
    public QnetdDaemon(QnetdSettings settings, int ipVersion, QdeviceEventLoop loop, QdeviceLog log)
            throws IOException {
        this.settings = settings;
        this.loop = loop;
        this.log = log;
        authority = new QnetdCertificateAuthority(
                new NssDatabase(Path.of(settings.advanced().text("nss_db_dir"))));
        server = new QnetdServer(settings, authority::hasSigned, loop.timers, log);
        WitnessFile.open(Path.of(settings.advanced().text("witness_dir")), loop, log)
                .ifPresent(server::keepRecordsIn);
        String nickname = settings.advanced().text("cert_nickname");
        tls = settings.tls() == TlsMode.UNSUPPORTED
                ? null
                : new AutoRenewingTlsContext(authority.store(), nickname, true, log, () -> authority.renew(nickname));
        listener = ipVersion == 4 ? ServerSocketChannel.open(StandardProtocolFamily.INET) : ServerSocketChannel.open();
        try {
            InetAddress address = settings.address().equals("*")
                    ? null
                    : QnetSocketIo.addresses(settings.address(), ipVersion).getFirst();
            listener.bind(
                    new InetSocketAddress(address, settings.port()),
                    settings.advanced().number("listen_backlog"));
        } catch (IOException | UnsupportedAddressTypeException e) {
            throw new DaemonStartException(
                    QdeviceProblemCodes.CANNOT_LISTEN,
                    "Can't listen on " + settings.address() + ':' + settings.port() + ": " + QdeviceDaemonLog.reason(e),
                    e);
        }
        isV6 = listener.socket().getInetAddress() instanceof Inet6Address;
        handshakes = new HandshakeQueue(Runtime.getRuntime().availableProcessors(), LONGEST_TURN, LONGEST_WAIT);
        // A virtual thread would wait behind the handshakes, and the clients would use up their timeout in the backlog.
        Thread.ofPlatform().daemon().name("acceptor").start(this::acceptAll);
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
                        "Can't accept connection: " + QdeviceDaemonLog.reason(e));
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
        QnetTcpConnection connection =
                new QnetTcpConnection(loop, this::secure, settings.advanced().number("max_client_receive_size"));
        connection.start(
                () -> socket,
                new CertificateEnrollmentHandler(
                        server.accept(connection, address),
                        connection,
                        authority,
                        (level, text) -> log.log(level, text + ". Client: " + address)));
        return true;
    }

    private SSLSocket secure(Socket plain) throws IOException {
        try (InputStream hello = handshakes.awaitTurn(plain.getInputStream())) {
            return Objects.requireNonNull(tls).current().asServer(plain, hello, settings.requiresCertificate());
        }
    }

    @Override
    public Optional<String> answer(String command, boolean verbose, String cluster) {
        return switch (command) {
            case "status" -> Optional.of(QnetdStatusFormatter.summary(server, verbose));
            case "list" -> Optional.of(QnetdStatusFormatter.list(server, verbose, cluster));
            default -> Optional.empty();
        };
    }

    /**
     * Stops listening. The connections all close at once when the process exits, so that the server decides nothing
     * based on their closing.
     */
    @Override
    public void close() throws IOException {
        handshakes.close();
        listener.close();
    }
}
