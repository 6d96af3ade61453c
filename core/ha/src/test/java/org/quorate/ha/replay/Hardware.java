package org.quorate.ha.replay;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.Keyword;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.lrm.ExitReason;

/** The nodes, guests, files and locks of Proxmox's simulator (spec 75 §8). */
final class Hardware {
    static final ObjectMapper JSON = new ObjectMapper();
    static final double GIB = 1L << 30;

    /** One node's power, network and faults. Its clocks outlive its daemons. */
    static final class Machine {
        final String name;
        final JsonNode description;
        final Set<String> running = new HashSet<>();
        final Set<String> failing = new HashSet<>();
        boolean powered;
        boolean connected;
        int resets;
        String version;

        @Nullable
        ExitReason goingDown;

        Machine(String name, JsonNode description) {
            this.name = name;
            this.description = description;
            powered = description.path("power").asText().equals("on");
            connected = description.path("network").asText().equals("on");
            goingDown = Keyword.find(
                            ExitReason.class, description.path("shutdown").asText())
                    .orElse(null);
            version = description.path("pve-manager-version").asText("9.0.0~2");
            description.path("cfs").forEachEntry((part, works) -> {
                if (!works.asBoolean()) {
                    failing.add(part);
                }
            });
        }
    }

    record Lock(String node, long time) {}

    final SortedMap<String, Machine> machines = new TreeMap<>();

    /** The properties of each service, among them its {@code node} and its {@code lock}. */
    final SortedMap<String, SortedMap<String, String>> services = new TreeMap<>();

    /** The figures {@code maxcpu}, {@code maxmem}, {@code cpu} and {@code mem} of each service, as far as they are set. */
    final Map<String, Map<String, Double>> figures = new HashMap<>();

    final SortedMap<String, Lock> locks = new TreeMap<>();
    final SortedMap<String, String> lrmStatus = new TreeMap<>();
    final List<String> commands = new ArrayList<>();
    final Map<String, Integer> faultyStarts = new HashMap<>();
    final Map<String, Integer> faultyMoves = new HashMap<>();
    final Set<String> doubleRuns = new HashSet<>();
    final HaSettings settings;
    final StringBuilder log = new StringBuilder();
    String managerStatus;
    String rules;
    String groups;
    long now;

    Hardware(Path folder) {
        json(folder, "hardware_status").forEachEntry((name, description) -> {
            Machine machine = new Machine(name, description);
            machines.put(name, machine);
            json(folder, "service_status_" + name).forEachEntry((sid, runs) -> {
                if (runs.asInt() != 0) {
                    machine.running.add(sid);
                }
            });
        });
        json(folder, "service_config").forEachEntry((sid, properties) -> services.put(sid, texts(properties)));
        readFigures(folder, "static_service_stats", services.keySet(), Map.of("maxcpu", 4.0, "maxmem", 4 * GIB));
        readFigures(folder, "dynamic_service_stats", Set.copyOf(figures.keySet()), Map.of("cpu", 2.0, "mem", 2 * GIB));
        JsonNode datacenter = json(folder, "datacenter.cfg");
        SortedMap<String, String> values = texts(datacenter.path("crs"));
        values.putAll(texts(datacenter.path("ha")));
        settings = HaSettings.of(values);
        managerStatus = text(folder, "manager_status");
        rules = text(folder, "rules_config");
        groups = text(folder, "groups");
    }

    private void readFigures(Path folder, String file, Set<String> sids, Map<String, Double> defaults) {
        if (Files.exists(folder.resolve(file))) {
            json(folder, file)
                    .forEachEntry((sid, values) ->
                            values.forEachEntry((key, value) -> figuresOf(sid).put(key, value.asDouble())));
        } else {
            sids.forEach(sid -> figuresOf(sid).putAll(defaults));
        }
    }

    Map<String, Double> figuresOf(String sid) {
        return figures.computeIfAbsent(sid, _ -> new HashMap<>());
    }

    private static SortedMap<String, String> texts(JsonNode object) {
        SortedMap<String, String> texts = new TreeMap<>();
        object.forEachEntry((key, value) -> {
            if (!value.isNull()) {
                texts.put(
                        key,
                        value.isBoolean()
                                ? String.valueOf(value.asInt())
                                : value.isNumber() ? value.decimalValue().toPlainString() : value.asText());
            }
        });
        return texts;
    }

    static String text(Path folder, String file) {
        try {
            return Files.exists(folder.resolve(file))
                    ? SurrogateEscape.decode(Files.readAllBytes(folder.resolve(file)))
                    : "";
        } catch (IOException failure) {
            throw new HaException("cannot read " + file + ": " + failure, failure);
        }
    }

    static JsonNode json(Path folder, String file) {
        return parse(text(folder, file), file);
    }

    static JsonNode parse(String text, String file) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException malformed) {
            throw new HaException(file + " is not valid JSON: " + malformed.getOriginalMessage(), malformed);
        }
    }

    Machine machine(String node) {
        return Optional.ofNullable(machines.get(node))
                .orElseThrow(() -> new HaException("no such node '" + node + "'"));
    }

    SortedMap<String, String> service(String sid) {
        return Optional.ofNullable(services.get(sid))
                .orElseThrow(() -> new HaException("no such service '" + sid + "'"));
    }

    /** Removes the service's lock if it is of this kind, and returns whether it was. */
    boolean unlock(String sid, String kind) {
        String lock = service(sid).get("lock");
        if (lock != null && !lock.equals(kind)) {
            log("warn", now, "hardware", "found lock '" + lock + "' trying to remove '" + kind + "' lock");
        }
        return service(sid).remove("lock", kind);
    }

    long connectedNodes() {
        return machines.values().stream()
                .filter(machine -> machine.powered && machine.connected)
                .count();
    }

    boolean hasQuorum() {
        return connectedNodes() > machines.size() / 2;
    }

    List<String> runningOn(String sid) {
        return machines.values().stream()
                .filter(machine -> machine.running.contains(sid))
                .map(machine -> machine.name)
                .toList();
    }

    void log(String level, long time, String id, String message) {
        log.append("%-5s %5d %12s: %s\n".formatted(level, time, id, message));
    }
}
