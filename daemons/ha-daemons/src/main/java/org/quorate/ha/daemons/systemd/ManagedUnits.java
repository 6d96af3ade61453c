package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.host.BlockedUnits;
import org.quorate.host.ManageableUnit;

/**
 * Starts, stops and blocks the units that are HA resources. Any thread may call it, but only one at a time for each
 * unit.
 *
 * <p>A unit is <em>refused</em> if {@link ManageableUnit} rejects its name, or if the name is an alias, behind which
 * there could be another resource or a unit of the cluster itself. A refused unit is never touched: it does not count as
 * running, and its start fails with the reason. Only a unit that was managed here before its name became an alias is still watched and
 * stopped.
 */
final class ManagedUnits {
    /** How long a start may take. After that the unit's own timeouts decide, and it counts as running meanwhile. */
    private static final Duration START_TIME = Duration.ofMinutes(15);

    /** How long a stop is awaited before its job is examined again. */
    private static final Duration STOP_SLICE = Duration.ofSeconds(5);

    private static final Duration RELOAD_TIME = Duration.ofSeconds(15);

    /** How long one call may write drop-ins. The LRM waits for it, and has a watchdog to update. */
    private static final Duration WRITE_TIME = Duration.ofSeconds(5);

    /** How often the processes that outlive their unit are killed before the stop counts as failed. */
    private static final int KILL_ATTEMPTS = 50;

    private static final Duration KILL_PAUSE = Duration.ofMillis(100);

    private final Systemctl systemctl;
    private final Path unitDirectory;
    private final Path cgroupRoot;
    private final UnitBlocker blocker;

    private boolean needsReload;
    private boolean hasReloaded;

    ManagedUnits(Systemctl systemctl, Path unitDirectory, Path permits, Path tokens, Path cgroupRoot) {
        this.systemctl = systemctl;
        this.unitDirectory = unitDirectory;
        this.cgroupRoot = cgroupRoot;
        this.blocker = new UnitBlocker(unitDirectory, permits, tokens);
    }

    /** Blocks these units and unblocks all others. Whatever runs keeps running. */
    synchronized void blockExactly(Set<String> units) throws IOException {
        List<String> missing = new ArrayList<>();
        for (String unit : wellNamed(units)) {
            if (!blocker.isBlocked(unit)) {
                missing.add(unit);
            }
        }
        Map<String, UnitStatus> states = UnitStatus.query(systemctl, missing);
        long began = System.nanoTime();
        for (Map.Entry<String, UnitStatus> entry : states.entrySet()) {
            if (System.nanoTime() - began > WRITE_TIME.toNanos()) {
                throw new IOException("the disk is slow, so the next round writes the remaining drop-ins");
            }
            if (entry.getValue().id().equals(entry.getKey())) {
                needsReload = true;
                blocker.block(entry.getKey());
            }
        }
        Set<String> blocked = BlockedUnits.list(unitDirectory);
        for (String unit : blocked) {
            if (!units.contains(unit)) {
                needsReload = true;
                blocker.unblock(unit);
            }
        }
        // An earlier process may have died between a change of the drop-ins and the reload.
        if (needsReload || (!hasReloaded && !blocked.isEmpty())) {
            systemctl.run(RELOAD_TIME, List.of("daemon-reload"));
            needsReload = false;
            hasReloaded = true;
        }
    }

    /** Returns those of the units of which anything may run on this node. */
    Set<String> running(Collection<String> units) throws IOException {
        Set<String> running = new TreeSet<>();
        for (Map.Entry<String, UnitStatus> entry :
                UnitStatus.query(systemctl, wellNamed(units)).entrySet()) {
            UnitStatus status = entry.getValue();
            if ((status.id().equals(entry.getKey()) || wasRenamed(entry.getKey(), status))
                    && status.mayRun(cgroupRoot)) {
                running.add(entry.getKey());
            }
        }
        return running;
    }

    /** An upgrade can turn the name into an alias while the unit runs. The drop-in shows that the name was the unit's own. */
    private boolean wasRenamed(String unit, UnitStatus status) {
        return Files.exists(BlockedUnits.dropIn(unitDirectory, unit))
                && ManageableUnit.problem(status.id()).isEmpty();
    }

    /**
     * Starts a unit and waits for its job. The permit exists only during this call. If it lasted while the unit is
     * assigned here, a socket or a timer could start the unit again after the manager has seen it stopped.
     */
    void start(String unit, long token) throws IOException {
        UnitStatus status = accept(unit);
        if (status.activeState().equals("failed")) {
            // The manager counts the restarts itself, so systemd's start limit must not refuse one.
            systemctl.run(Systemctl.ANSWER_TIME, List.of("reset-failed", "--", unit));
        }
        blocker.permit(unit, token);
        try {
            systemctl.run(START_TIME, List.of("start", "--", unit));
        } finally {
            blocker.revoke(unit);
        }
    }

    /**
     * Stops a unit, and kills the processes that it leaves behind.
     *
     * @param grace the time after which the unit is killed, rounded up to a multiple of 5 s; if it is empty, the unit's
     *     own TimeoutStopSec= decides
     */
    void stop(String unit, Optional<Duration> grace) throws IOException {
        if (ManageableUnit.problem(unit).isPresent() || !wasRenamed(unit, status(unit))) {
            accept(unit);
        }
        blocker.revoke(unit);
        Duration waited = Duration.ZERO;
        while (true) {
            // At a shutdown the unit's stop job waits for the manager's own, which waits for this call.
            String mode =
                    SystemTransition.query(systemctl) == SystemTransition.NONE ? "replace" : "ignore-dependencies";
            if (grace.isPresent() && waited.compareTo(grace.get()) >= 0) {
                kill(unit);
            }
            if (!status(unit).isInactive()) {
                Optional<String> done =
                        systemctl.attempt(STOP_SLICE, List.of("stop", "--job-mode=" + mode, "--", unit));
                if (done.isEmpty()) {
                    waited = waited.plus(STOP_SLICE);
                    continue;
                }
            }
            killLeftovers(unit);
            return;
        }
    }

    private void killLeftovers(String unit) throws IOException {
        for (int attempt = 0; status(unit).mayRun(cgroupRoot); attempt++) {
            if (attempt == KILL_ATTEMPTS) {
                throw new IOException(
                        "processes of " + unit + " have survived SIGKILL; see 'systemctl status " + unit + "'");
            }
            kill(unit);
            try {
                Thread.sleep(KILL_PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("the stop of " + unit + " was interrupted", e);
            }
        }
    }

    private void kill(String unit) throws IOException {
        try {
            systemctl.run(Systemctl.ANSWER_TIME, List.of("kill", "--signal=KILL", "--", unit));
        } catch (IOException e) {
            // The command also fails if the last process has just ended.
            if (status(unit).mayRun(cgroupRoot)) {
                throw e;
            }
        }
    }

    /** Returns the status of a unit, or throws if the unit is refused. */
    private UnitStatus accept(String unit) throws IOException {
        Optional<String> problem = ManageableUnit.problem(unit);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        UnitStatus status = status(unit);
        if (!status.id().equals(unit)) {
            throw new IOException(
                    unit + " is an alias; remove this resource and add systemd:" + status.id() + " instead");
        }
        return status;
    }

    private UnitStatus status(String unit) throws IOException {
        return Objects.requireNonNull(UnitStatus.query(systemctl, List.of(unit)).get(unit));
    }

    private static List<String> wellNamed(Collection<String> units) {
        return units.stream()
                .filter(unit -> ManageableUnit.problem(unit).isEmpty())
                .toList();
    }
}
