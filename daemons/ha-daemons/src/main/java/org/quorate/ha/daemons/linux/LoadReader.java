package org.quorate.ha.daemons.linux;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.placement.RrdFigures;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;

/** Derives the static scheduler's figures from the sizes of the nodes and the guests (spec 75 §11.3). */
record LoadReader(RrdFigures rrd, Set<String> nodes, Map<String, String> guestHomes) {
    /** Returns the figures of the static scheduler. */
    LoadFigures configured(StatusService status) {
        Map<String, Load> ofNodes = new TreeMap<>();
        for (String node : nodes) {
            status.nodeValue(node, "kv/static-info")
                    .map(text -> JsonDocuments.object("static-info of " + node, text))
                    .map(info -> new Load(0, number(info, "cpus", 0), 0, number(info, "memory", 0)))
                    .filter(load -> load.maxCpu() > 0 && load.maxMemory() > 0)
                    .ifPresent(load -> ofNodes.put(node, load));
        }
        JsonNode properties = JsonDocuments.object(
                "the list of the guests' properties",
                status.guestProperties(List.of("cores", "cpulimit", "memory", "sockets", "vcpus")));
        Map<String, Load> ofGuests = new TreeMap<>();
        for (String sid : guestHomes.keySet()) {
            JsonNode guest = properties.path(ServiceIds.name(sid));
            double cpus = ServiceIds.type(sid).equals("vm")
                    ? number(guest, "vcpus", number(guest, "sockets", 1) * number(guest, "cores", 1))
                    : number(guest, "cpulimit", number(guest, "cores", 0));
            ofGuests.put(
                    sid,
                    new Load(
                            0,
                            cpus,
                            0,
                            RrdFigures.memoryBytes(guest.path("memory").asText())));
        }
        return new LoadFigures(ofNodes, ofGuests, rrd.runningGuests());
    }

    /** A value of 0 means "no limit" or "not set" in all of these properties. */
    private static double number(JsonNode object, String name, double otherwise) {
        double value = RrdFigures.number(object.path(name).asText());
        return value > 0 ? value : otherwise;
    }
}
