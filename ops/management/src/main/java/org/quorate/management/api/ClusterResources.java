package org.quorate.management.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.quorate.ha.store.Members;
import org.quorate.management.ha.HaStates;
import org.quorate.management.peer.ApiJson;

/**
 * Lists nodes, guests and storages with their load, based on the contents of {@code .members}, {@code .vmlist} and
 * {@code .rrd} (spec 70 §5.2).
 */
final class ClusterResources {
    static final List<String> TYPES = List.of("vm", "storage", "node", "sdn");

    private final Members members;
    private final JsonNode guests;
    private final RrdStatistics load;
    private final HaStates ha;

    ClusterResources(String members, String vmlist, String rrd, HaStates ha) throws IOException {
        this.ha = ha;
        this.members = Members.parse(members);
        this.guests = ApiJson.MAPPER.readTree(vmlist).path("ids");
        this.load = new RrdStatistics(rrd);
    }

    /**
     * Returns the resources of one type.
     *
     * @param type one of {@link #TYPES}, or empty for all types
     */
    ArrayNode list(String type) {
        ArrayNode list = ApiJson.MAPPER.createArrayNode();
        if (type.isEmpty() || type.equals("vm")) {
            guests.propertyStream()
                    .sorted(Comparator.comparingLong(guest -> Long.parseLong(guest.getKey())))
                    .forEach(guest -> list.add(guest(guest.getKey(), guest.getValue())));
        }
        if (type.isEmpty() || type.equals("node")) {
            members.presence().forEach((name, online) -> list.add(node(name, online)));
        }
        if (type.isEmpty() || type.equals("storage")) {
            load.storages().forEach((id, figures) -> list.add(storage(id, figures)));
        }
        return list;
    }

    private ObjectNode node(String name, boolean online) {
        ObjectNode node = entry("node", name).put("node", name).put("level", "");
        ha.ofNode(name).ifPresent(state -> node.put("hastate", state));
        if (!online) {
            return node.put("status", "offline");
        }
        ObjectNode figures = load.nodes().get(name);
        if (figures != null) {
            return node.put("status", "online").setAll(figures);
        }
        // The status "unknown" means that the statistics of a node are missing. In a cluster without pvestatd, none are
        // expected.
        return node.put("status", load.nodes().isEmpty() ? "online" : "unknown");
    }

    private ObjectNode guest(String vmid, JsonNode listed) {
        ObjectNode guest = entry(listed.path("type").asText(), vmid)
                .put("vmid", Long.parseLong(vmid))
                .put("node", listed.path("node").asText())
                .put("status", "unknown")
                .setAll(load.guests().getOrDefault(vmid, ApiJson.object()));
        ha.ofGuest(listed.path("type").asText(), vmid).ifPresent(state -> guest.put("hastate", state));
        return guest;
    }

    private static ObjectNode storage(String id, ObjectNode figures) {
        String[] nodeAndName = id.split("/", 2);
        return entry("storage", id)
                .put("node", nodeAndName[0])
                .put("storage", nodeAndName[1])
                .put("status", "available")
                .setAll(figures);
    }

    private static ObjectNode entry(String type, String id) {
        return ApiJson.object().put("id", type + '/' + id).put("type", type);
    }
}
