package org.quorate.qdevice.daemons.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.daemons.InProcessQnetd;
import org.quorate.qdevice.device.QdeviceSettings;
import org.quorate.qdevice.wire.TlsMode;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

@Timeout(180)
class CertificateEnrollmentTest {
    private static final String OWN = "Cluster Cert";

    @BeforeAll
    static void nssIsInstalled() {
        assumeTrue(Files.exists(Path.of("/usr/bin/certutil")), "it needs the package libnss3-tools");
    }

    @Test
    void anInvitationGivesOneClusterOneCertificateWhichItCanRenew(@TempDir Path work) throws Exception {
        QnetdCertificateAuthority authority = new QnetdCertificateAuthority(new NssDatabase(work.resolve("server")));
        authority.create(true, _ -> {});
        shorten(authority, authority.store(), "QNetd Cert");
        authority.renew("QNetd Cert");
        assertThat(authority.store().isDueForRenewal("QNetd Cert", Instant.now()))
                .isFalse();
        try (InProcessQnetd server =
                new InProcessQnetd(TlsMode.REQUIRED, authority.store().directory())) {
            Instant later = Instant.now().plusSeconds(600);
            QnetdInvitation invitation = QnetdInvitation.parse(
                    authority.invite("lab", server.address, later).word());
            QdeviceCertificateStore node = new QdeviceCertificateStore(new NssDatabase(work.resolve("node")));
            assertThatThrownBy(() -> CertificateEnrollment.redeem(
                            new QnetdInvitation("lab", server.address, "0".repeat(64), invitation.secret()), node))
                    .hasMessageContaining("issued by another CA")
                    .matches(failure -> QnetTlsContext.isUntrustedPeer((IOException) failure));
            CertificateEnrollment.redeem(invitation, node);

            QnetTlsContext member = node.store().open(OWN, false);
            QnetTlsContext stranger = node.store().open("none", false);
            assertThat(admits(server, member, "LAB")).isTrue();
            assertThat(admits(server, member, "other")).isFalse();
            assertThat(admits(server, stranger, "lab")).isFalse();

            byte[] request = node.store().renewalRequest(OWN);
            for (String secret : List.of(
                    "",
                    invitation.secret(),
                    authority.invite("lab", server.address, Instant.EPOCH).secret(),
                    authority.invite("other", server.address, later).secret())) {
                assertRefused(
                        server,
                        stranger,
                        new CertificateEnrollment("lab", secret, request),
                        "has expired or has been used");
            }
            assertRefused(
                    server, member, new CertificateEnrollment("other", "", request), "has expired or has been used");
            assertRefused(
                    server,
                    member,
                    new CertificateEnrollment(
                            "lab", "", node.store().certutil(new byte[0], "-R", "-k", OWN, "-s", "CN=other")),
                    "must contain only the cluster name");
            assertRefused(
                    server,
                    member,
                    new CertificateEnrollment(
                            "lab",
                            "",
                            node.store().certutil(new byte[0], "-R", "-k", OWN, "-s", "CN=lab", "-8", "other")),
                    "must contain only the cluster name");

            shorten(authority, node.store(), OWN);
            QdeviceAdvancedSettings advanced = QdeviceAdvancedSettings.ofDevice();
            advanced.set("net_nss_db_dir=" + node.store().directory(), _ -> {});
            CertificateEnrollment.renew(
                    new QdeviceSettings(
                            Map.of(
                                    "quorum.device.model",
                                    "net",
                                    "totem.cluster_name",
                                    "lab",
                                    "quorum.device.net.host",
                                    "127.0.0.1",
                                    "quorum.device.net.port",
                                    "" + server.address.port()),
                            advanced),
                    0);
            assertThat(node.store().isDueForRenewal(OWN, Instant.now())).isFalse();
            assertThat(admits(server, node.store().open(OWN, false), "lab")).isTrue();
        }
    }

    @Test
    void aClientThatClosesItsConnectionIsNoError(@TempDir Path work) throws Exception {
        QnetdCertificateAuthority authority = new QnetdCertificateAuthority(new NssDatabase(work.resolve("server")));
        authority.create(true, _ -> {});
        try (InProcessQnetd server =
                new InProcessQnetd(TlsMode.REQUIRED, authority.store().directory())) {
            CertificateEnrollment.redeem(
                    authority.invite("lab", server.address, Instant.now().plusSeconds(600)),
                    new QdeviceCertificateStore(new NssDatabase(work.resolve("node"))));
            while (server.log.stream().noneMatch(line -> line.matches("(?i).*disconnect.*"))) {
                Thread.sleep(10);
            }

            assertThat(server.log).noneMatch(line -> line.contains("Unhandled error"));
        }
    }

    /** Replaces the certificate with one that has two of its twelve months left. */
    private static void shorten(QnetdCertificateAuthority authority, NssDatabase store, String nickname)
            throws IOException {
        byte[] old = authority
                .store()
                .certutil(
                        store.renewalRequest(nickname),
                        "-C",
                        "-c",
                        NssDatabase.AUTHORITY,
                        "-m",
                        "" + nickname.length(),
                        "-w",
                        "-10",
                        "-v",
                        "12");
        store.certutil(new byte[0], "-D", "-n", nickname);
        store.importCertificate(nickname, "u,u,u", old);
        assertThat(store.isDueForRenewal(nickname, Instant.now())).isTrue();
    }

    private static void assertRefused(
            InProcessQnetd server, QnetTlsContext tls, CertificateEnrollment enrollment, String reason)
            throws IOException {
        try (Socket socket = QnetSocketIo.connect(server.address, 0, 10_000)) {
            assertThatThrownBy(() -> enrollment.submit(CertificateEnrollment.greet(
                            socket, enrollment.cluster(), tls, QnetdCertificateAuthority.SERVER_NAME)))
                    .hasMessageContaining(reason);
        }
    }

    private static boolean admits(InProcessQnetd server, QnetTlsContext tls, String cluster) throws IOException {
        try (Socket socket = QnetSocketIo.connect(server.address, 0, 10_000)) {
            SSLSocket secured =
                    CertificateEnrollment.greet(socket, cluster, tls, QnetdCertificateAuthority.SERVER_NAME);
            secured.getOutputStream().write(InProcessQnetd.init(socket.getLocalPort()));
            return TlvOptions.of(QnetSocketIo.read(secured.getInputStream(), 1000))
                            .number(TlvOptionType.ERROR)
                    == 0;
        } catch (EOFException dropped) {
            return false;
        }
    }
}
