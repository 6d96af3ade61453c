package org.quorate.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Writes a {@link ServiceLog} for programs that write none, by looking at the machines' processes from outside five times a second. It
 * relies on no unit, and also sees a second copy that only waits for a lock of the first. A frozen process does not count as running.
 */
final class ProcessMonitor implements Closeable {
    private static final long INTERVAL_MILLIS = 200;
    private static final long SIGKILL_MASK = 1 << 8;

    /** An instance lasts for as long as each look finds one of the processes of the look before. */
    private record Instance(UUID id, Set<Path> processes) {}

    private final Map<String, Pattern> commandLines;
    private final Path file;
    private final Map<String, Instance> instances = new HashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> watching;

    /** Begins to watch for the services, each of which is known by the beginning of its processes' command lines. */
    ProcessMonitor(MachinePool pool, Map<String, Pattern> commandLines, Path file) {
        this.commandLines = commandLines;
        this.file = file;
        watching = thread.scheduleWithFixedDelay(
                () -> pool.all().forEach(this::look), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look(BootedMachine machine) {
        Map<String, Set<Path>> found = new HashMap<>();
        for (Path process : machine.processes()) {
            String line = readUnlessGone(process.resolve("cmdline")).replace('\0', ' ');
            commandLines.forEach((service, pattern) -> {
                if (pattern.matcher(line).lookingAt()) {
                    found.computeIfAbsent(service, _ -> new HashSet<>()).add(process);
                }
            });
        }
        found.forEach((service, processes) -> {
            String place = service + ' ' + machine;
            Instance known = instances.get(place);
            UUID id = known == null || Collections.disjoint(known.processes(), processes)
                    ? UUID.randomUUID()
                    : known.id();
            instances.put(place, new Instance(id, processes));
            if (processes.stream().anyMatch(ProcessMonitor::runs)) {
                append(place + ' ' + id + ' ' + ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) + '\n');
            }
        });
    }

    private static boolean runs(Path process) {
        boolean isThawed = readUnlessGone(process.resolve("cgroup"))
                .lines()
                .filter(line -> line.startsWith("0::/"))
                .map(line -> BootedMachine.UNIFIED_CGROUPS.resolve(line.substring("0::/".length())))
                .anyMatch(
                        group -> readUnlessGone(group.resolve("cgroup.events")).contains("frozen 0"));
        // A frozen process that is killed leaves the freezer, but only to exit.
        return isThawed
                && readUnlessGone(process.resolve("status"))
                        .lines()
                        .filter(line -> line.startsWith("ShdPnd:"))
                        .anyMatch(line -> (Long.parseUnsignedLong(
                                                line.substring("ShdPnd:".length())
                                                        .strip(),
                                                16)
                                        & SIGKILL_MASK)
                                == 0);
    }

    private static String readUnlessGone(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException exited) {
            return "";
        }
    }

    private void append(String line) {
        try {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        thread.close();
        if (watching.state() == Future.State.FAILED) {
            throw new IllegalStateException("the processes were not watched to the end", watching.exceptionNow());
        }
    }
}
