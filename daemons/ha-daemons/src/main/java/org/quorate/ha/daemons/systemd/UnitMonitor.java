package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.quorate.host.systemd.Systemctl;

/**
 * Finds out which managed units run. Any thread may call it.
 *
 * <p>A unit keeps its permit while it runs here, so that the operator can restart it. That is safe because <em>a unit with a permit
 * counts as running</em>: it is reported as stopped only if systemd says so after the permit was revoked, when nothing can start it.
 */
final class UnitMonitor {
    /** How long a restart or a package upgrade may keep a unit down before that counts as its failure. */
    static final Duration RESTART_TIME = Duration.ofMinutes(15);

    /** How long a unit that was up is not asked about again, unless its invocation ends. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(10);

    /**
     * The last look at a unit that runs.
     *
     * @param settledNanos when the unit was last up with nothing to do for systemd, or else when it was first seen
     * @param restartedNanos when it was last seen in or right after a restart that was not the manager's
     */
    private record Observation(
            UnitFamilyStatus status,
            long nanos,
            long settledNanos,
            boolean isRestarting,
            OptionalLong restartedNanos) {}

    private final UnitHost host;
    private final Map<String, Observation> observations = new ConcurrentHashMap<>();
    private final Set<String> starting = new HashSet<>();

    UnitMonitor(UnitHost host) {
        this.host = host;
    }

    /** Notes that the manager begins or has ended a start, during which the permit stays. */
    synchronized void setStarting(String unit, boolean isStarting) {
        observations.remove(unit);
        if (isStarting) {
            starting.add(unit);
        } else {
            starting.remove(unit);
        }
    }

    /** Returns those of the units of which anything may run on this node, now or without a further start by the manager. */
    Set<String> running(Collection<String> units) throws IOException {
        Set<String> running = new TreeSet<>();
        List<String> asked = new ArrayList<>();
        for (String unit : units) {
            (isStillUp(unit) ? running : asked).add(unit);
        }
        while (!asked.isEmpty()) {
            // Another thread may revoke a permit after systemd has answered, and after the unit has used it.
            Set<String> permitted =
                    asked.stream().filter(host.permits()::isGranted).collect(Collectors.toSet());
            Collection<UnitFamilyStatus> answers = UnitFamilyStatus.query(host.systemctl(), host.records(), asked)
                    .values();
            asked.clear();
            for (UnitFamilyStatus status : answers) {
                String unit = status.record().unit();
                if (observe(status)) {
                    running.add(unit);
                } else if (permitted.contains(unit)) {
                    (revokeUnlessStarting(unit) ? asked : running).add(unit);
                }
            }
        }
        return running;
    }

    private synchronized boolean revokeUnlessStarting(String unit) throws IOException {
        if (starting.contains(unit)) {
            return false;
        }
        host.permits().revoke(unit);
        return true;
    }

    /** systemd keeps these links for the journal while a unit is not inactive. Reading them spares a process for each look. */
    private boolean isStillUp(String unit) throws IOException {
        Observation last = observations.get(unit);
        if (last == null
                || !last.status.isUp()
                || last.status.isChanging()
                || host.since(last.nanos).compareTo(CACHE_TIME) > 0) {
            return false;
        }
        for (UnitStatus member : last.status.essential()) {
            Path link = host.root().resolve("run/systemd/units/invocation:" + member.id());
            try {
                if (!Files.readSymbolicLink(link).toString().equals(member.invocation())) {
                    return false;
                }
            } catch (FileSystemException endedOrNeverLinked) {
                return false;
            }
        }
        return true;
    }

    /** Notes a status, and returns whether the unit counts as running. */
    private boolean observe(UnitFamilyStatus status) throws IOException {
        String unit = status.record().unit();
        Observation last = observations.get(unit);
        if (last != null && isLeftByUpgrade(last, status)) {
            observations.remove(unit);
            host.systemctl().run(Systemctl.ANSWER_TIME, status.record().startCommand("--no-block"));
            return observe(host.status(unit));
        }
        long now = host.nanoTime().getAsLong();
        boolean isSettled = status.isUp() && !status.isChanging();
        long settled = isSettled || last == null ? now : last.settledNanos;
        boolean isRestarting = !isSettled
                && host.permits().isGranted(unit)
                && host.since(settled).compareTo(RESTART_TIME) < 0
                && (status.isChanging() || isStoppedForUpgrade(status));
        if (!host.isOwnName(unit, status.unit().id()) || !(isRestarting || status.mayRun(host.root()))) {
            observations.remove(unit);
            return false;
        }
        OptionalLong restarted = last == null ? OptionalLong.empty() : last.restartedNanos;
        if (last != null && (last.isRestarting || !invocations(last.status).equals(invocations(status)))) {
            restarted = OptionalLong.of(now);
        }
        observations.put(unit, new Observation(status, now, settled, isRestarting, restarted));
        return true;
    }

    /** A package does not start a disabled unit again. Doing that under the permit keeps the upgrade from counting as a failure. */
    private boolean isLeftByUpgrade(Observation last, UnitFamilyStatus status) throws IOException {
        return last.isRestarting
                && !last.status.isChanging()
                && !status.isUp()
                && !status.isChanging()
                && !status.hasFailed()
                && host.permits().isGranted(status.record().unit())
                && !PackageUpgrade.isUnderWay(host.root());
    }

    private boolean isStoppedForUpgrade(UnitFamilyStatus status) throws IOException {
        return !status.hasFailed() && PackageUpgrade.isUnderWay(host.root());
    }

    private static List<String> invocations(UnitFamilyStatus status) {
        return status.essential().stream().map(UnitStatus::invocation).toList();
    }

    /** Returns whether the last look has found only remains of the unit, such as its mount. */
    boolean isDegraded(String unit) {
        Observation last = observations.get(unit);
        return last != null && !last.status.isUp() && !last.isRestarting;
    }

    /** Returns whether somebody else is restarting the unit, or has done so within the time that it may need to become ready. */
    boolean isRestarting(String unit, Duration readyTime) throws IOException {
        Observation present = observe(host.status(unit)) ? observations.get(unit) : null;
        return present != null
                && (present.isRestarting
                        || present.restartedNanos.stream()
                                .anyMatch(nanos -> host.since(nanos).compareTo(readyTime) < 0));
    }
}
