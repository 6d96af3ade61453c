package org.quorate.agent;

import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.quorate.agent.http.Client;
import org.quorate.agent.http.HttpServer;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.management.keys.LoginTickets;

/**
 * Serves the real routes over TLS, in a process of its own, until its standard input ends. It prints its port and a ticket of root. Each
 * loopback address is a client, and those of 127.1.0.0/16 are nodes.
 */
final class FloodedService {
    private FloodedService() {}

    static void main(String[] arguments) throws Exception {
        Path root = Path.of(arguments[0]);
        // These facts are as large as those of a node with a full event log.
        FakeService service = new FakeService(root, NodeFacts.unknown("n".repeat(500_000), 0, "not asked"));
        CertificateAndKey identity = SelfSignedCertificate.of(root.resolve("tls.pem"), "n1", System.err::println);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", identity.key(), new char[0], identity.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        try (HttpServer server = new HttpServer(
                service.router,
                tls,
                from -> new Client(
                        from.getHostAddress(), from.getAddress()[1] == 1 ? Client.Kind.NODE : Client.Kind.STRANGER),
                HttpServer.Timeouts.USUAL,
                bug -> Runtime.getRuntime().halt(2))) {
            int port = server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .getPort();
            System.out.println(port + " " + service.tickets().issue(LoginTickets.ROOT, service.instant()));
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
