package org.quorate.web;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.quorate.management.Operator;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.Openssl;

/** The certificate that this node shows. It is looked up for each connection, as a join or {@code updatecerts} replaces it. */
final class NodeIdentity extends X509ExtendedKeyManager {
    private record Loaded(List<X509Certificate> chain, PrivateKey key) {}

    private final Operator log;
    private @Nullable Loaded loaded;
    private String complaint = "";

    NodeIdentity(Operator log) {
        this.log = log;
    }

    /** The last one stays while the file system is away. */
    @Override
    public synchronized @Nullable String chooseEngineServerAlias(
            String keyType, Principal[] issuers, SSLEngine engine) {
        if (loaded == null || loaded.key.getAlgorithm().equals(keyType)) {
            refresh();
        }
        return loaded != null && loaded.key.getAlgorithm().equals(keyType) ? "node" : null;
    }

    /** Whether there is one to show. */
    synchronized boolean refresh() {
        try {
            Path file = Certificates.served(ThisMachine.name());
            List<X509Certificate> chain = Openssl.chain(file);
            if (!chain.isEmpty() && (loaded == null || !loaded.chain.equals(chain))) {
                loaded = new Loaded(
                        chain,
                        Openssl.privateKey(
                                Certificates.keyOf(file),
                                chain.getFirst().getPublicKey().getAlgorithm()));
                log.tell("showing " + file + ", fingerprint " + Certificates.fingerprint(chain.getFirst()));
            }
        } catch (IOException | GeneralSecurityException e) {
            String text = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            if (!text.equals(complaint)) {
                log.warn("cannot use this node's certificate; try 'pvecm updatecerts': " + text);
            }
            complaint = text;
        }
        return loaded != null;
    }

    @Override
    public synchronized X509Certificate[] getCertificateChain(String alias) {
        return Objects.requireNonNull(loaded).chain.toArray(X509Certificate[]::new);
    }

    @Override
    public synchronized PrivateKey getPrivateKey(String alias) {
        return Objects.requireNonNull(loaded).key;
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
