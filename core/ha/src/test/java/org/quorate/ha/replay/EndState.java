package org.quorate.ha.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The machines, guests, locks and files at the end of a replay, as named values. */
final class EndState {
    /** These members differ from run to run, or exist under one policy only. */
    private static final Set<String> IGNORED = Set.of("timestamp", "uid", "results", "quorate", "token", "failed_move");

    private final SortedMap<String, String> values = new TreeMap<>();

    EndState(Hardware hardware) {
        add("manager_status", Hardware.parse(hardware.managerStatus, "manager_status"));
        hardware.lrmStatus.forEach((node, text) -> add(node + " lrm_status", Hardware.parse(text, "lrm_status")));
        hardware.locks.forEach((name, lock) -> values.put(name, lock.node()));
        hardware.machines.forEach((node, machine) -> {
            values.put(node + " power", machine.powered ? "on" : "off");
            values.put(node + " resets", String.valueOf(machine.resets));
            machine.running.forEach(sid -> values.put(sid + " runs on", String.join(",", hardware.runningOn(sid))));
        });
        hardware.services.forEach(
                (sid, properties) -> properties.forEach((key, value) -> values.put(sid + " config " + key, value)));
        hardware.doubleRuns.forEach(sid -> values.put(sid + " ran twice", "yes"));
        values.put("rules", hardware.rules);
        values.put("groups", hardware.groups);
    }

    private void add(String name, JsonNode json) {
        if (!json.isObject()) {
            values.put(name, HaCases.canonical(json));
        }
        json.forEachEntry((member, value) -> {
            if (!IGNORED.contains(member)) {
                add(name + " " + member, value);
            }
        });
    }

    /** Returns a line {@code NAME: THIS => OTHER} for each value that differs. */
    List<String> differencesTo(EndState other) {
        return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !valueOf(name).equals(other.valueOf(name)))
                .map(name -> name + ": " + valueOf(name) + " => " + other.valueOf(name))
                .toList();
    }

    private String valueOf(String name) {
        return values.getOrDefault(name, "none");
    }
}
