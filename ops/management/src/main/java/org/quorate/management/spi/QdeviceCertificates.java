package org.quorate.management.spi;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;
import org.quorate.qdevice.daemons.certificates.SshCertificateSetup;

/** The NSS certificate stores of a machine's QDevice, and the two ways to get their content from qnetd. */
public interface QdeviceCertificates {
    /**
     * What qnetd hands out for a join token.
     *
     * @param authority the certificate of its CA in DER
     * @param identity the key and certificate of the cluster in PKCS #12
     */
    record Credentials(byte[] authority, byte[] identity) {}

    /** Redeems a join token, which can be done only once. */
    Credentials redeem(QnetdInvitation invitation) throws IOException;

    /**
     * Replaces this machine's store for a server.
     *
     * @param server 0, or 1 for the second one
     */
    void install(int server, byte[] authority, Path identity) throws IOException;

    /** Creates the stores of all nodes by root's ssh. */
    void distribute(SshCertificateSetup setup) throws IOException;
}
