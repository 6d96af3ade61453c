package org.quorate.qdevice.daemons.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.quorate.posix.process.Accounts;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.device.ServerAddress;

/** A server's store: the authority that signs for the server and for its clusters (spec 80 §5.3). */
public record Authority(NssStore store) {
    public static final Authority USUAL =
            new Authority(new NssStore(Path.of(AdvancedSettings.ofServer().text("nss_db_dir"))));
    public static final String EXPORTED = "qnetd-cacert.crt";
    static final String SERVER_NAME = "Qnetd Server";

    /** Nothing can be revoked here, so an early end would protect little, and could cost a cluster its vote. */
    private static final String MONTHS = "1200";

    private static final String SERIAL = "serial.txt";

    public void create(boolean isGroupWritable, Consumer<String> progress) throws IOException {
        makeHome();
        store.create(isGroupWritable, progress);
        store.write(SERIAL, "100\n".getBytes(UTF_8), isGroupWritable ? "rw-rw----" : "rw-r-----");
        progress.accept("Creating new CA");
        String noise = store.file(NssStore.NOISE).toString();
        // an authority, with none below it, and that is critical
        byte[] prompts = store.certutil(
                "y\n0\ny\n".getBytes(UTF_8),
                "-S",
                "-x",
                "-2",
                "-s",
                "CN=" + NssStore.AUTHORITY,
                "-n",
                NssStore.AUTHORITY,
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
                NssStore.AUTHORITY,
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
        text.write(store.certutil(new byte[0], "-L", "-n", NssStore.AUTHORITY));
        text.write(store.certutil(new byte[0], "-L", "-a", "-n", NssStore.AUTHORITY));
        progress.accept(
                "QNetd CA certificate is exported as " + store.write(EXPORTED, text.toByteArray(), "rw-r--r--"));
    }

    /** The service's user owns it. The package does not make it, since most machines are no server. */
    private void makeHome() throws IOException {
        Path home = store.directory().resolveSibling("");
        OptionalInt user = Accounts.uidOf("coroqnetd");
        if (equals(USUAL) && !Files.exists(home) && user.isPresent()) {
            Files.setAttribute(Files.createDirectories(home), "unix:uid", user.getAsInt());
            Files.setAttribute(home, "unix:gid", Accounts.gidOf("coroqnetd").orElse(0));
        }
    }

    private String nextSerial() throws IOException {
        synchronized (Authority.class) {
            String last = Files.readString(store.file(SERIAL)).strip();
            if (!last.matches("[0-9]{1,9}")) {
                throw new IOException(store.file(SERIAL)
                        + " is damaged; write a number into it that is higher than that of any certificate");
            }
            String next = Integer.toString(Integer.parseInt(last) + 1);
            store.write(
                    SERIAL,
                    (next + '\n').getBytes(UTF_8),
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(store.file(SERIAL))));
            return next;
        }
    }

    /** Both in DER. Whatever name the request has is signed. */
    public byte[] sign(byte[] request) throws IOException {
        return store.certutil(request, "-C", "-c", NssStore.AUTHORITY, "-m", nextSerial(), "-v", MONTHS);
    }

    public Path certificateOf(String cluster) throws IOException {
        if (cluster.contains("/")) {
            throw new IOException("a cluster's name cannot have a slash in it");
        }
        return store.file("cluster-" + cluster + ".crt");
    }

    public Path keep(String cluster, byte[] certificate) throws IOException {
        return store.write(String.valueOf(certificateOf(cluster).getFileName()), certificate, "rw-r-----");
    }

    /** For a request from the network: it gets its cluster's name and nothing else. */
    public byte[] signFor(String cluster, byte[] request) throws IOException {
        byte[] signed = sign(request);
        X509Certificate made = NssStore.parse(signed).getFirst();
        // both are null only without any extension
        if (!made.getSubjectX500Principal().getName().equalsIgnoreCase("CN=" + cluster)
                || made.getCriticalExtensionOIDs() != null
                || made.getNonCriticalExtensionOIDs() != null) {
            throw new IOException("the request is for more than the name '" + cluster + "'");
        }
        keep(cluster, signed);
        return signed;
    }

    public void renew(String nickname) throws IOException {
        store.importCertificate(nickname, "u,u,u", sign(store.renewalRequest(nickname)));
    }

    // ---- invitations

    /** Debian's store is read-only for the server, which has to sign for an invited cluster. Returns whether it was. */
    public boolean allowSigning() throws IOException {
        return store.openToGroup(SERIAL, "pkcs11.txt");
    }

    public QnetdInvitation invite(String cluster, ServerAddress server, Instant end) throws IOException {
        QnetdInvitation invitation = new QnetdInvitation(
                cluster, server, Enrolment.fingerprint(store.certificate(NssStore.AUTHORITY)), Enrolment.randomWord());
        Files.setLastModifiedTime(
                store.write(invitationFile(cluster, invitation.secret()), new byte[0], "rw-------"),
                FileTime.from(end));
        return invitation;
    }

    /** Whether it was good. It is not any more. */
    public boolean redeem(String cluster, String secret) throws IOException {
        Path file = store.file(invitationFile(cluster, secret));
        boolean isInTime = file.toFile().lastModified() > System.currentTimeMillis();
        return Files.deleteIfExists(file) && isInTime;
    }

    /** An empty file, whose time is the invitation's end. */
    private static String invitationFile(String cluster, String secret) {
        return "invitation-" + Enrolment.sha256((cluster + '\n' + secret).getBytes(UTF_8));
    }
}
