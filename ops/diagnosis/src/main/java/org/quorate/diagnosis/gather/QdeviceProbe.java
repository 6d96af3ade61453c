package org.quorate.diagnosis.gather;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.concurrent.Future;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.host.StandardPaths;
import org.quorate.posix.net.NameResolver;

/** Checks whether qnetd is reachable, and when this node's QDevice certificate expires. */
final class QdeviceProbe {
    private static final int USUAL_PORT = 5403;
    private static final Path STORE = StandardPaths.QDEVICE_HOME.resolve("net/nssdb");

    private QdeviceProbe() {}

    /**
     * Runs the probe.
     *
     * @param isAlive whether the QDevice is connected to qnetd; in that case no test connection is made, because qnetd
     *     would log it
     */
    static QdeviceFacts read(CorosyncSettings settings, boolean isAlive, ProbeDeadline probeDeadline)
            throws IOException {
        String host = settings.text("quorum.device.net.host");
        long given = settings.number("quorum.device.net.port");
        int port = given < 1 || given > 0xFFFF ? USUAL_PORT : (int) given;
        Future<Long> ends = ProbeDeadline.begin("certificate", () -> certificateEndsMs(probeDeadline));
        return new QdeviceFacts(
                host, port, isAlive ? "" : obstacle(host, port, probeDeadline), probeDeadline.await(ends));
    }

    private static String obstacle(String host, int port, ProbeDeadline probeDeadline) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(NameResolver.numeric(host), port),
                    probeDeadline.less(100).leftMs());
            return "";
        } catch (IOException e) {
            return e instanceof UnknownHostException
                    ? "the host name does not resolve"
                    : String.valueOf(e.getMessage());
        }
    }

    private static long certificateEndsMs(ProbeDeadline probeDeadline) throws IOException, CertificateException {
        if (!Files.isDirectory(STORE)) {
            return 0;
        }
        String pem = ProbeSubprocess.output(
                probeDeadline, "certutil", "-L", "-a", "-n", "Cluster Cert", "-d", STORE.toString());
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))
                .stream()
                .mapToLong(each ->
                        ((X509Certificate) each).getNotAfter().toInstant().toEpochMilli())
                .max()
                .orElse(0);
    }
}
