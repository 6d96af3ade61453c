package org.quorate.management.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.host.StandardPaths;
import org.quorate.management.spi.QdeviceCertificates;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.daemons.certificates.CertificateEnrollment;
import org.quorate.qdevice.daemons.certificates.NssDatabase;
import org.quorate.qdevice.daemons.certificates.QdeviceCertificateStore;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;
import org.quorate.qdevice.daemons.certificates.SshCertificateSetup;

/** Keeps the certificates of the QDevice with NSS's {@code certutil}. */
final class NssQdeviceCertificates implements QdeviceCertificates {
    @Override
    public Credentials redeem(QnetdInvitation invitation) throws IOException {
        Path work = Files.createTempDirectory(StandardPaths.PMXCFS_RUN, "qdevice");
        try {
            byte[] authority =
                    CertificateEnrollment.redeem(invitation, new QdeviceCertificateStore(new NssDatabase(work)));
            return new Credentials(authority, Files.readAllBytes(work.resolve(QdeviceCertificateStore.IDENTITY)));
        } finally {
            new LinuxFiles().deleteTree(work);
        }
    }

    @Override
    public void install(int server, byte[] authority, Path identity) throws IOException {
        QdeviceCertificateStore node = QdeviceCertificateStore.of(QdeviceAdvancedSettings.ofDevice(), server);
        new LinuxFiles().deleteTree(node.store().directory());
        node.create(authority, _ -> {});
        node.adopt(identity);
    }

    @Override
    public void distribute(SshCertificateSetup setup) throws IOException {
        setup.run();
    }
}
