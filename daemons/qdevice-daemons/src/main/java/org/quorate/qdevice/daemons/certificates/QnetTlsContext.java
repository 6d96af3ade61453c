package org.quorate.qdevice.daemons.certificates;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The TLS context of one end of a qnetd connection (spec 80 §5.1, §5.5). */
public final class QnetTlsContext {
    private static final int DNS_NAME = 2;

    static {
        // corosync-qdevice sends the server name "Qnetd Server", which Java rejects as a host name. This property is
        // read once per process.
        System.setProperty("jdk.tls.server.disableExtensions", "server_name");
    }

    /**
     * A private key with its certificates.
     *
     * @param chain the certificate chain, starting with this end's own certificate
     */
    record Identity(PrivateKey key, List<X509Certificate> chain) {}

    private final SSLContext context;

    /**
     * Creates a context.
     *
     * @param authorities returns the CAs to trust, given the peer's chain
     */
    QnetTlsContext(@Nullable Identity own, UnaryOperator<List<X509Certificate>> authorities) throws IOException {
        try {
            KeyStore keys = KeyStore.getInstance("JKS");
            keys.load(null, null);
            if (own != null) {
                keys.setKeyEntry("own", own.key, new char[0], own.chain.toArray(X509Certificate[]::new));
            }
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(keys, new char[0]);
            context = SSLContext.getInstance("TLS");
            context.init(factory.getKeyManagers(), new TrustManager[] {new CaTrustManager(authorities)}, null);
            context.getServerSessionContext().setSessionCacheSize(1);
        } catch (GeneralSecurityException e) {
            throw new IOException("Can't use the certificate and its key: " + e.getMessage(), e);
        }
    }

    /**
     * Performs the server's handshake. A client without a certificate may complete it, so that it can send an
     * {@link CertificateEnrollment}.
     *
     * @param consumed what has already been read of the handshake
     */
    public SSLSocket asServer(Socket socket, InputStream consumed, boolean asksForCertificate) throws IOException {
        SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, consumed, true);
        tls.setWantClientAuth(asksForCertificate);
        tls.startHandshake();
        return tls;
    }

    public SSLSocket asClient(Socket socket, String serverName) throws IOException {
        // Without a real host and port, no session is resumed.
        SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, "qnetd", -1, true);
        tls.startHandshake();
        if (peerOf(tls).filter(certificate -> hasName(certificate, serverName)).isEmpty()) {
            throw new IOException(
                    "Server certificate verification failure. The certificate was not issued for '" + serverName + "'");
        }
        return tls;
    }

    /** Returns whether a handshake has failed because this end does not trust the peer's certificate. */
    public static boolean isUntrustedPeer(IOException failure) {
        return failure.getCause() instanceof CertificateException;
    }

    public static Optional<X509Certificate> peerOf(SSLSocket tls) {
        try {
            return Optional.of((X509Certificate) tls.getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException none) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the certificate has this name. It compares the DNS names if there are any, and otherwise the
     * common name. Wildcards are not supported.
     */
    public static boolean hasName(X509Certificate certificate, String name) {
        try {
            List<String> names = Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(entry -> entry.getFirst().equals(DNS_NAME))
                    .map(entry -> entry.get(1).toString())
                    .toList();
            if (!names.isEmpty()) {
                return names.stream().anyMatch(name::equalsIgnoreCase);
            }
        } catch (CertificateException unreadable) {
            return false;
        }
        // In RFC 2253, commas separate the names and a backslash escapes a character.
        return Pattern.compile("(?:\\\\.|[^\\\\,])++")
                .matcher(certificate.getSubjectX500Principal().getName())
                .results()
                .map(MatchResult::group)
                .filter(part -> part.startsWith("CN="))
                .limit(1)
                .anyMatch(part -> part.replaceAll("\\\\(.)", "$1").equalsIgnoreCase("CN=" + name));
    }

    private record CaTrustManager(UnaryOperator<List<X509Certificate>> authorities) implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            validate(List.of(chain), Date.from(Instant.now()));
        }

        /**
         * Validates the chain regardless of the current time, as corosync-qdevice does. A wrong clock must not cost the
         * vote.
         */
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            validate(List.of(chain), chain[0].getNotBefore());
        }

        private void validate(List<X509Certificate> chain, Date at) throws CertificateException {
            List<X509Certificate> trusted = authorities.apply(chain);
            try {
                PKIXParameters rules = new PKIXParameters(trusted.stream()
                        .map(authority -> new TrustAnchor(authority, null))
                        .collect(Collectors.toSet()));
                rules.setRevocationEnabled(false);
                rules.setDate(at);
                CertPathValidator.getInstance("PKIX")
                        .validate(
                                CertificateFactory.getInstance("X.509")
                                        .generateCertPath(chain.stream()
                                                .takeWhile(each -> !trusted.contains(each))
                                                .toList()),
                                rules);
            } catch (GeneralSecurityException e) {
                throw new CertificateException(
                        "The peer's certificate was issued by another CA, or is expired or not yet valid ("
                                + e.getMessage() + ')',
                        e);
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authorities.apply(List.of()).toArray(X509Certificate[]::new);
        }
    }
}
