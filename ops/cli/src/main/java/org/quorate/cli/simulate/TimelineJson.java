package org.quorate.cli.simulate;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import org.quorate.simulation.OrderHistory;
import org.quorate.simulation.ha.ModelService;
import org.quorate.simulation.timeline.NodeTimelineState;
import org.quorate.simulation.timeline.SimulationTimeline;
import org.quorate.tools.output.JsonOutput;

/** The timeline as one JSON object, schema {@code quorate.simulation} (docs/reference/json.md). Times are seconds of virtual time. */
public final class TimelineJson {
    private TimelineJson() {}

    /**
     * Renders the document.
     *
     * @param services the HA services; empty without the HA stack
     * @param violation the violation that ended the run; empty if there was none
     */
    public static String render(
            SimulationTimeline timeline,
            List<ModelService> services,
            OrderHistory traffic,
            long seed,
            long fingerprint,
            String violation) {
        ObjectNode json = JsonOutput.begin("quorate.simulation");
        json.put("seed", seed);
        json.put("fingerprint", Long.toHexString(fingerprint));
        json.put("duration", seconds(timeline.endNanos()));
        json.put("violation", violation.isEmpty() ? null : violation);
        ArrayNode nodes = json.putArray("nodes");
        for (int id : timeline.nodeIds()) {
            ObjectNode node = nodes.addObject();
            node.put("id", Integer.toUnsignedLong(id));
            node.put("title", timeline.title(id));
            ArrayNode states = node.putArray("states");
            for (NodeTimelineState state : timeline.states(id)) {
                ObjectNode entry = states.addObject();
                entry.put("from", seconds(state.fromNanos()));
                entry.put("state", state.kind().name().toLowerCase(Locale.ROOT));
                ArrayNode members = entry.putArray("members");
                state.members().forEach(member -> members.add(Integer.toUnsignedLong(member)));
            }
        }
        ArrayNode placed = json.putArray("services");
        for (ModelService service : services) {
            ArrayNode placements = placed.addObject().put("id", service.id()).putArray("placements");
            for (ModelService.Placement placement : service.history()) {
                placements
                        .addObject()
                        .put("from", seconds(placement.fromNanos()))
                        .put("node", placement.nodeId() == 0 ? null : Integer.toUnsignedLong(placement.nodeId()));
            }
        }
        ArrayNode events = json.putArray("events");
        for (SimulationTimeline.Entry entry : timeline.entries()) {
            ObjectNode event = events.addObject();
            event.put("at", seconds(entry.nanos()));
            event.put("kind", entry.isAction() ? "action" : "node");
            if (entry.nodeId() != 0) {
                event.put("node", Integer.toUnsignedLong(entry.nodeId()));
            }
            event.put("text", entry.text());
        }
        addOutages(json.putArray("outages"), timeline.quorumOutages());
        addOutages(json.putArray("write_outages"), timeline.outages());
        json.putObject("messages").put("sent", traffic.accepted()).put("deliveries", traffic.deliveries());
        return json.toString();
    }

    private static double seconds(long nanos) {
        return nanos / 1_000_000 / 1000.0;
    }

    private static void addOutages(ArrayNode array, List<SimulationTimeline.Outage> outages) {
        for (SimulationTimeline.Outage outage : outages) {
            array.addObject().put("from", seconds(outage.fromNanos())).put("to", seconds(outage.toNanos()));
        }
    }
}
