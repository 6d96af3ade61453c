package org.quorate.ha.daemons.linux;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;

/** Derives the schedulers' figures from what Proxmox's pvestatd announces (spec 75 §11.3, spec 70 §3.6). */
final class LoadReader {
    private static final double MEBIBYTE = 1 << 20;
    private static final double DEFAULT_MEBIBYTES = 512;

    private static final int NODE_MAX_CPU = 4;
    private static final int NODE_CPU = 5;
    private static final int NODE_MAX_MEMORY = 7;
    private static final int NODE_MEMORY = 8;
    private static final int GUEST_STATUS = 2;
    private static final int GUEST_MAX_CPU = 5;
    private static final int GUEST_CPU = 6;
    private static final int GUEST_MAX_MEMORY = 7;
    private static final int GUEST_MEMORY = 8;

    private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]{1,2})?");

    /** A VM's memory is a number, or a list of properties of which {@code current} is the default. */
    private static final Pattern MEMORY = Pattern.compile("(?:^|,)(?:current=)?([0-9]+)(?:,|$)");

    private final Map<String, List<String>> records = new HashMap<>();
    private final Set<String> nodes;
    private final Map<String, String> guestHomes;

    /**
     * Parses the figures.
     *
     * @param rrd the content of the file {@code .rrd}
     */
    LoadReader(String rrd, Set<String> nodes, Map<String, String> guestHomes) {
        this.nodes = nodes;
        this.guestHomes = guestHomes;
        rrd.lines()
                .map(line -> List.of(line.split(":", -1)))
                .forEach(fields -> records.put(fields.getFirst(), fields.subList(1, fields.size())));
    }

    Map<String, String> runningGuests() {
        Map<String, String> running = new TreeMap<>(guestHomes);
        running.keySet().removeIf(sid -> !field(ofGuest(sid), GUEST_STATUS).equals("running"));
        return running;
    }

    /** Returns the figures of the dynamic scheduler. */
    LoadFigures measured() {
        Map<String, Load> ofNodes = new TreeMap<>();
        for (String node : nodes) {
            List<String> fields = record("pve-node-9.0/", "pve2-node/", node);
            Load load = load(fields, NODE_CPU, NODE_MAX_CPU, NODE_MEMORY, NODE_MAX_MEMORY);
            if (load.maxCpu() > 0 && load.maxMemory() > 0) {
                ofNodes.put(node, load);
            }
        }
        Map<String, Load> ofGuests = new TreeMap<>();
        for (String sid : guestHomes.keySet()) {
            ofGuests.put(sid, load(ofGuest(sid), GUEST_CPU, GUEST_MAX_CPU, GUEST_MEMORY, GUEST_MAX_MEMORY));
        }
        return new LoadFigures(ofNodes, ofGuests, runningGuests());
    }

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
            Matcher memory = MEMORY.matcher(guest.path("memory").asText());
            double mebibytes = memory.find() ? number(memory.group(1)) : DEFAULT_MEBIBYTES;
            ofGuests.put(sid, new Load(0, cpus, 0, mebibytes * MEBIBYTE));
        }
        return new LoadFigures(ofNodes, ofGuests, runningGuests());
    }

    private List<String> ofGuest(String sid) {
        return record("pve-vm-9.0/", "pve2.3-vm/", ServiceIds.name(sid));
    }

    private List<String> record(String prefix, String oldPrefix, String name) {
        return records.getOrDefault(prefix + name, records.getOrDefault(oldPrefix + name, List.of()));
    }

    /** The use of the CPU is announced as a fraction of all cores. */
    private static Load load(List<String> fields, int cpu, int maxCpu, int memory, int maxMemory) {
        double cores = number(field(fields, maxCpu));
        return new Load(
                number(field(fields, cpu)) * cores,
                cores,
                number(field(fields, memory)),
                number(field(fields, maxMemory)));
    }

    private static String field(List<String> fields, int index) {
        return index < fields.size() ? fields.get(index) : "";
    }

    /** A value of 0 means "no limit" or "not set" in all of these properties. */
    private static double number(JsonNode object, String name, double otherwise) {
        double value = number(object.path(name).asText());
        return value > 0 ? value : otherwise;
    }

    private static double number(String text) {
        return NUMBER.matcher(text).matches() ? Double.parseDouble(text) : 0;
    }
}
