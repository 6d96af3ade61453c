package org.quorate.management.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.management.OperationException;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.spi.PeerApi;

/** Calls the API of another member as root. The member must prove the ticket key first. */
public final class PeerApiClient {
    public static final int QUESTION_SECONDS = 10;

    private final ManagedHost managedHost;

    public PeerApiClient(ManagedHost managedHost) {
        this.managedHost = managedHost;
    }

    /** Sends a request to the first address of the node that answers. */
    public JsonNode call(
            NodelistEntry node, int patienceSeconds, String method, String path, Map<String, String> parameters)
            throws IOException {
        return proven(node.name(), addresses(node), patienceSeconds).call(method, path, parameters);
    }

    /** Sends a GET to the node that has this name in corosync.conf. */
    public JsonNode ask(String node, int patienceSeconds, String path, Map<String, String> parameters)
            throws IOException {
        return call(entryOf(node), patienceSeconds, "GET", path, parameters);
    }

    /** Returns the node that has this name in corosync.conf. */
    public NodelistEntry entryOf(String node) throws IOException {
        return managedHost.etcPve().conf().nodes().stream()
                .filter(entry -> entry.name().equals(node))
                .findFirst()
                .orElseThrow(() -> new OperationException("it is not in corosync.conf"));
    }

    /**
     * Sends a GET that the pveproxy of a node without Quorate answers too. Only such a node gets a ticket, and only what root has written
     * decides that, because an impostor would claim to be pveproxy.
     */
    public JsonNode read(NodelistEntry node, String path, Map<String, String> parameters) throws IOException {
        if (managedHost.files().exists(QuorateNodes.entry(node.name()))
                || managedHost.pmxcfs().proxmoxVersion(node.name()).isEmpty()) {
            return call(node, QUESTION_SECONDS, "GET", path, parameters);
        }
        String ticket = LoginTickets.ofCluster(managedHost)
                .issue(LoginTickets.ROOT, managedHost.time().instant());
        String fingerprint = new ClusterCertificates(managedHost).fingerprint(node.name());
        IOException silence = new IOException(node.name() + " has no address");
        for (String address : addresses(node)) {
            try {
                return managedHost
                        .https()
                        .withTicket(address, fingerprint, ticket, "", QUESTION_SECONDS)
                        .call("GET", path, parameters);
            } catch (OperationException answered) {
                throw answered;
            } catch (IOException e) {
                silence = e;
            }
        }
        throw silence;
    }

    /** Sends a GET to this machine's own service, which need not belong to a cluster. */
    public JsonNode readOwn(String path, Map<String, String> parameters) throws IOException {
        String address = managedHost.apiSettings().listen().stream()
                .findFirst()
                .map(String::valueOf)
                .orElse("127.0.0.1");
        return proven(managedHost.name(), Set.of(address), 3 * QUESTION_SECONDS).call("GET", path, parameters);
    }

    private PeerApi proven(String node, Set<String> addresses, int patienceSeconds) throws IOException {
        return ProvenPeerApi.asRoot(
                managedHost.https(),
                node,
                List.copyOf(addresses),
                new ClusterCertificates(managedHost).fingerprint(node),
                LoginTickets.Keys.ofCluster(managedHost.files()).signing(),
                patienceSeconds);
    }

    /** On Proxmox VE the address of the node's name comes first, because pve-firewall admits only that network to the API. */
    private Set<String> addresses(NodelistEntry node) throws IOException {
        Set<String> addresses = new LinkedHashSet<>();
        if (managedHost.hasPveproxy()) {
            managedHost.etcPve().members().addressOf(node.name()).ifPresent(addresses::add);
        }
        addresses.addAll(node.addresses().values());
        return addresses;
    }
}
