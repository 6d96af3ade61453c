package org.quorate.ha.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;

/** The figures that Proxmox's pvestatd announces (spec 75 §11.3, spec 70 §3.6). */
public final class RrdFigures {
    private static final int NODE_MAX_CPU = 4;
    private static final int NODE_CPU = 5;
    private static final int NODE_MAX_MEMORY = 7;
    private static final int NODE_MEMORY = 8;
    private static final int GUEST_STATUS = 2;
    private static final int GUEST_MAX_CPU = 5;
    private static final int GUEST_CPU = 6;
    private static final int GUEST_MAX_MEMORY = 7;
    private static final int GUEST_MEMORY = 8;
    private static final int GUEST_HOST_MEMORY = 15;

    private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]{1,2})?");

    private static final int STORAGE_TOTAL = 1;
    private static final int STORAGE_USED = 2;
    private static final double DEFAULT_MEBIBYTES = 512;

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
    public RrdFigures(String rrd, Set<String> nodes, Map<String, String> guestHomes) {
        this.nodes = nodes;
        this.guestHomes = guestHomes;
        rrd.lines()
                .map(line -> List.of(line.split(":", -1)))
                .forEach(fields -> records.put(fields.getFirst(), fields.subList(1, fields.size())));
    }

    public Map<String, String> runningGuests() {
        Map<String, String> running = new TreeMap<>(guestHomes);
        running.keySet().removeIf(sid -> !field(ofGuest(sid), GUEST_STATUS).equals("running"));
        return running;
    }

    /** Returns the figures of the dynamic scheduler. */
    public LoadFigures measured() {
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
            // A move frees what the guest takes on its host, which can be far more than what it reports from inside.
            List<String> fields = ofGuest(sid);
            int memory = NUMBER.matcher(field(fields, GUEST_HOST_MEMORY)).matches() ? GUEST_HOST_MEMORY : GUEST_MEMORY;
            ofGuests.put(sid, load(fields, GUEST_CPU, GUEST_MAX_CPU, memory, GUEST_MAX_MEMORY));
        }
        return new LoadFigures(ofNodes, ofGuests, runningGuests());
    }

    /** Returns the memory that a guest uses, or 0 if that is not announced. */
    public double usedBytes(String sid) {
        return number(field(ofGuest(sid), GUEST_MEMORY));
    }

    /** Returns whether the node announces its figures. */
    public boolean isAnnounced(String node) {
        return !record("pve-node-9.0/", "pve2-node/", node).isEmpty();
    }

    /**
     * Returns the used fraction of a storage, which is 0 if it has no size, or nothing unless it is active on the node.
     */
    public Optional<Double> storageUse(String node, String storage) {
        List<String> fields = record("pve-storage-9.0/", "pve2-storage/", node + '/' + storage);
        double total = number(field(fields, STORAGE_TOTAL));
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(total == 0 ? 0 : number(field(fields, STORAGE_USED)) / total);
    }

    /** Returns the bytes that a value of a guest's property {@code memory} stands for. An empty one is the default. */
    public static double memoryBytes(String property) {
        Matcher memory = MEMORY.matcher(property);
        return (memory.find() ? number(memory.group(1)) : DEFAULT_MEBIBYTES) * (1 << 20);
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

    /** Parses a figure. Anything but a number that is not negative counts as 0. */
    public static double number(String text) {
        return NUMBER.matcher(text).matches() ? Double.parseDouble(text) : 0;
    }
}
