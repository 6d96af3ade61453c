package org.quorate.qdevice.daemons.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.host.Subprocess;
import org.quorate.posix.file.DurableFile;
import org.quorate.posix.process.UnixAccounts;

/**
 * A directory with NSS databases (spec 80 §5.2). They are read and written with NSS's own tools, so corosync-qdevice
 * and corosync-qnetd can use them at any time.
 */
public record NssDatabase(Path directory) {
    static final String AUTHORITY = "QNet CA";
    static final String NOISE = "noise.txt";
    private static final String PASSWORD = "pwdfile.txt";
    private static final List<String> DATA_BASES = List.of("cert9.db", "key4.db", "cert8.db", "key3.db", PASSWORD);

    /**
     * The file that caches the private key, because exporting a key takes seconds. It is used only if the database has
     * no password either.
     */
    private static final String KEY_COPY = "quorate-key.der";

    /** The commands of certutil and pk12util that list and export. */
    private static final Set<String> READ_COMMANDS = Set.of("-L", "-o");

    public Path file(String name) {
        return directory.resolve(name);
    }

    public boolean exists() {
        return Files.exists(file("cert9.db")) || Files.exists(file("cert8.db"));
    }

    void create(boolean isGroupWritable, Consumer<String> progress) throws IOException {
        if (!Files.isDirectory(directory)) {
            progress.accept("Creating " + directory);
            DurableFile.createDirectories(directory);
            handOver(directory, isGroupWritable ? "rwxrwx---" : "rwxr-x---");
        }
        String mode = isGroupWritable ? "rw-rw----" : "rw-r-----";
        progress.accept("Creating new key and cert db");
        write(PASSWORD, new byte[0], mode);
        certutil(new byte[0], "-N");
        for (String name : List.of("cert9.db", "key4.db", "pkcs11.txt")) {
            handOver(file(name), mode);
        }
        progress.accept("Creating new noise file " + file(NOISE));
        write(NOISE, (CertificateEnrollment.randomWord() + '\n').getBytes(UTF_8), mode);
    }

    Path write(String name, byte[] content, String mode) throws IOException {
        DurableFile.replace(file(name), content, mode);
        handOver(file(name), mode);
        return file(name);
    }

