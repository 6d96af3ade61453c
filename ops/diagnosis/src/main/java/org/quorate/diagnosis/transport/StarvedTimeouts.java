package org.quorate.diagnosis.transport;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.PortFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.probe.FactsJson;

/**
 * Corrects the facts of an overloaded node of an older release. Its probes time out in real time, and it reports the
 * outcome as a silent mount, a dead port or lost pings. Those results become unknown.
 */
final class StarvedTimeouts {
    /** With fewer pings than this, not every packet size was tried. */
    private static final int MIN_PINGS = 10;

    private StarvedTimeouts() {}

    /** Parses the facts of another node, as {@link FactsJson#read} does. It may change the JSON. */
    static NodeFacts read(JsonNode json) throws IOException {
        NodeFacts facts = FactsJson.read(json);
        if (facts.machine() == null || !facts.machine().mayHaveStarvedProbes()) {
            return facts;
        }
        ObjectNode root = (ObjectNode) json;
        ObjectNode unknown = root.putObject("unknown");
        facts.unknown()
                .forEach((part, why) ->
                        unknown.put(part, (facts.hasTimedOut(part) ? UnknownReason.STARVED : why).text()));
        if (facts.tree() != null && facts.tree().state() == PmxcfsFacts.State.SILENT) {
            forget(root, "tree", NodeFacts.TREE);
        }
        if (unknown.has(NodeFacts.TREE)) {
            unknown.put(NodeFacts.HA_FILES, UnknownReason.STARVED.text());
        }
        if (facts.device() != null && facts.device().daemon() == QdeviceFacts.Daemon.SILENT) {
            forget(root, "device", NodeFacts.DEVICE);
        }
        if (facts.echoes().stream().anyMatch(ping -> ping.sent() < MIN_PINGS)) {
            forget(root, "echoes", NodeFacts.PINGS);
        }
        if (facts.network() != null && facts.network().owners().isEmpty()) {
            forget(root, "network", NodeFacts.ROUTES);
        }
        for (String name : List.of("port", "proxy_port")) {
            if (root.path("services").path(name) instanceof ObjectNode port
                    && port.path("failure").asText().contains("timed out")) {
                port.put("failure", PortFacts.PENDING);
            }
        }
        return FactsJson.read(root);
    }

    private static void forget(ObjectNode root, String member, String part) {
        root.putNull(member);
        root.withObjectProperty("unknown").put(part, UnknownReason.STARVED.text());
    }
}
