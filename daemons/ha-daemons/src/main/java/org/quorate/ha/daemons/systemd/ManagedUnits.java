package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.quorate.host.ManageableUnit;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.Systemctl;

/**
 * Starts and stops the units that are HA resources, with their parts. Any thread may call it, but only one at a time starts or stops
 * each unit.
 *
 * <p>A unit is <em>refused</em> if {@link ManageableUnit} rejects its name, or if the name is an alias, behind which
 * there could be another resource or a unit of the cluster itself. A refused unit is never touched: it does not count as
 * running, and its start fails with the reason. Only a unit that was managed here before its name became an alias is still watched and
 * stopped.
 */
final class ManagedUnits {
    /** How long a start may take. After that the unit's own timeouts decide, and it counts as running meanwhile. */
    private static final Duration START_TIME = Duration.ofMinutes(15);

    /** The unit of a resource agent enforces the resource's own timeout. */
    private static final Duration AGENT_START_TIME = Duration.ofDays(365);

    /** How long a stop is awaited before its job is examined again. */
    private static final Duration STOP_SLICE = Duration.ofSeconds(5);

    /** How often the processes that outlive their unit are killed before the stop counts as failed. */
    private static final int KILL_ATTEMPTS = 50;

    private static final Duration KILL_PAUSE = Duration.ofMillis(100);

    private final UnitHost host;
    private final Systemctl systemctl;
    private final UnitBlocker blocker;
    private final UnitMonitor monitor;
    private final StopProof proof;

    ManagedUnits(UnitHost host) {
        this.host = host;
        this.systemctl = host.systemctl();
        this.blocker = new UnitBlocker(host);
        this.monitor = new UnitMonitor(host);
        this.proof = new StopProof(host);
    }

    /** See {@link UnitBlocker#blockExactly}. */
    void blockExactly(Collection<String> units, Set<String> agentMounts) throws IOException {
        blocker.blockExactly(wellNamed(units), agentMounts);
    }

    /** Returns those of the units of which anything may run on this node. */
    Set<String> running(Collection<String> units) throws IOException {
        return monitor.running(wellNamed(units));
    }

    boolean isDegraded(String unit) {
        return monitor.isDegraded(unit);
    }

    boolean isRestarting(String unit, Duration readyTime) throws IOException {
        return ManageableUnit.problem(unit).isEmpty() && monitor.isRestarting(unit, readyTime);
    }

    /** Gives a unit that runs here its permit, which it lacks if it was adopted or the manager has restarted. */
    void retain(String unit) throws IOException {
        if (!host.permits().isGranted(unit) && noteStart(unit, host.status(unit).firstStartMicros())) {
            host.permits().grant(unit);
        }
    }

    private boolean noteStart(String unit, long micros) throws IOException {
        if (host.records().of(unit).confinement().level() == Confinement.Level.UNSTOPPABLE) {
            host.records().setUnstopped(unit, true);
        }
        return blocker.noteStart(unit, micros);
    }

    /** Starts a unit, or what is missing of it, and waits for that. A start that fails leaves no part behind. */
    void start(String unit, long token) throws IOException {
        requireWellNamed(unit);
        blocker.prepareStart(unit);
        proof.prepareStart(host.records().of(unit));
        UnitFamilyStatus before = host.status(unit);
        if (!before.unit().id().equals(unit)) {
            throw alias(before);
        }
        for (UnitStatus member : before.members()) {
            if (member.isInactive() && member.mayRun(host.root())) {
                killLeftovers(member.id());
            }
            if (member.hasFailed()) {
                // The manager counts the restarts itself, so systemd's start limit must not refuse one.
                host.resetFailed(member.id());
            }
        }
        try {
            startWithPermit(before.record(), token);
        } catch (IOException e) {
            if (!before.record().parts().isEmpty() && !host.status(unit).isUp()) {
                stop(unit, Optional.empty());
            }
            throw e;
        }
    }

    private void startWithPermit(UnitRecord record, long token) throws IOException {
        String unit = record.unit();
        boolean keepsPermit = false;
        monitor.setStarting(unit, true);
        try {
            boolean isResource = noteStart(unit, host.nanoTime().getAsLong() / 1000);
            host.permits().setToken(unit, token);
            host.permits().grant(unit);
            systemctl.run(isResource ? START_TIME : AGENT_START_TIME, record.startCommand());
            keepsPermit = isResource;
        } finally {
            monitor.setStarting(unit, false);
            if (!keepsPermit) {
                host.permits().revoke(unit);
            }
        }
    }

    /**
     * Stops a unit and its parts, and kills the processes that they leave behind.
     *
     * @param grace the time after which each is killed, rounded up to a multiple of 5 s; if it is empty, its own TimeoutStopSec= decides
     * @throws IOException also if work that the unit has handed to another cgroup may go on, and it still counts as running then
     */
    void stop(String unit, Optional<Duration> grace) throws IOException {
        requireWellNamed(unit);
        host.permits().revoke(unit);
        blocker.prepareStop(unit);
        UnitFamilyStatus before = host.status(unit);
        if (!host.isOwnName(unit, before.unit().id())) {
            throw alias(before);
        }
        List<String> criticalMembers = proof.criticalMembers(before);
        try {
            for (String member : before.record().members()) {
                stopMember(member, grace);
            }
        } finally {
            proof.noteStop(before, criticalMembers);
        }
        proof.require(before.record());
    }

    private void stopMember(String unit, Optional<Duration> grace) throws IOException {
        Duration waited = Duration.ZERO;
        while (true) {
            // At a shutdown the unit's stop job waits for the manager's own, which waits for this call.
            String mode =
                    SystemTransition.query(systemctl) == SystemTransition.NONE ? "replace" : "ignore-dependencies";
            if (grace.isPresent() && waited.compareTo(grace.get()) >= 0) {
                kill(unit);
            }
            if (!status(unit).isInactive() && !awaitStop(unit, mode)) {
                waited = waited.plus(STOP_SLICE);
                continue;
            }
            killLeftovers(unit);
            return;
        }
    }

    /** Orders the stop, and returns whether it has ended within one slice. */
    private boolean awaitStop(String unit, String mode) throws IOException {
        try {
            return systemctl
                    .attempt(STOP_SLICE, List.of("stop", "--job-mode=" + mode, "--", unit))
                    .isPresent();
        } catch (IOException e) {
            // An operator's restart cancels the job, but without a permit the unit stops all the same.
            if (String.valueOf(e.getMessage()).contains("canceled")) {
                return false;
            }
            throw new IOException(
                    "cannot stop " + unit + (unit.endsWith(".mount") ? ", which may be in use" : "") + " - "
                            + e.getMessage(),
                    e);
        }
    }

    private void killLeftovers(String unit) throws IOException {
        for (int attempt = 0; status(unit).mayRun(host.root()); attempt++) {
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
            if (status(unit).mayRun(host.root())) {
                throw e;
            }
        }
    }

    private static void requireWellNamed(String unit) throws IOException {
        Optional<String> problem = ManageableUnit.problem(unit);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
    }

    private static IOException alias(UnitFamilyStatus status) {
        return new IOException(status.record().unit() + " is an alias; remove this resource and add systemd:"
                + status.unit().id() + " instead");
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
