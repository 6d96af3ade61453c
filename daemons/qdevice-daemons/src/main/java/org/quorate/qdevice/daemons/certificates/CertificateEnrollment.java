package org.quorate.qdevice.daemons.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.quorate.qdevice.QdeviceStatusTextBuilder;
import org.quorate.qdevice.device.QdeviceSettings;
import org.quorate.qdevice.wire.QnetMessageFraming;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/**
 * A cluster's request for a certificate. This message is specific to Quorate and is sent instead of Init (spec 80 §17).
 *
 * @param secret the secret of a join token, or an empty string to renew the certificate that the connection has
 *     presented
 * @param request the PKCS#10 request in DER
 */
public record CertificateEnrollment(String cluster, String secret, byte[] request) {
    public static final int REQUEST = 0x5100;
    public static final int CERTIFICATE = 0x5101;
    public static final int REFUSAL = 0x5102;
    private static final int PATIENCE_MILLIS = 15_000;
    private static final int MAX_BYTES = 32768;

    public static CertificateEnrollment decode(byte[] message) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(QnetMessageFraming.body(message)));
        return new CertificateEnrollment(in.readUTF(), in.readUTF(), in.readAllBytes());
    }

    /**
     * Creates a store with the cluster's certificate.
     *
     * @return the CA certificate
     */
    public static byte[] redeem(QnetdInvitation invitation, QdeviceCertificateStore node) throws IOException {
        QnetTlsContext pinned = new QnetTlsContext(
                null,
                chain -> chain.stream()
                        .skip(1)
                        .filter(each -> fingerprint(each).equals(invitation.authority()))
                        .toList());
        try (Socket socket = QnetSocketIo.connect(invitation.server(), 0, PATIENCE_MILLIS)) {
            SSLSocket tls = greet(socket, invitation.cluster(), pinned, QnetdCertificateAuthority.SERVER_NAME);
            byte[] authority =
                    List.of(tls.getSession().getPeerCertificates()).getLast().getEncoded();
            node.create(authority, _ -> {});
            node.complete(new CertificateEnrollment(
                            invitation.cluster(),
                            invitation.secret(),
                            Files.readAllBytes(node.request(invitation.cluster())))
                    .submit(tls));
            return authority;
        } catch (CertificateException e) {
            throw new IOException("the CA certificate is corrupt: " + e.getMessage(), e);
        }
    }

    /** Renews this node's certificate and keeps the key. Each node renews its own copy. */
    public static void renew(QdeviceSettings settings, int server) throws IOException {
        NssDatabase store =
                QdeviceCertificateStore.of(settings.advanced, server).store();
        String nickname = settings.advanced.text("net_nss_client_cert_nickname");
        QnetTlsContext own = store.open(nickname, false);
        try (Socket socket = QnetSocketIo.connect(settings.servers.get(server), settings.ipVersion, PATIENCE_MILLIS)) {
            SSLSocket tls = greet(socket, settings.cluster, own, settings.advanced.text("net_nss_qnetd_cn"));
            store.importCertificate(
                    nickname,
                    "u,u,u",
                    new CertificateEnrollment(settings.cluster, "", store.renewalRequest(nickname)).submit(tls));
        }
    }

    static SSLSocket greet(Socket socket, String cluster, QnetTlsContext tls, String serverName) throws IOException {
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream()
                .write(TlvOptions.numbered(1).withClusterName(cluster).as(QnetMessageType.PREINIT));
        if (TlvOptions.of(QnetSocketIo.read(socket.getInputStream(), MAX_BYTES)).number(TlvOptionType.TLS)
                == TlsMode.UNSUPPORTED.code()) {
            throw new IOException("the server is not a qnetd, or runs without TLS");
        }
        socket.getOutputStream().write(TlvOptions.numbered(2).as(QnetMessageType.START_TLS));
        return tls.asClient(socket, serverName);
    }

    byte[] submit(SSLSocket tls) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(body);
        out.writeUTF(cluster);
        out.writeUTF(secret);
        out.write(request);
        tls.getOutputStream().write(QnetMessageFraming.message(REQUEST, body.toByteArray()));
        byte[] answer = QnetSocketIo.read(tls.getInputStream(), MAX_BYTES);
        return switch (QnetMessageFraming.kind(answer)) {
            case CERTIFICATE -> QnetMessageFraming.body(answer);
            case REFUSAL ->
                throw new IOException(
                        QdeviceStatusTextBuilder.printable(new String(QnetMessageFraming.body(answer), UTF_8)));
            default ->
                throw new IOException(
                        "the server is not Quorate's qnetd; it signs certificates only with corosync-qnetd-certutil");
        };
    }

    static String fingerprint(X509Certificate certificate) {
        return sha256(certificate.getPublicKey().getEncoded());
    }

    static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    static String randomWord() {
        return "%040x".formatted(new BigInteger(160, new SecureRandom()));
    }
}
