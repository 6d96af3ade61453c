package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.CertificateFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.posix.net.NameResolver;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/**
 * Connects to qnetd step by step, to find the step that fails. It stops before the Init message and presents no
 * certificate, so qnetd never counts it as a node.
 */
final class QnetdConnectionProbe {
    private static final int MAX_REPLY_BYTES = 1024;

    /** With less time than this for a step, a timeout says nothing about the server. */
    private static final int MIN_WAIT_MS = 400;

    private final ProbeDeadline deadline;
    private String source = "";
    private String tls = "";
    private boolean requiresCertificate;
    private volatile @Nullable CertificateFacts certificate;

    private QnetdConnectionProbe(ProbeDeadline deadline) {
        this.deadline = deadline;
    }

    /**
     * Resolves a host as the QDevice does.
     *
     * @param ipVersion 4, 6, or 0 for either
     */
    static InetAddress resolve(String host, long ipVersion, ProbeDeadline deadline) throws IOException {
        return Stream.of(deadline.await(ProbeDeadline.begin(
                        "qnetd's name", () -> InetAddress.getAllByName(NameResolver.canonical(host)))))
                .filter(address -> ipVersion != (address instanceof Inet4Address ? 6 : 4))
                .findFirst()
                .orElseThrow(() -> new IOException(host + " has no IPv" + ipVersion + " address"));
    }

    /**
     * Runs the steps.
     *
     * @param authorities the CAs against which the server's certificate is checked; {@code null} to leave TLS out
     * @throws IOException if too little time was left to tell
     */
    static QnetdProbeResult run(
            InetSocketAddress server,
            String cluster,
            @Nullable List<X509Certificate> authorities,
            ProbeDeadline deadline)
            throws IOException {
        return new QnetdConnectionProbe(deadline).connect(server, cluster, authorities);
    }

    private QnetdProbeResult result(QnetdProbeResult.Outcome outcome, @Nullable String detail) {
        return new QnetdProbeResult(
                outcome, Objects.requireNonNullElse(detail, ""), source, tls, requiresCertificate, certificate);
    }

    private QnetdProbeResult timedOut(QnetdProbeResult.Outcome outcome, int waitedMs) throws IOException {
        if (waitedMs < MIN_WAIT_MS) {
            throw new ProbeDeadline.DeadlineExceededException();
        }
        return result(outcome, "no answer within " + TextFormatting.duration(waitedMs));
    }

    private QnetdProbeResult connect(
            InetSocketAddress server, String cluster, @Nullable List<X509Certificate> authorities) throws IOException {
        // Connecting a datagram socket asks the kernel for the route, and sends nothing.
        try (DatagramSocket route = new DatagramSocket()) {
            route.connect(server);
            source = route.getLocalAddress().getHostAddress();
        } catch (IOException none) {
            return result(QnetdProbeResult.Outcome.NO_ROUTE, none.getMessage());
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            int waitMs = deadline.leftMs();
            try {
                socket.connect(server, waitMs);
            } catch (SocketTimeoutException late) {
                return timedOut(QnetdProbeResult.Outcome.TIMED_OUT, waitMs);
            } catch (IOException failed) {
                return result(
                        failed instanceof ConnectException
                                ? QnetdProbeResult.Outcome.REFUSED
                                : QnetdProbeResult.Outcome.HOST_UNREACHABLE,
                        failed.getMessage());
            }
            QnetdProbeResult greeted = greet(socket, cluster);
            return greeted.outcome() != QnetdProbeResult.Outcome.ANSWERED
                            || authorities == null
                            || tls.equals(TlsMode.UNSUPPORTED.toString())
                    ? greeted
                    : shakeHands(socket, authorities);
        }
    }

