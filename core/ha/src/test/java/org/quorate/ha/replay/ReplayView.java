package org.quorate.ha.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.QuorumRelaxation;

/** The cluster of Proxmox's simulator, as the daemons of one node see it. */
record ReplayView(Hardware hardware, Hardware.Machine machine) implements ClusterView {
    @Override
    public String localNode() {
        return machine.name;
    }

    @Override
    public void refresh() {
        if (machine.failing.contains("update")) {
            throw new HaException("the simulated update fails");
        }
    }

    @Override
    public boolean isQuorate() {
        return machine.connected && hardware.hasQuorum();
    }

    @Override
    public SortedMap<String, Boolean> members() {
        SortedMap<String, Boolean> members = new TreeMap<>();
        hardware.machines.forEach(
                (node, each) -> members.put(node, each.powered && each.connected && hardware.hasQuorum()));
        return members;
    }

    @Override
    public Map<String, String> guestHomes() {
        Map<String, String> homes = new HashMap<>();
        hardware.services.forEach((sid, properties) -> homes.put(sid, properties.getOrDefault("node", "")));
        return homes;
    }

    @Override
    public VoteStatus votes() {
        return new VoteStatus(
                hardware.machines.size(), machine.connected ? hardware.connectedNodes() : 1, QuorumRelaxation.NONE);
    }

    @Override
    public Optional<String> version(String node) {
        return Optional.ofNullable(hardware.machines.get(node)).map(each -> each.version);
    }

    /** All types have the option {@code common}. The names of the others begin with their type. */
    @Override
    public boolean hasMigrationOption(String sid, String name, String value) {
        return name.equals("common") || name.startsWith(ServiceIds.type(sid) + "-");
    }

    @Override
    public LoadFigures loadFigures(String scheduler) {
        boolean dynamic = scheduler.equals("dynamic");
        Map<String, Load> services = new HashMap<>();
        hardware.figures.forEach((sid, figures) -> {
            boolean sized = figures.containsKey("maxcpu") || figures.containsKey("maxmem");
            if (sized && (!dynamic || figures.containsKey("cpu") || figures.containsKey("mem"))) {
                services.put(
                        sid,
                        new Load(figure(sid, "cpu"), figure(sid, "maxcpu"), figure(sid, "mem"), figure(sid, "maxmem")));
            }
        });
        Map<String, Load> nodes = new HashMap<>();
        hardware.machines.forEach((node, each) -> {
            JsonNode cpus = each.description.path("maxcpu");
            JsonNode memory = each.description.path("maxmem");
            nodes.put(
                    node,
                    dynamic
                            ? new Load(
                                    used(each, "cpu"),
                                    cpus.asDouble(24),
                                    used(each, "mem"),
                                    memory.asDouble(128 * Hardware.GIB))
                            : new Load(0, Math.floor(cpus.asDouble()), 0, Math.floor(memory.asDouble())));
        });
        Map<String, String> running = guestHomes();
        running.keySet()
                .removeIf(sid -> !List.of("started", "enabled")
                        .contains(hardware.service(sid).getOrDefault("state", "")));
        return new LoadFigures(nodes, services, running);
    }

    private double figure(String sid, String key) {
        return hardware.figures.getOrDefault(sid, Map.of()).getOrDefault(key, 0.0);
    }

    private double used(Hardware.Machine node, String key) {
        return hardware.services.keySet().stream()
                .filter(sid -> node.running.contains(sid)
                        && node.name.equals(hardware.service(sid).get("node")))
                .mapToDouble(sid -> figure(sid, key))
                .sum();
    }
}
