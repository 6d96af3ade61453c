package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.TrustFacts;
import org.quorate.host.Subprocess;

/** Checks that the certificates and ssh keys in /etc/pve fit each other and this machine. */
final class TrustProbe {
    private static final String SHARED_KEYS = "priv/authorized_keys";
    private static final String CLUSTER_ISSUER = "O=PVE Cluster Manager CA";
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----([\\w+/=\\s]+)-----END");

    private static final Pattern MATCH_BLOCK = Pattern.compile("(?im)^\\s*Match\\s");

    private static final Pattern CLIENT_PORT = Pattern.compile("(?m)^port (\\d{1,5})$");
    private static final int SSH_PORT = 22;

    /** The time that is left for the rest of the probe if ssh does not finish. */
    private static final int SSH_RESERVE_MS = 200;

    private TrustProbe() {}

    /**
     * Examines the files.
     *
     * @param files the contents of those that exist, by their path in the mount
     * @param root the directory that contains {@code root} and {@code etc}
     */
    static TrustFacts read(Map<String, String> files, Path mount, Path root) {
        X509Certificate authority = parse(files.getOrDefault(TrustFacts.CA, ""));
        List<TrustFacts.Certificate> certificates = new ArrayList<>(List.of(
                examine(files, TrustFacts.CA, "priv/pve-root-ca.key", null),
                examine(files, TrustFacts.NODE, "local/pve-ssl.key", authority)));
        if (files.containsKey(TrustFacts.CUSTOM)) {
            certificates.add(examine(files, TrustFacts.CUSTOM, "local/pveproxy-ssl.key", null));
        }
        return withSshFaults(new TrustFacts(certificates), files, mount, root);
    }