    private QnetdProbeResult greet(Socket socket, String cluster) throws IOException {
        int waitMs = deadline.leftMs();
        try {

            socket.getOutputStream()
                    .write(TlvOptions.numbered(1).withClusterName(cluster).as(QnetMessageType.PREINIT));
            byte[] header = read(socket, QnetMessageFraming.HEADER_BYTES);
            if (header.length == 0) {
                return result(QnetdProbeResult.Outcome.CLOSED, "the server closed the connection");
            }
            if (header.length == QnetMessageFraming.HEADER_BYTES
                    && QnetMessageFraming.kind(header) == QnetMessageType.PREINIT_REPLY.code()
                    && QnetMessageFraming.length(header) <= MAX_REPLY_BYTES) {
                byte[] body = read(socket, (int) QnetMessageFraming.length(header) - header.length);
                TlvOptions reply = TlvOptions.of(QnetMessageFraming.message(QnetMessageFraming.kind(header), body));
                if (reply.defect() == null && reply.has(TlvOptionType.TLS, TlvOptionType.CLIENT_CERTIFICATE_REQUIRED)) {
                    tls = reply.constant(TlvOptionType.TLS, TlsMode.class).toString();
                    requiresCertificate = reply.number(TlvOptionType.CLIENT_CERTIFICATE_REQUIRED) != 0;
                    return result(QnetdProbeResult.Outcome.ANSWERED, "");
                }
            }
            return result(
                    QnetdProbeResult.Outcome.NOT_QNETD,
                    "its answer begins with '" + new String(header, UTF_8).replaceAll("[^ -~]", "?") + "'");
        } catch (ProbeDeadline.DeadlineExceededException late) {
            return timedOut(QnetdProbeResult.Outcome.SILENT, waitMs);
        } catch (IOException reset) {
            return result(QnetdProbeResult.Outcome.CLOSED, reset.getMessage());
        }
    }

    /** The server may be starved along with this machine, so a socket's fixed timeout would not do. */
    private byte[] read(Socket socket, int length) throws IOException {
        return deadline.await(ProbeDeadline.begin(
                "qnetd's reply", () -> socket.getInputStream().readNBytes(length)));
    }

    private QnetdProbeResult shakeHands(Socket socket, List<X509Certificate> authorities) throws IOException {
        try {
            // A socket's timeout does not bound the CPU time of this JVM's first handshake.
            return deadline.await(ProbeDeadline.begin("qnetd's TLS", () -> runHandshake(socket, authorities)));
        } catch (ProbeDeadline.DeadlineExceededException late) {
            return unfinished();
        }
    }

    /** The server need not be the slow end, so what is known so far stands. */
    private QnetdProbeResult unfinished() {
        return result(QnetdProbeResult.Outcome.ANSWERED, "the TLS handshake did not finish in time");
    }

    private QnetdProbeResult runHandshake(Socket socket, List<X509Certificate> authorities) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new CertificateRecorder(authorities)}, null);
            socket.setSoTimeout(deadline.leftMs());
            socket.getOutputStream().write(TlvOptions.numbered(2).as(QnetMessageType.START_TLS));
            try (SSLSocket secured = (SSLSocket) context.getSocketFactory().createSocket(socket, "qnetd", -1, true)) {
                secured.startHandshake();
                // Otherwise closing waits for the server's last message.
                secured.setSoTimeout(1);
            }
        } catch (SocketTimeoutException late) {
            return unfinished();
        } catch (IOException | GeneralSecurityException failed) {
            // A server that has shown its certificate may well refuse a client that shows none.
            if (certificate == null) {
                return result(QnetdProbeResult.Outcome.TLS_FAILED, failed.getMessage());
            }
        }
        return result(QnetdProbeResult.Outcome.ANSWERED, "");
    }

    /** Records the server's certificate and whether it is trusted. It accepts any, because no data is exchanged afterwards. */
    private final class CertificateRecorder implements X509TrustManager {
        private final List<X509Certificate> authorities;

        CertificateRecorder(List<X509Certificate> authorities) {
            this.authorities = authorities;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            certificate = CertificateStoreProbe.describe(chain[0], authorities);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("this end is the client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