    /**
     * Lets the directory's group modify the databases and these files, if only root could so far. Returns whether
     * anything was changed.
     */
    boolean openToGroup(String... more) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(directory);
        if (!Files.getAttribute(directory, "unix:uid").equals(0)
                || Files.getAttribute(directory, "unix:gid").equals(0)
                || !mode.add(PosixFilePermission.GROUP_WRITE)) {
            return false;
        }
        for (Path each : Stream.concat(DATA_BASES.stream(), Stream.of(more))
                .map(this::file)
                .filter(Files::exists)
                .toList()) {
            handOver(each, "rw-rw----");
        }
        Files.setPosixFilePermissions(directory, mode);
        DurableFile.sync(directory);
        return true;
    }

    /**
     * Sets the mode. If root creates the file, it is given to the owner of its parent directory, because qnetd runs as
     * that user.
     */
    private static void handOver(Path path, String mode) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setPermissions(PosixFilePermissions.fromString(mode));
        if (UnixAccounts.effectiveUser() == 0) {
            PosixFileAttributes around =
                    Files.readAttributes(path.toAbsolutePath().resolveSibling(""), PosixFileAttributes.class);
            view.setOwner(around.owner());
            view.setGroup(around.group());
        }
        DurableFile.sync(path);
    }

    // ---- NSS tools

    byte[] certutil(byte[] input, String... arguments) throws IOException {
        return run("certutil", "-f", input, arguments);
    }

    /** Exports a key and its certificate as PKCS#12 with an empty password. */
    byte[] export(String nickname) throws IOException {
        Path work = Files.createTempDirectory("qnet");
        Path file = work.resolve("identity.p12");
        try {
            // The export uses a copy, because pk12util needs write access and Debian's qnetd may only read its store.
            for (String name : DATA_BASES) {
                if (Files.isReadable(file(name))) {
                    Files.write(work.resolve(name), Files.readAllBytes(file(name)));
                }
            }
            // Certificates are not secret, and each layer of encryption takes a second.
            new NssDatabase(work)
                    .run("pk12util", "-k", new byte[0], "-o", file.toString(), "-n", nickname, "-W", "", "-C", "NONE");
            return Files.readAllBytes(file);
        } finally {
            try (DirectoryStream<Path> copies = Files.newDirectoryStream(work)) {
                for (Path copy : copies) {
                    Files.delete(copy);
                }
            }
            Files.delete(work);
        }
    }

    void importIdentity(Path pkcs12) throws IOException {
        run("pk12util", "-k", new byte[0], "-i", pkcs12.toString(), "-W", "");
    }

    void importCertificate(String nickname, String trust, byte[] certificate) throws IOException {
        certutil(certificate, "-A", "-n", nickname, "-t", trust);
    }

    private byte[] run(String program, String passwordOption, byte[] input, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                program,
                "-d",
                directory.toString(),
                passwordOption,
                Files.isReadable(file(PASSWORD)) ? file(PASSWORD).toString() : "/dev/null"));
        words.addAll(List.of(arguments));
        Subprocess.ProcessResult processResult;
        try {
            processResult = Subprocess.run(new ProcessBuilder(words), input);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; install the package libnss3-tools", e);
        }
        if (processResult.status() != 0) {
            throw new IOException(directory + ": "
                    + processResult
                            .errors()
                            .replace("password file contains no data", "")
                            .strip()
                            .replace('\n', ' '));
        }
        if (!READ_COMMANDS.contains(arguments[0])) {
            // SQLite syncs its databases, but not the removal of its journal, which would roll the change back.
            DurableFile.syncDirectory(directory);
        }
        return processResult.output();
    }

    // ---- Reading

    static List<X509Certificate> parse(byte[] encoded) throws IOException {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(encoded))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            throw new IOException("the input is not a certificate: " + e.getMessage(), e);
        }
    }

    /** Returns the certificate with this nickname that expires last. */
    X509Certificate certificate(String nickname) throws IOException {
        return parse(certutil(new byte[0], "-L", "-a", "-n", nickname)).stream()
                .max(Comparator.comparing(X509Certificate::getNotAfter))
                .orElseThrow(() -> new IOException(directory + " has no certificate '" + nickname + "'"));
    }

    /** Returns whether the certificate is in the last third of its validity period. */
    public boolean isDueForRenewal(String nickname, Instant now) throws IOException {
        X509Certificate certificate = certificate(nickname);
        Instant end = certificate.getNotAfter().toInstant();
        return now.isAfter(end.minus(
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(3)));
    }

    /** Creates a request for the certificate's existing name and key. */
    byte[] renewalRequest(String nickname) throws IOException {
        return certutil(
                new byte[0],
                "-R",
                "-k",
                nickname,
                "-s",
                certificate(nickname).getSubjectX500Principal().getName());
    }

    /**
     * Creates the TLS context for this store.
     *
     * @param isServer whether it is for qnetd; a QDevice need not have a certificate of its own
     */
    public QnetTlsContext open(String nickname, boolean isServer) throws IOException {
        if (!exists()) {
            throw new IOException("Can't open NSS DB directory " + directory
                    + ": there is no database that this user can read. Create one with '"
                    + (isServer ? "corosync-qnetd-certutil -i" : "pvecm qdevice setup") + "'");
        }
        List<X509Certificate> authorities = new ArrayList<>();
        boolean hasIdentity = isServer;
        for (MatchResult row : Pattern.compile("(?m)^(\\S.*?) +(\\w*),\\w*,\\w* *$")
                .matcher(new String(certutil(new byte[0], "-L"), UTF_8))
                .results()
                .toList()) {
            hasIdentity |= row.group(1).equals(nickname);
            if (row.group(2).contains(isServer ? "T" : "C")) {
                authorities.add(certificate(row.group(1)));
            }
        }
        return new QnetTlsContext(hasIdentity ? identity(nickname, authorities) : null, _ -> authorities);
    }

    private QnetTlsContext.Identity identity(String nickname, List<X509Certificate> authorities) throws IOException {
        X509Certificate own = certificate(nickname);
        Optional<PrivateKey> copy = copiedKey(own);
        return new QnetTlsContext.Identity(
                copy.isPresent() ? copy.get() : exportedKey(nickname, own),
                Stream.concat(
                                Stream.of(own),
                                authorities.stream()
                                        .filter(each -> !each.equals(own)
                                                && each.getSubjectX500Principal()
                                                        .equals(own.getIssuerX500Principal()))
                                        .limit(1))
                        .toList());
    }

    private Optional<PrivateKey> copiedKey(X509Certificate own) {
        try {
            return Optional.of(KeyFactory.getInstance("RSA")
                            .generatePrivate(new PKCS8EncodedKeySpec(Files.readAllBytes(file(KEY_COPY)))))
                    .filter(key -> own.getPublicKey() instanceof RSAKey wanted
                            && wanted.getModulus().equals(((RSAKey) key).getModulus()));
        } catch (IOException | GeneralSecurityException missingOrDamaged) {
            return Optional.empty();
        }
    }

    private PrivateKey exportedKey(String nickname, X509Certificate own) throws IOException {
        try {
            KeyStore exported = KeyStore.getInstance("PKCS12");
            exported.load(new ByteArrayInputStream(export(nickname)), null);
            if (!(exported.getKey(Objects.requireNonNullElse(exported.getCertificateAlias(own), nickname), new char[0])
                    instanceof PrivateKey key)) {
                throw new IOException(directory + " has no key for '" + nickname + "'");
            }
            if (Files.isWritable(directory)
                    && Files.getFileStore(directory).getUsableSpace() > 1 << 20
                    && file(PASSWORD).toFile().length() <= 1) {
                write(KEY_COPY, key.getEncoded(), "rw-------");
            }
            return key;
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "Can't read the key of '" + nickname + "' in " + directory + ": " + e.getMessage(), e);
        }
    }
}
