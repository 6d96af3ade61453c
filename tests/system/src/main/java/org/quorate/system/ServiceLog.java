package org.quorate.system;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the log to which the services of the HA tests append {@code SERVICE NODE INSTANCE MICROSECONDS} several times a
 * second. All machines share one kernel, so their clocks agree.
 */
final class ServiceLog {
    /**
     * One instance of a service, from its first line to its latest.
     *
     * @param longestGap the longest time between two of its lines
     */
    record Run(String service, String node, String instance, Instant first, Instant last, Duration longestGap) {
        private Run continuedAt(Instant time) {
            Duration gap = Duration.between(last, time);
            return new Run(service, node, instance, first, time, gap.compareTo(longestGap) > 0 ? gap : longestGap);
        }

        boolean overlaps(Run other) {
            return service.equals(other.service) && !first.isAfter(other.last) && !other.first.isAfter(last);
        }
    }

    private final Path file;
    private final Map<String, Run> runsByInstance = new LinkedHashMap<>();
    private long bytesRead;

    ServiceLog(Path file) {
        this.file = file;
    }

    /** Returns all instances so far, in the order of their first lines. */
    List<Run> runs() {
        if (Files.exists(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(bytesRead);
                String added = new String(in.readAllBytes(), US_ASCII);
                String complete = added.substring(0, added.lastIndexOf('\n') + 1);
                complete.lines().forEach(this::add);
                bytesRead += complete.length();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return List.copyOf(runsByInstance.values());
    }

    private void add(String line) {
        String[] words = line.split(" ", -1);
        if (words.length != 4) {
            throw new IllegalStateException(file + " has a damaged line: " + line);
        }
        Instant time = Instant.EPOCH.plus(Long.parseLong(words[3]), ChronoUnit.MICROS);
        runsByInstance.merge(
                words[2],
                new Run(words[0], words[1], words[2], time, time, Duration.ZERO),
                (known, _) -> known.continuedAt(time));
    }

    /** Returns the instance of a service that has started last. */
    Optional<Run> latest(String service) {
        return runs().reversed().stream()
                .filter(run -> run.service.equals(service))
                .findFirst();
    }

    /** Describes each pair of instances of one service that have run at the same time, on any nodes. */
    List<String> overlaps() {
        List<Run> runs = runs();
        List<String> found = new ArrayList<>();
        for (int later = 0; later < runs.size(); later++) {
            for (Run earlier : runs.subList(0, later)) {
                if (earlier.overlaps(runs.get(later))) {
                    found.add(earlier + " overlaps " + runs.get(later));
                }
            }
        }
        return found;
    }
}
