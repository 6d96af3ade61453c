package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.PmxcfsProbe;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.diagnosis.transport.RealClusterFactsCollector.Reach;
import org.quorate.host.ApiClient;
import org.quorate.host.PeerClient;
import org.quorate.host.PeerConnection;
import org.quorate.host.PeerProof;
import org.quorate.host.StandardPaths;

/**
 * Asks the quorate-api service of one node for its facts. The node may prove either the authkey or the ticket key, because a broken node has
 * often lost one of them. A server that proves neither is asked without credentials, for the cluster that it claims.
 */
final class HttpsFactsQuery {
    /** Setting up TLS takes a new JVM half a second, so one thread does it, once. */
    private static final Future<PeerClient> CLIENT =
            ProbeDeadline.begin("tls", () -> new PeerClient(Duration.ofMillis(1500)));

    private final NodePaths site;
    private final CorosyncSettings own;
    private final CorosyncSettings.ConfiguredNode node;
    private final Reach reach;
    private final ProbeDeadline deadline;

    /**
     * Prepares a query.
     *
     * @param own the local corosync.conf, which names the authkey
     */
    HttpsFactsQuery(
            NodePaths site,
            CorosyncSettings own,
            CorosyncSettings.ConfiguredNode node,
            Reach reach,
            ProbeDeadline deadline) {
        this.site = site;
        this.own = own;
        this.node = node;
        this.reach = reach;
        this.deadline = deadline;
    }

    NodeQueryResult ask() throws IOException {
        PeerClient.Peer peer = new PeerClient.Peer(node.name(), ManagementAddresses.withLinks(site, node));
        List<Integer> ports = PeerClient.usualPorts();
        CountDownLatch arrival = new CountDownLatch(1);
        LoadQuery.accompany(arrival, deadline, () -> {
            try (PeerConnection connection = connect(peer, ports)) {
                return connection.send("GET", LoadQuery.PATH, Map.of(), Map.of(), limits(LoadQuery.MAX_RESPONSE_BYTES));
            }
        });
        try (PeerConnection connection = connect(peer, ports)) {
            return deadline.await(ProbeDeadline.begin("asking", () -> query(connection)));
        } catch (IOException e) {
            throw new IOException("port " + ports.getFirst() + ": " + e.getMessage(), e);
        } finally {
            arrival.countDown();
        }
    }

    private PeerConnection connect(PeerClient.Peer peer, List<Integer> ports) throws IOException {
        List<PeerClient.Key> keys = List.of(
                new PeerClient.Key(PeerProof.Kind.AUTHKEY, this::authkey),
                new PeerClient.Key(PeerProof.Kind.TICKET_KEY, this::ticketKey));
        return deadline.await(CLIENT).connect(peer, ports, keys, deadline);
    }

    private NodeQueryResult query(PeerConnection connection) throws IOException {
        long sentMs = System.currentTimeMillis();
        ApiClient.Response response = connection.send(
                "GET",
                FactsResponse.PATH,
                Map.of(),
                Map.of(
                        FactsResponse.BUDGET_HEADER,
                        FactsResponse.budgetHeader(deadline.left()),
                        FactsResponse.ROUTINE_HEADER,
                        Boolean.toString(reach == Reach.ROUTINE),
                        FactsResponse.HEALTH_HEADER,
                        Boolean.toString(reach == Reach.HEALTH),
                        FactsResponse.LIMIT_HEADER,
                        FactsResponse.limitHeader(deadline)),
                limits(FactsJson.MAX_RESPONSE_BYTES));
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException("HTTP status " + response.status()
                    + ": the service is not quorate-api, or has no key of this node");
        }
        NodeQueryResult result = FactsClient.result(
                node, connection.endpoint().address(), response.body(), "/data", sentMs, connection.isProven());
        return connection.isProven() ? result : withoutFacts(result);
    }

    /** Returns no bytes if this process cannot read the file. A key in corosync.conf is not used, because a proof could give a typed key away. */
    private byte[] authkey() {
        String named = own.text("totem.keyfile");
        Path file = named.isEmpty() ? StandardPaths.AUTHKEY : Path.of(named);
        if (!Files.isRegularFile(file)) {
            return new byte[0];
        }
        try (InputStream key = Files.newInputStream(file)) {
            return key.readNBytes(PeerProof.MAX_AUTHKEY_BYTES);
        } catch (IOException onlyForRoot) {
            return new byte[0];
        }
    }

    /** Keeps only what the answer claims about the machine's cluster, because that would explain why it has no key of this one. */
    private NodeQueryResult withoutFacts(NodeQueryResult answer) {
        NodeFacts claimed = answer.facts();
        String failure = NodeQueryResult.NOT_PROVEN;
        if (claimed != null && RealClusterFactsCollector.isOfOtherCluster(claimed, own, site.nodeName())) {
            failure = NodeQueryResult.CLAIMS_OTHER_CLUSTER;
        } else if (claimed != null && claimed.hasNoCluster()) {
            failure = NodeQueryResult.CLAIMS_NO_CLUSTER;
        }
        return new NodeQueryResult(node.id(), node.name(), null, answer.address(), failure, 0, true);
    }

    /** The timeouts of a request cannot follow the deadline, so they allow for its limit. Nobody waits that long. */
    private ApiClient.Limits limits(int bodyBytes) {
        return new ApiClient.Limits(deadline.limit(), deadline.limit(), bodyBytes);
    }

    /** Returns no bytes if {@code /etc/pve} cannot be read. */
    private byte[] ticketKey() {
        try {
            return PmxcfsProbe.fileOf(site, deadline.less(100), "priv/authkey.key")
                    .getBytes(UTF_8);
        } catch (IOException unreadable) {
            return new byte[0];
        }
    }

    /** Loads the TLS classes by creating the first message of a handshake. */
    static void warmUp() throws IOException {
        ProbeDeadline.of(Duration.ofMinutes(5)).await(CLIENT).warmUp();
    }
}
