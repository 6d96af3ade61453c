package org.quorate.qdevice.daemons.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.quorate.posix.file.DurableFile;
import org.quorate.posix.process.UnixAccounts;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.device.QnetdAddress;

/**
 * The certificate store of qnetd, with the CA that signs the certificates of the server and of its clusters (spec 80
 * §5.3).
 */
public record QnetdCertificateAuthority(NssDatabase store) {
    public static final QnetdCertificateAuthority USUAL = new QnetdCertificateAuthority(
            new NssDatabase(Path.of(QdeviceAdvancedSettings.ofServer().text("nss_db_dir"))));
    public static final String EXPORTED = "qnetd-cacert.crt";
    static final String SERVER_NAME = "Qnetd Server";

    /**
     * The validity of certificates, in months. Nothing can be revoked here, so early expiry would add little
     * protection, and could cost a cluster its vote.
     */
    private static final String MONTHS = "1200";

    private static final String SERIAL = "serial.txt";

    public void create(boolean isGroupWritable, Consumer<String> progress) throws IOException {
        makeHome();
        store.create(isGroupWritable, progress);
        store.write(SERIAL, "100\n".getBytes(UTF_8), isGroupWritable ? "rw-rw----" : "rw-r-----");
        progress.accept("Creating new CA");
        String noise = store.file(NssDatabase.NOISE).toString();
        // The answers mean: this is a CA, its path length is 0, and the extension is critical.
        byte[] prompts = store.certutil(
                "y\n0\ny\n".getBytes(UTF_8),
                "-S",
                "-x",
                "-2",
                "-s",
                "CN=" + NssDatabase.AUTHORITY,
                "-n",
                NssDatabase.AUTHORITY,
                "-t",
                "CT,,",
                "-m",
                nextSerial(),
                "-v",
                MONTHS,
                "-z",
                noise);
        progress.accept(new String(prompts, UTF_8).strip());
        store.certutil(
                new byte[0],
                "-S",
                "-c",
                NssDatabase.AUTHORITY,
                "-s",
                "CN=" + SERVER_NAME,
                "-n",
                "QNetd Cert",
                "-t",
                "u,u,u",
                "-m",
                nextSerial(),
                "-v",
                MONTHS,
                "-z",
                noise);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        text.write(store.certutil(new byte[0], "-L", "-n", NssDatabase.AUTHORITY));
        text.write(store.certutil(new byte[0], "-L", "-a", "-n", NssDatabase.AUTHORITY));
        progress.accept(
                "QNetd CA certificate is exported as " + store.write(EXPORTED, text.toByteArray(), "rw-r--r--"));
    }

    /**
     * Creates the store's parent directory, owned by the service's user. The package does not create it, because most
     * machines do not run qnetd.
     */
    private void makeHome() throws IOException {
        Path home = store.directory().resolveSibling("");
        OptionalInt user = UnixAccounts.uidOf("coroqnetd");
        if (equals(USUAL) && !Files.exists(home) && user.isPresent()) {
            DurableFile.createDirectories(home);
            Files.setAttribute(home, "unix:uid", user.getAsInt());
            Files.setAttribute(home, "unix:gid", UnixAccounts.gidOf("coroqnetd").orElse(0));
        }
    }

    private String nextSerial() throws IOException {
        synchronized (QnetdCertificateAuthority.class) {
            String last = Files.readString(store.file(SERIAL)).strip();
            if (!last.matches("[0-9]{1,9}")) {
                throw new IOException(
                        store.file(SERIAL)
                                + " is corrupt; write a number into it that is higher than the serial number of any certificate");
            }
            String next = Integer.toString(Integer.parseInt(last) + 1);
            store.write(
                    SERIAL,
                    (next + '\n').getBytes(UTF_8),
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(store.file(SERIAL))));
            return next;
        }
    }

    /** Signs a request for whatever name it contains. The request and the result are in DER. */
    public byte[] sign(byte[] request) throws IOException {
        return store.certutil(request, "-C", "-c", NssDatabase.AUTHORITY, "-m", nextSerial(), "-v", MONTHS);
    }

    public Path certificateOf(String cluster) throws IOException {
        if (cluster.contains("/")) {
            throw new IOException("a cluster name must not contain a slash");
        }
        return store.file("cluster-" + cluster + ".crt");
    }

    /** Returns whether the certificate of a cluster is stored here. The name may come from anybody. */
    public boolean hasSigned(String cluster) {
        try {
            return Files.exists(certificateOf(cluster));
        } catch (IOException | InvalidPathException noFileName) {
            return false;
        }
    }

    public Path keep(String cluster, byte[] certificate) throws IOException {
        return store.write(String.valueOf(certificateOf(cluster).getFileName()), certificate, "rw-r-----");
    }

    /** Signs a request from the network, which may contain only its cluster's name. */
    public byte[] signFor(String cluster, byte[] request) throws IOException {
        byte[] signed = sign(request);
        X509Certificate made = NssDatabase.parse(signed).getFirst();
        // Both are null only if the certificate has no extensions.
        if (!made.getSubjectX500Principal().getName().equalsIgnoreCase("CN=" + cluster)
                || made.getCriticalExtensionOIDs() != null
                || made.getNonCriticalExtensionOIDs() != null) {
            throw new IOException("the certificate request must contain only the cluster name '" + cluster + "'");
        }
        keep(cluster, signed);
        return signed;
    }

    public void renew(String nickname) throws IOException {
        store.importCertificate(nickname, "u,u,u", sign(store.renewalRequest(nickname)));
    }

    // ---- Join tokens

    /**
     * Makes the store writable for qnetd, which has to sign for an invited cluster; Debian's store is read-only for it.
     * Returns whether the store was read-only.
     */
    public boolean allowSigning() throws IOException {
        return store.openToGroup(SERIAL, "pkcs11.txt");
    }

    public QnetdInvitation invite(String cluster, QnetdAddress server, Instant end) throws IOException {
        QnetdInvitation invitation = new QnetdInvitation(
                cluster,
                server,
                CertificateEnrollment.fingerprint(store.certificate(NssDatabase.AUTHORITY)),
                CertificateEnrollment.randomWord());
        Path file = store.write(invitationFile(cluster, invitation.secret()), new byte[0], "rw-------");
        Files.setLastModifiedTime(file, FileTime.from(end));
        DurableFile.sync(file);
        return invitation;
    }

    /** Consumes a join token, and returns whether it was valid. */
    public boolean redeem(String cluster, String secret) throws IOException {
        Path file = store.file(invitationFile(cluster, secret));
        boolean isInTime = file.toFile().lastModified() > System.currentTimeMillis();
        if (!Files.deleteIfExists(file)) {
            return false;
        }
        DurableFile.syncName(file);
        return isInTime;
    }

    /**
     * Returns the name of a join token's file. The file is empty, and its modification time is the join token's
     * expiry.
     */
    private static String invitationFile(String cluster, String secret) {
        return "invitation-" + CertificateEnrollment.sha256((cluster + '\n' + secret).getBytes(UTF_8));
    }
}
