package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.PreflightFacts;

/** The replicas that Proxmox's storage replication has left on this machine. An instance serves one pass, and is thread-safe. */
final class ZfsReplicas {
    private static final Pattern LISTED = Pattern.compile("([^@]+)(?:@__replicate_\\d+-\\d+_(\\d{1,11})__)?");

    /** A run takes time, and waits for those of other guests. It may take until the next one is due, within these limits. */
    private static final Duration LEAST_GRACE = Duration.ofMinutes(10);

    private static final Duration LONGEST_GRACE = Duration.ofHours(1);

    private final InspectedMachine machine;
    private final ZonedDateTime now;

    /** By pool and dataset, the time of the newest replication snapshot in seconds since the epoch, or 0. */
    private final Map<String, Map<String, Long>> pools = new HashMap<>();

    /** A pool that hangs must not cost each of its disks a timeout. */
    private final Map<String, IOException> failures = new HashMap<>();

    ZfsReplicas(InspectedMachine machine, ZonedDateTime now) {
        this.machine = machine;
        this.now = now;
    }

    /**
     * Examines the replica of a volume.
     *
     * @param volume such as {@code tank:vm-100-disk-0}, or {@code tank:base-9-disk-0/vm-100-disk-0} for a linked clone
     * @param pool the dataset that holds the volumes of its storage
     * @throws IOException if the pool cannot be listed
     */
    PreflightFacts.Replica examine(String volume, String pool, String schedule) throws IOException {
        Long seconds = datasets(pool).get(pool + '/' + volume.replaceFirst(".*[:/]", ""));
        if (seconds == null || seconds == 0) {
            return new PreflightFacts.Replica(
                    volume, 0, 0, seconds == null ? "is missing" : "has no snapshot of a replication", "");
        }
        ZonedDateTime taken = Instant.ofEpochSecond(seconds).atZone(now.getZone());
        if (taken.isAfter(now.plus(LEAST_GRACE))) {
            return new PreflightFacts.Replica(volume, 0, 0, "", "has a snapshot from the future, so a clock is wrong");
        }
        Optional<CalendarEvent> event = CalendarEvent.parse(schedule);
        String subject = "the schedule '" + schedule + "'";
        return new PreflightFacts.Replica(
                volume,
                1000 * seconds,
                event.map(each -> 1000 * each.next(taken).orElse(taken).toEpochSecond())
                        .orElse(0L),
                event.filter(each -> isOverdue(each, taken)).isPresent() ? "is overdue for " + subject : "",
                event.isEmpty() ? "may be overdue, because " + subject + " is not understood" : "");
    }

    /** A schedule that has run out would never renew the replica. */
    private boolean isOverdue(CalendarEvent event, ZonedDateTime taken) {
        ZonedDateTime due = event.next(taken).orElse(null);
        if (due == null) {
            return true;
        }
        Duration late = Duration.between(due, now);
        return late.compareTo(LONGEST_GRACE) > 0
                || (late.compareTo(LEAST_GRACE) > 0
                        && event.next(due.withZoneSameInstant(now.getZone()))
                                .filter(now::isAfter)
                                .isPresent());
    }

    private synchronized Map<String, Long> datasets(String pool) throws IOException {
        IOException failure = failures.get(pool);
        if (failure != null) {
            throw failure;
        }
        Map<String, Long> datasets = pools.get(pool);
        if (datasets == null) {
            try {
                datasets = list(pool);
            } catch (IOException e) {
                failures.put(pool, e);
                throw e;
            }
            pools.put(pool, datasets);
        }
        return datasets;
    }

    /**
     * Listing needs no capability, so it works in the sandbox of quorate-api. It is fast if it asks only for names. The snapshots of all
     * jobs count, because each proves that the data up to its time are here.
     */
    private Map<String, Long> list(String pool) throws IOException {
        if (!pool.matches("[A-Za-z].*")) {
            throw new IOException("storage.cfg names no valid pool");
        }
        InspectedMachine.Outcome outcome = machine.run(
                "sh",
                "-c",
                "PATH=$PATH:/usr/sbin:/sbin; exec zfs list -H -o name -s name -t filesystem,volume,snapshot -d 2 \"$1\"",
                "sh",
                pool);
        if (outcome.status() != 0) {
            throw new IOException(outcome.complaint());
        }
        Map<String, Long> datasets = new HashMap<>();
        outcome.output()
                .lines()
                .map(LISTED::matcher)
                .filter(Matcher::matches)
                .forEach(name -> datasets.merge(
                        name.group(1), name.group(2) == null ? 0 : Long.parseLong(name.group(2)), Math::max));
        return datasets;
    }
}
