package org.quorate.system;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Records when the kernel adds and removes addresses on machines, so that even a short time on two of them is noticed. */
final class AddressMonitor implements Closeable {
    private static final Pattern CHANGE = Pattern.compile("\\[(\\S+)] (Deleted )?\\d+: \\S+\\s+inet6? ([^/ ]+).*");

    private record Change(LocalDateTime time, String machine, String address, boolean isAdded) {}

    private final Map<String, Path> files = new HashMap<>();
    private final List<Process> monitors = new ArrayList<>();

    /** Begins to record. The addresses of interest must not exist yet. */
    AddressMonitor(MachinePool pool) throws IOException {
        for (BootedMachine machine : pool.all()) {
            Path file = pool.shared().resolve(machine + ".addresses");
            files.put(machine.toString(), file);
            monitors.add(new ProcessBuilder(
                            "ip", "-n", machine.network().toString(), "-tshort", "-oneline", "monitor", "address")
                    .redirectOutput(file.toFile())
                    .start());
        }
    }

    private List<Change> changes(String address) {
        List<Change> changes = new ArrayList<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            lines(file.getValue()).stream()
                    .map(CHANGE::matcher)
                    .filter(Matcher::matches)
                    .map(line -> new Change(
                            LocalDateTime.parse(line.group(1)), file.getKey(), line.group(3), line.group(2) == null))
                    .filter(change -> change.address().equals(address))
                    .forEach(changes::add);
        }
        changes.sort(Comparator.comparing(Change::time));
        return changes;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when a machine that has the address got it. The kernel also reports an address that is only set again. */
    Instant lastArrival(String address, BootedMachine machine) {
        return changes(address).reversed().stream()
                .filter(change -> change.machine().equals(machine.toString()))
                .takeWhile(Change::isAdded)
                .toList()
                .getLast()
                .time()
                .atZone(ZoneId.systemDefault())
                .toInstant();
    }

    /** Returns the machines that have had the address after each change, in the order of time. */
    List<Set<String>> holders(String address) {
        List<Set<String>> history = new ArrayList<>();
        Set<String> holders = new HashSet<>();
        for (Change change : changes(address)) {
            if (change.isAdded() ? holders.add(change.machine()) : holders.remove(change.machine())) {
                history.add(Set.copyOf(holders));
            }
        }
        return history;
    }

    @Override
    public void close() {
        monitors.forEach(Process::destroy);
    }
}
