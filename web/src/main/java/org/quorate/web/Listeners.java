package org.quorate.web;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.quorate.base.IpAddress;
import org.quorate.management.Operator;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.peer.HttpsPeer;

/** Port 8006 on the loopback address, on that of the node's name and on those of its links, and nowhere else. */
final class Listeners {
    /** Of each address; each may have a thread. */
    private static final int MAX_CONNECTIONS = 128;

    private static final int REQUEST_SECONDS = 20;
    private static final int MAX_HEADER_BYTES = 16 << 10;

    private final Operator log;
    private final ApiHandler handler;
    private final NodeIdentity identity;
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<IpAddress, HttpsServer> servers = new HashMap<>();
    private final Set<IpAddress> refused = new HashSet<>();

    Listeners(Operator log) throws GeneralSecurityException {
        System.setProperty("jdk.httpserver.maxConnections", Integer.toString(MAX_CONNECTIONS));
        System.setProperty("sun.net.httpserver.maxReqTime", Integer.toString(REQUEST_SECONDS));
        System.setProperty("sun.net.httpserver.maxRspTime", Integer.toString(2 * HttpsPeer.CHANGE_SECONDS));
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", Integer.toString(MAX_HEADER_BYTES));
        System.setProperty("sun.net.httpserver.nodelay", "true");
        this.log = log;
        this.handler = new ApiHandler(log);
        this.identity = new NodeIdentity(log);
        tls.init(new KeyManager[] {identity}, new TrustManager[0], null);
    }

    /** Follows the addresses as they come and go. */
    void update() throws IOException {
        Set<IpAddress> wanted =
                ThisMachine.hasPveproxy() || (servers.isEmpty() && !identity.refresh()) ? Set.of() : addresses();
        for (IpAddress address : List.copyOf(servers.keySet())) {
            if (!wanted.contains(address)) {
                Objects.requireNonNull(servers.remove(address)).stop(1);
            }
        }
        for (IpAddress address : wanted) {
            if (!servers.containsKey(address)) {
                listen(address);
            }
        }
    }

    private static Set<IpAddress> addresses() throws IOException {
        Set<IpAddress> addresses = new TreeSet<>(Set.of(IpAddress.of("127.0.0.1")));
        String name = ThisMachine.name();
        ThisMachine.addressOf(name).ifPresent(addresses::add);
        ClusterConf.parse(ThisMachine.COROSYNC_CONF.toString(), FileTrees.bytes(ThisMachine.COROSYNC_CONF))
                .node(name)
                .ifPresent(node -> node.addresses()
                        .values()
                        .forEach(host -> ThisMachine.resolve(host).ifPresent(addresses::add)));
        return addresses;
    }

    private void listen(IpAddress address) throws IOException {
        HttpsServer server = HttpsServer.create();
        try {
            server.bind(new InetSocketAddress(ThisMachine.inet(address), HttpsPeer.PORT), 0);
        } catch (IOException e) {
            server.stop(0);
            if (refused.add(address)) {
                log.warn("not listening on " + address + " port " + HttpsPeer.PORT + " until that is possible: "
                        + e.getMessage());
            }
            return;
        }
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(threads);
        server.createContext(HttpsPeer.PREFIX + '/', handler);
        server.start();
        servers.put(address, server);
        refused.remove(address);
        log.tell("listening on " + address + " port " + HttpsPeer.PORT);
    }
}