    /**
     * Adds what ssh itself has against its configuration, or that sshd is not where ssh would connect. With {@code -G} it connects to nothing, and without a shell it cannot run the
     * commands of {@code Match exec}.
     */
    static TrustFacts withSshClient(TrustFacts trust, Path root, ProbeDeadline deadline, String... options)
            throws IOException {
        Optional<Path> program = ProbeSubprocess.path("ssh");
        if (program.isEmpty()) {
            return trust;
        }
        List<String> arguments =
                new ArrayList<>(List.of("SHELL=/bin/false", program.get().toString()));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("-G", "-oCanonicalizeHostname=no", "::1"));
        Subprocess.ProcessResult ssh;
        try {
            ssh = ProbeSubprocess.run(
                    deadline.less(SSH_RESERVE_MS), new byte[0], "env", arguments.toArray(String[]::new));
        } catch (ProbeDeadline.DeadlineExceededException late) {
            // No function of the cluster needs ssh, so a busy machine should rather deliver the facts about /etc/pve.
            return trust;
        }
        if (ssh.status() == 0) {
            Matcher port = CLIENT_PORT.matcher(new String(ssh.output(), UTF_8));
            return port.find() && isDeaf(root, Integer.parseInt(port.group(1)))
                    ? trust.with(
                            TrustFacts.SshFault.NOT_LISTENING,
                            "sshd does not listen on port " + port.group(1) + ", to which ssh connects")
                    : trust;
        }
        // Warnings about deprecated options do not stop ssh.
        String error = ssh.errors()
                .lines()
                .filter(line -> !line.contains("Deprecated option") && !line.contains("Unsupported option"))
                .findFirst()
                .orElse("it exits with status " + ssh.status());
        return trust.with(
                TrustFacts.SshFault.CLIENT_CONFIGURATION, "ssh cannot read its configuration: " + UnitLog.quote(error));
    }

    /** Returns whether sshd is installed, but nothing listens on the client's port, nor on the default, which a Host block may select. */
    private static boolean isDeaf(Path root, int clientPort) {
        String sockets = ProcAndSysFiles.text(root.resolve("proc/self/net/tcp"))
                + '\n'
                + ProcAndSysFiles.text(root.resolve("proc/self/net/tcp6"));
        // A row has the local address and port, the remote ones, and the state, in which 0A is LISTEN.
        Pattern listener = Pattern.compile(":(?:%04X|%04X) \\S+ 0A ".formatted(SSH_PORT, clientPort));
        return !IdentityProbe.sshHostKeys(root).isEmpty()
                && !sockets.isBlank()
                && !listener.matcher(sockets).find();
    }

    private static TrustFacts.Certificate examine(
            Map<String, String> files, String file, String keyFile, @Nullable X509Certificate authority) {
        X509Certificate certificate = parse(files.getOrDefault(file, ""));
        if (certificate == null) {
            return new TrustFacts.Certificate(
                    file,
                    files.containsKey(file) ? "is damaged" : "is missing",
                    TrustFacts.CertificateFault.UNUSABLE,
                    0,
                    0,
                    !file.equals(TrustFacts.CUSTOM));
        }
        boolean ofCluster = !file.equals(TrustFacts.CUSTOM) && isOfCluster(certificate);
        String fault = "";
        TrustFacts.CertificateFault code = null;
        if (!files.containsKey(keyFile)) {
            fault = "has lost its key, " + keyFile;
            code = TrustFacts.CertificateFault.UNUSABLE;
        } else if (!fits(certificate, files.getOrDefault(keyFile, ""))) {
            fault = "does not match its key, " + keyFile;
            code = TrustFacts.CertificateFault.UNUSABLE;
        } else if (authority != null && (ofCluster || isOfCluster(authority)) && !isSignedBy(certificate, authority)) {
            fault = "was not issued by the cluster's present CA";
            code = TrustFacts.CertificateFault.FOREIGN_CA;
        }
        return new TrustFacts.Certificate(
                file,
                fault,
                code,
                certificate.getNotBefore().toInstant().toEpochMilli(),
                certificate.getNotAfter().toInstant().toEpochMilli(),
                ofCluster);
    }

    private static boolean isOfCluster(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName().contains(CLUSTER_ISSUER);
    }

    private static @Nullable X509Certificate parse(String pem) {
        // A key may precede the certificate in the same file.
        int start = Math.max(0, pem.indexOf("-----BEGIN CERTIFICATE"));
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(pem.substring(start).getBytes(UTF_8)));
        } catch (CertificateException damaged) {
            return null;
        }
    }

    /** Every encoding of a private RSA key contains its modulus. A key of another type only has to be there. */
    private static boolean fits(X509Certificate certificate, String pem) {
        Matcher key = PRIVATE_KEY.matcher(pem);
        if (!key.find()) {
            return false;
        }
        try {
            HexFormat hex = HexFormat.of();
            return !(certificate.getPublicKey() instanceof RSAPublicKey rsa)
                    || hex.formatHex(Base64.getMimeDecoder().decode(key.group(1)))
                            .contains(hex.formatHex(rsa.getModulus().toByteArray()));
        } catch (IllegalArgumentException damaged) {
            return false;
        }
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    /** sshd takes the first value of a key, and Debian includes the drop-ins first. A Match block may make an exception for the nodes. */
    private static List<String> sshdFaults(Path directory) {
        String text = Stream.concat(
                        ProcAndSysFiles.names(directory.resolve("sshd_config.d")).stream()
                                .filter(name -> name.endsWith(".conf"))
                                .map(name -> directory.resolve("sshd_config.d", name)),
                        Stream.of(directory.resolve("sshd_config")))
                .map(ProcAndSysFiles::text)
                .collect(Collectors.joining("\n"));
        if (MATCH_BLOCK.matcher(text).find()) {
            return List.of();
        }
        return Stream.of("PermitRootLogin", "PubkeyAuthentication")
                .filter(key -> Pattern.compile("(?im)^\\s*" + key + "[\\s=]+(\\S+)")
                        .matcher(text)
                        .results()
                        .limit(1)
                        .anyMatch(value -> value.group(1).equalsIgnoreCase("no")))
                .map(key -> "sshd has " + key + " no, so root on the other nodes cannot log in")
                .toList();
    }

    private static TrustFacts withSshFaults(TrustFacts certificates, Map<String, String> files, Path mount, Path root) {
        List<String> hostKeys = IdentityProbe.sshHostKeys(root);
        if (hostKeys.isEmpty()) {
            return certificates;
        }
        TrustFacts trust = certificates;
        if (!ProcAndSysFiles.target(root.resolve("root/.ssh/authorized_keys"))
                .endsWith(mount.resolve(SHARED_KEYS).toString())) {
            trust = trust.with(
                    TrustFacts.SshFault.KEYS_NOT_SHARED,
                    "/root/.ssh/authorized_keys is not a link to " + mount.resolve(SHARED_KEYS)
                            + ", so it does not follow the cluster's list");
        }
        for (String fault : sshdFaults(root.resolve("etc/ssh"))) {
            trust = trust.with(TrustFacts.SshFault.ROOT_REFUSED, fault);
        }
        String ownKey = IdentityProbe.sshKey(root.resolve("root/.ssh/id_rsa.pub"));
        String authorized = files.getOrDefault(SHARED_KEYS, "");
        if (ownKey.isEmpty() || !Files.exists(root.resolve("root/.ssh/id_rsa"))) {
            trust = trust.with(TrustFacts.SshFault.KEYS_NOT_SHARED, "root has no key pair /root/.ssh/id_rsa");
        } else if (Files.isReadable(root.resolve("root/.ssh/id_rsa"))
                && !ProcAndSysFiles.text(root.resolve("root/.ssh/id_rsa")).endsWith("PRIVATE KEY-----")) {
            trust = trust.with(
                    TrustFacts.SshFault.DAMAGED_KEY,
                    "root's private key /root/.ssh/id_rsa is damaged, so the node cannot log in on the others");
        } else if (authorized.getBytes(UTF_8).length < MountReading.MAX_FILE_BYTES
                && authorized.lines().noneMatch(line -> !line.startsWith("#") && line.contains(ownKey))) {
            trust = trust.with(
                    TrustFacts.SshFault.KEYS_NOT_SHARED,
                    "root's key is not in " + mount.resolve(SHARED_KEYS) + ", so the other nodes refuse it");
        }
        String published = files.get("local/ssh_known_hosts");
        if (published != null && hostKeys.stream().noneMatch(published::contains)) {
            trust = trust.with(
                    TrustFacts.SshFault.KEYS_NOT_SHARED,
                    "its host key is not the one in " + mount.resolve("local/ssh_known_hosts")
                            + ", so ssh on the other nodes refuses to connect");
        }
        return trust;
    }
}
