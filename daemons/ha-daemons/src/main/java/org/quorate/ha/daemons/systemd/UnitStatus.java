package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What systemd says about a unit.
 *
 * @param id the unit's own name, which differs from the name asked for if that is an alias
 * @param controlGroup the unit's cgroup, or an empty string if it has none
 */
public record UnitStatus(String id, String activeState, String controlGroup) {
    /** The places of systemd's hierarchy below /sys/fs/cgroup, in the unified and in the hybrid layout. */
    private static final List<String> HIERARCHIES = List.of("", "unified");

    /** Asks for all units in one call, and returns their states by the names asked for. */
    public static Map<String, UnitStatus> query(Systemctl systemctl, Collection<String> units) throws IOException {
        Map<String, UnitStatus> states = new LinkedHashMap<>();
        for (Map.Entry<String, String> answer : show(
                        systemctl, Systemctl.ANSWER_TIME, "Id,ActiveState,ControlGroup", units)
                .entrySet()) {
            states.put(answer.getKey(), parse(answer.getKey(), answer.getValue()));
        }
        return states;
    }

    /**
     * Returns the lines that {@code systemctl show} prints for each unit.
     *
     * @param properties their names, separated by commas
     */
    public static Map<String, String> show(
            Systemctl systemctl, Duration limit, String properties, Collection<String> units) throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        if (units.isEmpty()) {
            return lines;
        }
        List<String> words = new ArrayList<>(List.of("show", "--property=" + properties, "--"));
        words.addAll(units);
        String[] answers = systemctl.run(limit, words).strip().split("\n\n", -1);
        if (answers.length != units.size()) {
            throw new IOException("systemctl show described " + answers.length + " of " + units.size() + " units");
        }
        int next = 0;
        for (String unit : units) {
            lines.put(unit, answers[next++]);
        }
        return lines;
    }

    private static UnitStatus parse(String unit, String answer) throws IOException {
        Map<String, String> properties = new HashMap<>();
        answer.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> properties.put(pair[0], pair[1]));
        String id = properties.get("Id");
        String state = properties.get("ActiveState");
        if (id == null || state == null) {
            throw new IOException("systemctl show did not tell the state of " + unit);
        }
        return new UnitStatus(id, state, properties.getOrDefault("ControlGroup", ""));
    }

    /** Returns whether systemd neither runs the unit, nor starts or stops it, nor waits to restart it. */
    public boolean isInactive() {
        return activeState.equals("inactive") || activeState.equals("failed");
    }

    /** Returns whether anything of the unit may still run. KillMode= lets processes outlive an inactive unit. */
    boolean mayRun(Path cgroupRoot) throws IOException {
        return !isInactive() || (!controlGroup.isEmpty() && hasProcesses(cgroupRoot));
    }

    private boolean hasProcesses(Path cgroupRoot) throws IOException {
        for (String hierarchy : HIERARCHIES) {
            Path top = cgroupRoot.resolve(hierarchy);
            if (Files.exists(top.resolve("cgroup.controllers"))) {
                try {
                    return !Files.readAllLines(Path.of(top + controlGroup, "cgroup.events"))
                            .contains("populated 0");
                } catch (NoSuchFileException removed) {
                    return false;
                }
            }
        }
        // The legacy layout has no such file. systemd keeps the cgroup of an inactive unit only if it was not empty.
        return Files.exists(Path.of(cgroupRoot.resolve("systemd") + controlGroup));
    }
}
