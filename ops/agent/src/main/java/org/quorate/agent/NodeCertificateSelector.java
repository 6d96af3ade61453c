package org.quorate.agent;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.quorate.host.ServiceProblem;
import org.quorate.host.ServiceProblemFile;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.x509.Pem;
import org.quorate.management.x509.PrivateKeys;

/**
 * Provides the TLS certificate that this node presents. It is looked up for each connection, because a join or
 * {@code updatecerts} replaces it, and other nodes then expect the new one immediately. While /etc/pve is unmounted or
 * hangs, the last certificate stays in use. Until there has been one, the node presents a self-signed certificate.
 */
final class NodeCertificateSelector extends X509ExtendedKeyManager {
    /** The timeout for loading the key of a new certificate, after /etc/pve has just responded. */
    private static final Duration LOADING = Duration.ofSeconds(8);

    /** Locates the certificate file in /etc/pve. It hangs if /etc/pve hangs. */
    @FunctionalInterface
    interface CertificateLocator {
        Path file() throws IOException;
    }

    private final CertificateLocator certificateLocator;
    private final OperatorConsole log;
    private final ServiceProblemFile problems;
    private final TimeLimitedPveRead reading = new TimeLimitedPveRead(this::load);
    /**
     * The current and the previous certificate, by alias. A handshake that has chosen the previous one may still ask
     * for its chain and key.
     */
    private final Map<String, CertificateAndKey> recent = new ConcurrentHashMap<>();

    private volatile @Nullable CertificateAndKey shown;
    private volatile boolean isLoading;
    private volatile boolean hasFailed;
    private volatile String complaint = "";

    NodeCertificateSelector(CertificateLocator locator, OperatorConsole log, ServiceProblemFile problems) {
        this.problems = problems;
        this.certificateLocator = locator;
        this.log = log;
    }

    /** Ensures that there is a certificate to present. */
    void prepare(Path selfSigned, String node) throws IOException, GeneralSecurityException {
        refresh();
        if (shown == null) {
            CertificateAndKey own = SelfSignedCertificate.of(selfSigned, node, log);
            synchronized (this) {
                if (shown == null) {
                    show(own, selfSigned);
                }
            }
        }
    }

    /** Returns whether the last attempt could not read the certificate or its key. */
    boolean hasFailed() {
        return hasFailed;
    }

    private void refresh() {
        if (!reading.await(TimeLimitedPveRead.USUAL_TIMEOUT) && isLoading) {
            boolean _ = reading.await(LOADING);
        }
    }

    private void load() {
        try {
            Path file = certificateLocator.file();
            List<X509Certificate> chain =
                    Pem.certificates(LinuxManagedHost.INSTANCE.files().bytes(file));
            CertificateAndKey former = shown;
            if (!chain.isEmpty() && (former == null || !former.chain().equals(chain))) {
                isLoading = true;
                show(new CertificateAndKey(chain, keyOf(file, chain.getFirst())), file);
            }
            hasFailed = false;
            if (chain.isEmpty() && Files.exists(file)) {
                problems.publish(ServiceProblem.BAD_CERTIFICATE, file + " holds no certificate");
            } else {
                problems.clear(ServiceProblem.BAD_CERTIFICATE);
            }
        } catch (IOException e) {
            String text = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            if (!text.equals(complaint)) {
                log.warn("cannot use this node's certificate; try 'pvecm updatecerts': " + text);
            }
            complaint = text;
            hasFailed = true;
            problems.publish(ServiceProblem.BAD_CERTIFICATE, "cannot use this node's certificate: " + text);
        } finally {
            isLoading = false;
        }
    }

    private static PrivateKey keyOf(Path certificateFile, X509Certificate certificate) throws IOException {
        Path file = ClusterCertificates.keyOf(certificateFile);
        String algorithm = certificate.getPublicKey().getAlgorithm();
        return PrivateKeys.read(LinuxManagedHost.INSTANCE.files().bytes(file))
                .filter(key -> key.getAlgorithm().equals(algorithm))
                .orElseThrow(() ->
                        new OperationException(file + " is missing or holds no unencrypted " + algorithm + " key"));
    }

    private synchronized void show(CertificateAndKey next, Path file) {
        CertificateAndKey former = shown;
        recent.values().removeIf(each -> !each.equals(former));
        recent.put(next.fingerprint(), next);
        shown = next;
        log.print("using the certificate " + file + ", fingerprint " + next.fingerprint());
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        // Refresh for every key type that a handshake tries, because the new certificate may have a different type than
        // the old one.
        refresh();
        CertificateAndKey now = shown;
        return now != null && now.key().getAlgorithm().equals(keyType) ? now.fingerprint() : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return Objects.requireNonNull(recent.get(alias)).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return Objects.requireNonNull(recent.get(alias)).key();
    }

    // The methods below are unused, because the server uses SSLEngine and never acts as a client.

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return null;
    }
}
