package org.quorate.agent;

import java.io.IOException;
import java.net.Socket;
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
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.keys.Certificates;
import org.quorate.management.linux.LinuxMachine;
import org.quorate.management.x509.Pem;
import org.quorate.management.x509.PrivateKeys;

/**
 * The certificate that this node shows. It is looked up for each connection, as a join or {@code updatecerts} replaces it and others then expect the
 * new one at once. While the tree is away or hangs the last one stays; before there was one, the node shows one that it has signed itself.
 */
final class NodeIdentity extends X509ExtendedKeyManager {
    /** For a look at the tree. Short, for those who ask for facts have little time. */
    private static final Duration GLANCE = Duration.ofMillis(400);
    /** For the key of a new certificate, when the tree has just answered. */
    private static final Duration LOADING = Duration.ofSeconds(8);

    /** Tells the certificate's file in the tree, and may hang like it. */
    @FunctionalInterface
    interface Served {
        Path file() throws IOException;
    }

    private final Served served;
    private final Operator log;
    private final TreeReading reading = new TreeReading(this::load);
    /** By alias, with the former one: a handshake that has chosen it asks for its parts later. */
    private final Map<String, Identity> recent = new ConcurrentHashMap<>();

    private volatile @Nullable Identity shown;
    private volatile boolean isLoading;
    private volatile String complaint = "";

    NodeIdentity(Served served, Operator log) {
        this.served = served;
        this.log = log;
    }

    /** Sees to it that there is one to show. */
    void prepare(Path selfSigned, String node) throws IOException, GeneralSecurityException {
        refresh();
        if (shown == null) {
            Identity own = SelfSigned.of(selfSigned, node, log);
            synchronized (this) {
                if (shown == null) {
                    show(own, selfSigned);
                }
            }
        }
    }

    private void refresh() {
        if (!reading.await(GLANCE) && isLoading) {
            boolean _ = reading.await(LOADING);
        }
    }

    private void load() {
        try {
            Path file = served.file();
            List<X509Certificate> chain =
                    Pem.certificates(LinuxMachine.INSTANCE.files().bytes(file));
            Identity former = shown;
            if (!chain.isEmpty() && (former == null || !former.chain().equals(chain))) {
                isLoading = true;
                show(new Identity(chain, keyOf(file, chain.getFirst())), file);
            }
        } catch (IOException e) {
            String text = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            if (!text.equals(complaint)) {
                log.warn("cannot use this node's certificate; try 'pvecm updatecerts': " + text);
            }
            complaint = text;
        } finally {
            isLoading = false;
        }
    }

    private static PrivateKey keyOf(Path certificateFile, X509Certificate certificate) throws IOException {
        Path file = Certificates.keyOf(certificateFile);
        String algorithm = certificate.getPublicKey().getAlgorithm();
        return PrivateKeys.read(LinuxMachine.INSTANCE.files().bytes(file))
                .filter(key -> key.getAlgorithm().equals(algorithm))
                .orElseThrow(() -> new Refusal(file + " is missing or holds no unencrypted " + algorithm + " key"));
    }

    private synchronized void show(Identity next, Path file) {
        Identity former = shown;
        recent.values().removeIf(each -> !each.equals(former));
        recent.put(next.fingerprint(), next);
        shown = next;
        log.tell("showing " + file + ", fingerprint " + next.fingerprint());
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        // for each type that a handshake tries: the new certificate may have another than the one before
        refresh();
        Identity now = shown;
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

    // The server works with engines, and is nobody's client.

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
