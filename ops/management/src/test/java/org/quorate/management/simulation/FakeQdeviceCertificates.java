package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.management.spi.QdeviceCertificates;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;
import org.quorate.qdevice.daemons.certificates.SshCertificateSetup;

/** The certificate store of a simulated QDevice is one file. qnetd redeems each join token once. */
record FakeQdeviceCertificates(FakeNode node) implements QdeviceCertificates {
    @Override
    public Credentials redeem(QnetdInvitation invitation) throws IOException {
        if (!node.cluster.qnetdInvitations.remove(invitation.secret())) {
            throw new IOException("the join token has been used");
        }
        return new Credentials("authority".getBytes(UTF_8), "identity".getBytes(UTF_8));
    }

    @Override
    public void install(int server, byte[] authority, Path identity) {
        node.put(FakeSystemd.DEVICE_STORE + (server == 0 ? "" : "2"), node.files.content(identity));
    }

    @Override
    public void distribute(SshCertificateSetup setup) throws IOException {
        for (SshCertificateSetup.RemoteHost remote : setup.nodes()) {
            FakeNode target = node.cluster.reachable(remote.name());
            if (target == null) {
                throw new IOException("no route to " + remote.name());
            }
            target.put(FakeSystemd.DEVICE_STORE, "identity");
        }
    }
}
