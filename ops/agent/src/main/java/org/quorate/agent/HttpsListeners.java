package org.quorate.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.quorate.agent.http.Client;
import org.quorate.agent.http.HttpServer;
import org.quorate.agent.http.Router;
import org.quorate.base.IpAddress;
import org.quorate.host.ApiSettings;
import org.quorate.host.ServiceProblem;
import org.quorate.host.ServiceProblemFile;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.linux.LinuxNetwork;
import org.quorate.posix.net.InterfaceAddress;

/**
 * Listens where the settings say. By default that is the loopback address, the address of the node's name and the addresses of its links.
 * Nothing in this class waits long for /etc/pve.
 */
final class HttpsListeners {
    private static final Path SELF_SIGNED = Path.of("/var/lib/quorate/self-signed.pem");
    private static final IpAddress LOOPBACK = IpAddress.of("127.0.0.1");

    private final OperatorConsole log;
    private final ServiceProblemFile problems;
    private final NodeAddresses nodes;
    private final NodeCertificateSelector identity;
    private final HttpServer server;
    private final Map<InetSocketAddress, String> refused = new LinkedHashMap<>();
    private String complaint = "";
    private boolean dependsOnDns;

    HttpsListeners(OperatorConsole log, ServiceProblemFile problems, NodeAddresses nodes, Router router)
            throws GeneralSecurityException, IOException {
        this.log = log;
        this.problems = problems;
        this.nodes = nodes;
        this.identity = new NodeCertificateSelector(
                () -> new ClusterCertificates(LinuxManagedHost.INSTANCE).served(LinuxManagedHost.INSTANCE.name()),
                log,
                problems);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[] {identity}, new TrustManager[0], null);
        // The JDK would keep 20480 sessions for a day, and anybody can create them.
        tls.getServerSessionContext().setSessionCacheSize(1000);
        server = new HttpServer(
                router,
                tls,
                from -> Client.of(from, nodes::contains),
                HttpServer.Timeouts.USUAL,
                bug -> log.warn(OperationException.of(bug).text()));
    }

    /** Runs a task unless the server hangs. */
    void whenResponsive(Runnable task) {
        server.whenResponsive(task);
    }

    /** Returns whether {@link #update} has nothing to do until the {@link ListenerInputs} change. */
    boolean isAtRest() {
        // Settings that cannot be read close all listeners, and such an error can end without a change of the file.
        return !server.addresses().isEmpty()
                && complaint.isEmpty()
                && refused.isEmpty()
                && !dependsOnDns
                && !identity.hasFailed()
                && !nodes.needsResolving();
    }

    /** Opens and closes listeners as the settings change and addresses appear and disappear. A repeated failure is logged only once. */
    void update(ApiSettings settings) {
        try {
            follow(settings);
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
        String problem =
                complaint.isEmpty() ? refused.values().stream().findFirst().orElse("") : complaint;
        if (problem.isEmpty()) {
            problems.clear(ServiceProblem.CANNOT_LISTEN);
        } else {
            problems.publish(ServiceProblem.CANNOT_LISTEN, problem);
        }
    }

    private void follow(ApiSettings settings) throws IOException, GeneralSecurityException {
        dependsOnDns = false;
        if (!settings.enabled()) {
            keepOnly(Set.of());
            return;
        }
        identity.prepare(SELF_SIGNED, LinuxManagedHost.INSTANCE.name());
        int port = settings.port();
        Set<InetSocketAddress> chosen = sockets(settings.listen(), port);
        boolean cutsOffNodes = cutsOffNodes(settings);
        boolean needsOwnAddresses = !settings.listensEverywhere() && (chosen.isEmpty() || cutsOffNodes);
        if (settings.listensEverywhere()) {
            listenOnlyOn(Set.of(new InetSocketAddress(InetAddress.ofLiteral("0.0.0.0"), port)));
        } else if (!needsOwnAddresses) {
            listenOnlyOn(chosen);
        } else {
            // This comes first, because resolving the other addresses may take long.
            listen(socket(LOOPBACK, port));
        }
        server.reserveForNodes(address -> cutsOffNodes && !chosen.contains(address));
        nodes.update();
        nodes.updateNames();
        if (needsOwnAddresses) {
            followOwnAddresses(settings.listen(), port);
        }
    }

    /** The nodes ask at the address of the name only on Proxmox VE, whose firewall may block the links. */
    private boolean cutsOffNodes(ApiSettings settings) throws IOException {
        ManagedHost host = LinuxManagedHost.INSTANCE;
        return settings.isListenInherited()
                && !nodes.all().isEmpty()
                && settings.cutsOffNodes(host.hasPveproxy() ? addressOfName() : Optional.empty());
    }

    private Optional<IpAddress> addressOfName() throws IOException {
        ManagedHost host = LinuxManagedHost.INSTANCE;
        Optional<IpAddress> address = host.addressOf(host.name());
        List<String> words = List.of(
                host.files().text(ListenerInputs.HOSTS).replaceAll("#.*", "").split("\\s+"));
        dependsOnDns = address.isEmpty()
                || !words.containsAll(List.of(host.name(), address.get().toString()));
        return address;
    }

    private void followOwnAddresses(List<IpAddress> chosen, int port) throws IOException {
        List<IpAddress> wanted = new ArrayList<>(chosen);
        wanted.add(LOOPBACK);
        List<InterfaceAddress> own = LinuxManagedHost.INSTANCE.interfaces();
        for (IpAddress address : nodes.all()) {
            if (server.addresses().contains(socket(address, port))
                    || own.stream().anyMatch(each -> address.isSameAddress(each.address()))) {
                wanted.add(address);
                listen(socket(address, port));
            }
        }
        addressOfName().ifPresent(wanted::add);
        listenOnlyOn(sockets(wanted, port));
    }

    private static InetSocketAddress socket(IpAddress address, int port) {
        return new InetSocketAddress(LinuxNetwork.inet(address), port);
    }

    private static Set<InetSocketAddress> sockets(List<IpAddress> addresses, int port) {
        return addresses.stream().map(address -> socket(address, port)).collect(Collectors.toSet());
    }

    private void listenOnlyOn(Set<InetSocketAddress> wanted) throws IOException {
        keepOnly(wanted);
        wanted.forEach(this::listen);
    }

    private void keepOnly(Set<InetSocketAddress> wanted) throws IOException {
        refused.keySet().retainAll(wanted);
        for (InetSocketAddress address : server.addresses()) {
            if (!wanted.contains(address)) {
                server.stopListening(address);
                log.print("no longer listening on " + text(address));
            }
        }
    }

    private void listen(InetSocketAddress address) {
        if (server.addresses().contains(address)) {
            return;
        }
        try {
            log.print("listening on " + text(server.listen(address)));
            refused.remove(address);
        } catch (IOException e) {
            if (refused.put(address, "cannot listen on " + text(address) + ": " + e.getMessage()) == null) {
                log.warn("not listening on " + text(address) + ", will retry: " + e.getMessage());
            }
        }
    }

    private static String text(InetSocketAddress address) {
        return IpAddress.ofBytes(address.getAddress().getAddress()) + " port " + address.getPort();
    }
}
