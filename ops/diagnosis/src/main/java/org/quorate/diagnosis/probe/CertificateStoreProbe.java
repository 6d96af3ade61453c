package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.CertificateFacts;
import org.quorate.diagnosis.fact.CertificateStoreFacts;

/** Reads the certificates, but never a key, from the NSS database of a QDevice or of qnetd. */
final class CertificateStoreProbe {
    /** Matches a row of {@code certutil -L}: the nickname, and the trust for TLS. */
    private static final Pattern ROW = Pattern.compile("(?m)^(\\S.*?) +(\\w*),\\w*,\\w* *$");

    private static final int MAX_AUTHORITIES = 8;
    private static final int MAX_NAMES = 20;
    private static final int DNS_NAME = 2;

    /** The last reading of each store. A reading takes three subprocesses, and stores rarely change. */
    private static final Map<Path, Reading> LAST = new ConcurrentHashMap<>();

    /**
     * The content of a store.
     *
     * @param version the identities, sizes and times of its files
     */
    record Reading(CertificateStoreFacts facts, List<X509Certificate> authorities, String version) {}

    private CertificateStoreProbe() {}

    /**
     * Reads a store.
     *
     * @param trust the flag of the CAs that count: {@code C} for a QDevice, {@code T} for qnetd
     */
    static Reading read(Path directory, String nickname, String trust, ProbeDeadline deadline) throws IOException {
        String version = version(directory);
        Reading last = LAST.get(directory);
        if (last != null && last.version().equals(version)) {
            return last;
        }
        if (!version.contains("cert")) {
            return unusable(directory, false, "");
        }
        if (!ProbeSubprocess.exists("certutil")) {
            throw new IOException("certutil is not installed; install the package libnss3-tools");
        }
        try {
            Reading reading = list(directory, nickname, trust, version, deadline);
            LAST.put(directory, reading);
            return reading;
        } catch (ProbeDeadline.DeadlineExceededException late) {
            throw late;
        } catch (IOException | CertificateException damaged) {
            return unusable(directory, true, String.valueOf(damaged.getMessage()));
        }
    }

    private static Reading unusable(Path directory, boolean exists, String error) {
        return new Reading(
                new CertificateStoreFacts(directory.toString(), exists, error, null, null, false), List.of(), "");
    }

    private static String version(Path directory) throws IOException {
        StringBuilder version = new StringBuilder();
        for (String name : List.of("cert9.db", "key4.db", "cert8.db", "key3.db")) {
            Path file = directory.resolve(name);
            if (Files.isReadable(file)) {
                BasicFileAttributes about = Files.readAttributes(file, BasicFileAttributes.class);
                version.append(name + about.fileKey() + about.size() + ' ' + about.lastModifiedTime());
            } else if (!Files.notExists(file)) {
                throw new AccessDeniedException(file.toString());
            }
        }
        return version.toString();
    }

    private static Reading list(Path directory, String nickname, String trust, String version, ProbeDeadline deadline)
            throws IOException, CertificateException {
        Map<String, String> flags = ROW.matcher(
                        ProbeSubprocess.output(deadline, "certutil", "-L", "-d", directory.toString()))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2), String::concat));
        List<X509Certificate> authorities = new ArrayList<>();
        for (Map.Entry<String, String> row : flags.entrySet()) {
            if (row.getValue().contains(trust) && authorities.size() < MAX_AUTHORITIES) {
                authorities.addAll(certificates(directory, row.getKey(), deadline));
            }
        }
        List<X509Certificate> own =
                flags.containsKey(nickname) ? certificates(directory, nickname, deadline) : List.of();
        // certutil shows the flag "u" exactly if the database has the certificate's key.
        boolean hasKey = flags.getOrDefault(nickname, "").contains("u");
        return new Reading(
                new CertificateStoreFacts(
                        directory.toString(),
                        true,
                        "",
                        newest(authorities, authorities),
                        newest(own, authorities),
                        hasKey),
                List.copyOf(authorities),
                version);
    }

    private static List<X509Certificate> certificates(Path directory, String nickname, ProbeDeadline deadline)
            throws IOException, CertificateException {
        String pem =
                ProbeSubprocess.output(deadline, "certutil", "-L", "-a", "-n", nickname, "-d", directory.toString());
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private static @Nullable CertificateFacts newest(List<X509Certificate> some, List<X509Certificate> authorities)
            throws CertificateException {
        X509Certificate newest = some.stream()
                .max(Comparator.comparing(X509Certificate::getNotAfter))
                .orElse(null);
        return newest == null ? null : describe(newest, authorities);
    }

    static CertificateFacts describe(X509Certificate certificate, List<X509Certificate> authorities)
            throws CertificateException {
        List<String> names = Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(all -> all.stream().filter(entry -> entry.getFirst().equals(DNS_NAME)))
                .map(entry -> entry.get(1).toString())
                .limit(MAX_NAMES)
                .toList();
        Matcher common = Pattern.compile("(?:^|,)CN=((?:\\\\.|[^\\\\,]){1,255})")
                .matcher(certificate.getSubjectX500Principal().getName());
        return new CertificateFacts(
                names.isEmpty() && common.find() ? List.of(common.group(1).replaceAll("\\\\(.)", "$1")) : names,
                certificate.getNotBefore().toInstant().toEpochMilli(),
                certificate.getNotAfter().toInstant().toEpochMilli(),
                authorities.stream().anyMatch(authority -> hasSigned(authority, certificate)));
    }

    /** The signature decides, because every qnetd gives its CA the same name. */
    private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
