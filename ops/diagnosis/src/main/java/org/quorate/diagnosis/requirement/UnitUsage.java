package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.host.KernelFiles;
import org.quorate.host.ObservedProcess;
import org.quorate.host.systemd.DataDirectories;
import org.quorate.host.systemd.RunningUnit;

/** Observes what running units use, and would also need on another node: data, accounts, ports, memory, and the time to start. */
record UnitUsage(Inspection inspection) {
    /** The memory that cannot be reclaimed, as a cgroup and a process show it. */
    private static final Pattern MEMORY = Pattern.compile("(?m)^(?:anon|shmem|RssAnon:)\\s+(\\d{1,18})( kB)?");

    private static final Duration SETTLING = Duration.ofSeconds(30);

    void measure(List<String> units) throws IOException {
        new DefinitionNames(inspection).collect(units);
        if (!inspection.isHome) {
            return;
        }
        List<RunningUnit> running = RunningUnit.query(inspection.machine.systemctl(), Path.of("/"), units);
        long usedKib = 0;
        for (RunningUnit unit : running) {
            inspection.startMs += unit.startMs();
            if (!unit.pids().isEmpty()) {
                usedKib += memoryKib(unit);
                notePorts(unit.pids());
            }
        }
        inspection.memoryKib = Math.max(inspection.memoryKib, usedKib);
        DataDirectories.Usage usage = inspection.machine.data.usedBy(running);
        inspection.localData = usage.local();
        inspection.sharedData = usage.shared();
        boolean hasRun = running.stream()
                .anyMatch(unit ->
                        !unit.pids().isEmpty() && unit.started().plus(SETTLING).isBefore(Instant.now()));
        // The state on the local disk may be left from before a move to the shared storage that the configuration
        // names.
        boolean isIdle = usage.isIdle() && inspection.names.stream().noneMatch(name -> name.startsWith("/"));
        inspection.isUnsettled = usage.shared().isEmpty() && (!hasRun || isIdle);
        for (ObservedProcess process : usage.processes()) {
            inspection.ids.add("user " + Integer.toUnsignedString(process.uid()));
            process.groups().forEach(gid -> inspection.ids.add("group " + gid));
        }
    }

    private static long memoryKib(RunningUnit unit) throws IOException {
        long kib = memoryKib(unit.cgroup().resolve("memory.stat"));
        // The cgroup has no such figures without the memory controller.
        for (String pid : kib > 0 ? List.<String>of() : unit.pids()) {
            kib += memoryKib(Path.of("/proc", pid, "status"));
        }
        return kib;
    }

    private static long memoryKib(Path file) throws IOException {
        return MEMORY.matcher(KernelFiles.attribute(file))
                .results()
                .mapToLong(line -> Long.parseLong(line.group(1)) / (line.group(2) == null ? 1024 : 1))
                .sum();
    }

    /** systemd has the socket of a socket unit on every node, and hands it to the service. */
    private void notePorts(List<String> pids) throws IOException {
        inspection.machine.listeners().stream()
                .filter(each -> !Collections.disjoint(each.pids(), pids) && !each.isOfSocketUnit())
                .forEach(each -> inspection.ports.add(each.port()));
    }
}
