package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.host.systemd.CgroupHierarchy;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitProperties;

/** Measures what running units use, and would also need on another node: memory, ports, and the time to start. */
record UnitUsage(Inspection inspection) {
    /** Prints the pids of a cgroup, and its memory that cannot be reclaimed. Processes can end meanwhile. */
    private static final String SCRIPT = """
            pids=$(find "$0" -name cgroup.procs -exec cat {} +)
            echo "$pids"
            grep -E '^(anon|shmem) ' "$0/memory.stat" || grep -h '^RssAnon:' $(printf '/proc/%s/status ' $pids)
            """;

    private static final Pattern MEMORY = Pattern.compile("(?m)^(?:anon|shmem|RssAnon:)\\s+(\\d{1,18})( kB)?");

    void measure(List<String> units) throws IOException {
        if (!inspection.isHome) {
            return;
        }
        Path top = CgroupHierarchy.find(Path.of("/")).orElse(Path.of("/sys/fs/cgroup/systemd"));
        long usedKib = 0;
        for (UnitProperties unit : UnitProperties.query(
                        inspection.machine.systemctl(),
                        Systemctl.ANSWER_TIME,
                        "ControlGroup,InactiveExitTimestampMonotonic,ActiveEnterTimestampMonotonic",
                        units)
                .values()) {
            inspection.startMs += Math.max(0, micros(unit, "ActiveEnter") - micros(unit, "InactiveExit")) / 1000;
            if (!unit.get("ControlGroup").isEmpty()) {
                String text = inspection
                        .machine
                        .run("sh", "-c", SCRIPT, top + unit.get("ControlGroup"))
                        .output();
                usedKib += MEMORY.matcher(text)
                        .results()
                        .mapToLong(line -> Long.parseLong(line.group(1)) / (line.group(2) == null ? 1024 : 1))
                        .sum();
                notePorts(Inspection.matches("(?m)^(\\d+)$", text));
            }
        }
        inspection.memoryKib = Math.max(inspection.memoryKib, usedKib);
    }

    /** systemd has the socket of a socket unit on every node, and hands it to the service. */
    private void notePorts(List<String> pids) throws IOException {
        inspection.machine.listeners().stream()
                .filter(each -> !Collections.disjoint(each.pids(), pids) && !each.isOfSocketUnit())
                .forEach(each -> inspection.ports.add(each.port()));
    }

    private static long micros(UnitProperties unit, String transition) {
        return Long.parseLong('0' + unit.get(transition + "TimestampMonotonic"));
    }
}
