package org.quorate.agent;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.quorate.agent.http.Router;
import org.quorate.base.IpAddress;
import org.quorate.host.ApiClient;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.linux.LinuxNetwork;

/**
 * Listens on port 8006 of the loopback address, the address of the node's name, and the addresses of its links, and
 * nowhere else. Nothing in this class waits for /etc/pve.
 */
final class HttpsListeners {
    private static final Path SELF_SIGNED = Path.of("/var/lib/quorate/self-signed.pem");

    private final OperatorConsole log;
    private final NodeAddresses nodes;
    private final Router router;
    private final NodeCertificateSelector identity;
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<IpAddress, HttpsServer> servers = new HashMap<>();
    private final Set<IpAddress> refused = new HashSet<>();
    private String complaint = "";

    HttpsListeners(OperatorConsole log, NodeAddresses nodes, Router router) throws GeneralSecurityException {
        HttpServerLimits.apply();
        this.log = log;
        this.nodes = nodes;
        this.router = router;
        this.identity = new NodeCertificateSelector(
                () -> new ClusterCertificates(LinuxManagedHost.INSTANCE).served(LinuxManagedHost.INSTANCE.name()), log);
        tls.init(new KeyManager[] {identity}, new TrustManager[0], null);
    }

    /** Opens and closes listeners as addresses appear and disappear. A repeated failure is logged only once. */
    void update() {
        try {
            follow();
            complaint = "";
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            String text = e instanceof GeneralSecurityException
                    ? String.valueOf(e.getMessage())
                    : OperationException.of(e).text();
            if (!text.equals(complaint)) {
                log.warn("cannot listen, will retry: " + text);
            }
            complaint = text;
        }
    }

    private void follow() throws IOException, GeneralSecurityException {
        Set<IpAddress> wanted = new HashSet<>();
        if (!LinuxManagedHost.INSTANCE.hasPveproxy()) {
            String name = LinuxManagedHost.INSTANCE.name();
            identity.prepare(SELF_SIGNED, name);
            // Listen on each address as soon as it is known, because resolving the next one may take long.
            want(IpAddress.of("127.0.0.1"), wanted);
            nodes.update();
            List<IpAddress> own = LinuxManagedHost.INSTANCE.interfaces().stream()
                    .map(each -> each.address())
                    .toList();
            for (IpAddress address : nodes.all()) {
                if (servers.containsKey(address) || own.stream().anyMatch(address::isSameAddress)) {
                    want(address, wanted);
                }
            }
            IpAddress named = LinuxManagedHost.INSTANCE.addressOf(name).orElse(null);
            if (named != null) {
                want(named, wanted);
            }
        }
        for (IpAddress address : List.copyOf(servers.keySet())) {
            if (!wanted.contains(address)) {
                Objects.requireNonNull(servers.remove(address)).stop(1);
            }
        }
    }

    private void want(IpAddress address, Set<IpAddress> wanted) throws IOException {
        if (wanted.add(address) && !servers.containsKey(address)) {
            listen(address);
        }
    }

    private void listen(IpAddress address) throws IOException {
        HttpsServer server = HttpsServer.create();
        try {
            server.bind(new InetSocketAddress(LinuxNetwork.inet(address), ApiClient.PORT), 0);
        } catch (IOException e) {
            server.stop(0);
            if (refused.add(address)) {
                log.warn("not listening on " + address + " port " + ApiClient.PORT + ", will retry: " + e.getMessage());
            }
            return;
        }
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(threads);
        server.createContext("/", router);
        server.start();
        servers.put(address, server);
        refused.remove(address);
        log.print("listening on " + address + " port " + ApiClient.PORT);
    }
}
