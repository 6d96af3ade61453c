package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.ProbeClock;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.diagnosis.probe.ProbeSubprocess;
import org.quorate.host.SshCommand;
import org.quorate.host.SshCommand.HostKeyPolicy;

/** Queries one node for its facts, over HTTPS or, failing that, over ssh as root. */
final class FactsClient {
    /** The minimum time that a query over ssh needs to start a JVM on the other node and collect the facts. */
    private static final int LEAST_FOR_SSH_MS = 1500;

    /** The time that is reserved for returning an unproven answer after a wait for a better one. */
    private static final int MARGIN_MS = 100;

    private FactsClient() {}

    /**
     * Queries a node of the local node list. The node has at least one address.
     *
     * @param own the local corosync.conf
     * @param reach includes ssh only if root has asked; nobody else may cause root's logins on other nodes
     */
    static NodeQueryResult ask(
            NodePaths site,
            CorosyncSettings own,
            CorosyncSettings.ConfiguredNode node,
            RealClusterFactsCollector.Reach reach,
            ProbeDeadline deadline) {
        NodeQueryResult result;
        try {
            result = new HttpsFactsQuery(site, own, node, reach, deadline.less(MARGIN_MS)).ask();
        } catch (IOException e) {
            result = failed(node, String.valueOf(e.getMessage()));
        }
        return reach == RealClusterFactsCollector.Reach.HTTPS_AND_SSH ? orBySsh(site, node, result, deadline) : result;
    }

    /** Returns the result of a query over HTTPS if that is proven, and otherwise tries ssh. */
    static NodeQueryResult orBySsh(
            NodePaths site, CorosyncSettings.ConfiguredNode node, NodeQueryResult result, ProbeDeadline deadline) {
        boolean isProven = result.facts() != null && !result.unproven();
        if (isProven || !ProbeSubprocess.exists("ssh") || deadline.leftMs() <= LEAST_FOR_SSH_MS) {
            return result;
        }
        try {
            NodeQueryResult answer = bySsh(site, node, result, deadline.less(MARGIN_MS));
            return new NodeQueryResult(
                    answer.id(),
                    answer.name(),
                    answer.facts(),
                    answer.address(),
                    result.failure(),
                    answer.skewMs(),
                    answer.unproven());
        } catch (IOException e) {
            return result.facts() != null ? result : result.afterFailedSsh(String.valueOf(e.getMessage()));
        }
    }

    private static NodeQueryResult failed(CorosyncSettings.ConfiguredNode node, String failure) {
        return new NodeQueryResult(
                node.id(), node.name(), null, node.addresses().firstEntry().getValue(), failure, 0);
    }

    /**
     * Parses a response. One is parsed at a time, because the tree of a hostile response can take 20 MB.
     *
     * @param pointer the place of the {@link FactsResponse} in the JSON
     */
    static NodeQueryResult result(
            CorosyncSettings.ConfiguredNode node,
            String address,
            byte[] body,
            String pointer,
            long sentMs,
            boolean isProven)
            throws IOException {
        long receivedMs = System.currentTimeMillis();
        synchronized (FactsClient.class) {
            JsonNode answer = FactsJson.parseResponse(body).at(pointer);
            return new NodeQueryResult(
                    node.id(),
                    node.name(),
                    FactsJson.read(answer.path("facts")),
                    address,
                    "",
                    FactsResponse.skewMs(answer, sentMs, receivedMs),
                    !isProven);
        }
    }

    /** An answer is proven if ssh knows the host key. Otherwise it is still better than none. */
    private static NodeQueryResult bySsh(
            NodePaths site, CorosyncSettings.ConfiguredNode node, NodeQueryResult soFar, ProbeDeadline deadline)
            throws IOException {
        String name = FixCommandBuilder.name(node.name());
        // The known hosts are in /etc/pve, and ssh would hang with it.
        if (!ProbeSubprocess.isStuckOn(site.mount().toString())) {
            try {
                SshCommand ssh = command(HostKeyPolicy.REFUSE)
                        .knownAs(name)
                        .withGlobalKnownHosts(
                                "/etc/ssh/ssh_known_hosts " + site.mount() + "/nodes/" + name + "/ssh_known_hosts");
                return query(ssh, node, soFar.address(), true, deadline);
            } catch (IOException e) {
                if (soFar.facts() != null || !String.valueOf(e.getMessage()).contains("Host key verification failed")) {
                    throw e;
                }
            }
        }
        return soFar.facts() != null
                ? soFar
                : query(command(HostKeyPolicy.ACCEPT), node, soFar.address(), false, deadline);
    }

    private static SshCommand command(HostKeyPolicy policy) {
        return SshCommand.asRoot(policy, Math.round(ProbeClock.SYSTEM.slowdown()))
                .with("-oForwardAgent=no", "-oLogLevel=ERROR");
    }

    private static NodeQueryResult query(
            SshCommand ssh,
            CorosyncSettings.ConfiguredNode node,
            String address,
            boolean isProven,
            ProbeDeadline deadline)
            throws IOException {
        List<String> words = ssh.to(address, "quorate doctor --facts");
        long sentMs = System.currentTimeMillis();
        String output = ProbeSubprocess.output(
                deadline, words.getFirst(), words.stream().skip(1).toArray(String[]::new));
        return result(node, address, output.getBytes(UTF_8), "", sentMs, isProven);
    }
}
