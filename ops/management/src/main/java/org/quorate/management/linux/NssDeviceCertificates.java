package org.quorate.management.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.host.StandardPaths;
import org.quorate.management.spi.DeviceCertificates;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.daemons.certificates.Enrolment;
import org.quorate.qdevice.daemons.certificates.NodeStore;
import org.quorate.qdevice.daemons.certificates.NssStore;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;
import org.quorate.qdevice.daemons.certificates.SshSetup;

/** Keeps the certificates of the QDevice with NSS's {@code certutil}. */
final class NssDeviceCertificates implements DeviceCertificates {
    @Override
    public Credentials redeem(QnetdInvitation invitation) throws IOException {
        Path work = Files.createTempDirectory(StandardPaths.PMXCFS_RUN, "qdevice");
        try {
            byte[] authority = Enrolment.redeem(invitation, new NodeStore(new NssStore(work)));
            return new Credentials(authority, Files.readAllBytes(work.resolve(NodeStore.IDENTITY)));
        } finally {
            new LinuxFiles().deleteTree(work);
        }
    }

    @Override
    public void install(int server, byte[] authority, Path identity) throws IOException {
        NodeStore node = NodeStore.of(AdvancedSettings.ofDevice(), server);
        new LinuxFiles().deleteTree(node.store().directory());
        node.create(authority, _ -> {});
        node.adopt(identity);
    }

    @Override
    public void distribute(SshSetup setup) throws IOException {
        setup.run();
    }
}
