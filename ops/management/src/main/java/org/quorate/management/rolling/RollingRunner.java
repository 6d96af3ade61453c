package org.quorate.management.rolling;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.rolling.state.RollingStep;
import org.quorate.management.spi.ClusterInspector;
import org.quorate.management.spi.FileAccess;

/**
 * Takes this node's turn in a rolling operation, and pauses the operation if another node's step is overdue. One thread
 * calls it every few seconds. It keeps nothing vital in memory, so its process may end at any moment.
 */
public final class RollingRunner {
    /** The highest revision that this node has seen, by which it recognizes a restored state file. */
    private static final Path SEEN = RollingJob.JOBS.resolveSibling("revision");

    /** How long a condition may fail before the operation pauses. A new HA master can take 120 s. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** The current node knows best why its step is overdue, so the others wait this much longer. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** No job is launched later than this after its conditions were checked. */
    private static final Duration MAX_CHECK_AGE = Duration.ofSeconds(20);

    private final ManagedHost host;
    private final ClusterInspector inspector;
    private final OperatorConsole log;
    private final RollingFile file;
    private final StepWatch watch;
    private final FailedMoveRecovery failedMoves;
    private final MaintenanceSteps maintenance;
    private RollingState.@Nullable Position timed;
    private long unblockedAtNanos;
    private long seenRevision;

    public RollingRunner(ManagedHost host, ClusterInspector inspector, OperatorConsole log) {
        this.host = host;
        this.inspector = inspector;
        this.log = log;
        this.file = new RollingFile(host);
        this.watch = new StepWatch(host.time());
        TurnCommands commands = new TurnCommands(host, log, watch);
        this.failedMoves = new FailedMoveRecovery(host, commands, watch);
        this.maintenance = new MaintenanceSteps(host, commands, failedMoves, watch);
    }

    /** Does what is due. It throws if the state cannot be read or written, and the next call tries again. */
    public void run() throws IOException {
        RollingState state = file.read().orElse(null);
        if (state == null || !host.etcPve().isQuorate()) {
            watch.unsettle();
            return;
        }
        RollingState next = next(state);
        if (!next.equals(state)) {
            try (FileAccess.Lock lock = LocalOperationLock.takeIfFree(host)) {
                boolean _ = lock != null && replace(state, next, List.of());
            }
        }
    }

    private RollingState next(RollingState state) throws IOException {
        boolean isCurrent = noteRevision(state.revision());
        if (isCurrent && state.status().hasEnded() && mustClearNoout(state)) {
            return new TurnRecovery(host, state).withoutNoout();
        }
        if (!isCurrent && state.leftInMaintenance().equals(Optional.of(host.name()))) {
            // After a restore, a maintenance may be the operator's own, which the next operation must not end.
            return state.owningMaintenance(false);
        }
        if (state.status() != Status.RUNNING) {
            return isCurrent && state.node().equals(host.name()) ? whileStopped(state) : state;
        }
        if (!isCurrent) {
            return state.with(
                    Status.PAUSED,
                    "the state file is older than one that node '" + host.name() + "' has seen, as after a restore");
        }
        boolean isOwnTurn = state.node().equals(host.name());
        Duration age = Duration.ofMillis(host.time().millis() - state.position().sinceMs())
                .abs();
        if (age.minus(isOwnTurn ? Duration.ZERO : GRACE).toSeconds()
                > state.plan().timeoutSeconds()) {
            String overdue = "the step has not finished within " + state.plan().timeoutSeconds()
                    + " s, by the clock of node '" + host.name() + "'";
            String cause = isOwnTurn
                    ? state.reason()
                    : "node '" + state.node() + "' does not report; check it and its quorate-api";
            return state.with(Status.PAUSED, (overdue + '\n' + cause).strip());
        }
        return isOwnTurn ? attempt(state) : state;
    }

    /** Follows what goes on in this node's turn although the operation is paused or has ended. */
    private RollingState whileStopped(RollingState state) throws IOException {
        if (state.status() == Status.PAUSED) {
            // A job outlasts a pause, and its failure changes how the operator can go on.
            RollingJob job = new RollingJob(host, state);
            boolean isJobOver = job.hasStarted() && !RollingJob.isAnyRunning(host);
            if (isJobOver && !job.hasSucceeded()) {
                return failed(state, job);
            }
            TurnRecovery recovery = new TurnRecovery(host, state);
            boolean isBack =
                    state.step().compareTo(RollingStep.REBOOT) > 0 || (state.step() == RollingStep.REBOOT && isJobOver);
            if (isBack && recovery.mayClearNoout()) {
                return recovery.withoutNoout();
            }
        }
        return failedMoves.watchOver(state);
    }

    /** After an abort, Ceph must be free to replace the OSDs of a node that does not come back. */
    private boolean mustClearNoout(RollingState state) throws IOException {
        return !state.details().turn().noout().isEmpty()
                && new CephNode(host).canAsk()
                && (state.node().equals(host.name())
                        || (!new CephNode(host).daemons().isEmpty()
                                && host.ring().notCounted(host.etcPve().requireCluster()).stream()
                                        .anyMatch(absent -> absent.name().equals(state.node()))));
    }

    /** Returns false if this node has seen a higher revision. */
    private boolean noteRevision(long revision) throws IOException {
        if (seenRevision == 0) {
            String text = host.files().text(SEEN);
            seenRevision = text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
        }
        if (revision > seenRevision) {
            host.files().createParents(SEEN);
            host.files().replace(SEEN, Long.toString(revision), "rw-------");
            seenRevision = revision;
        }
        return revision == seenRevision;
    }

    private RollingState attempt(RollingState state) {
        long now = host.time().nanoTime();
        if (!state.position().equals(timed)) {
            timed = state.position();
            unblockedAtNanos = now;
            watch.unsettle();
        }
        try {
            RollingState next = step(state, new RollingChecks(host, inspector, state.plan(), state.details()));
            unblockedAtNanos = now;
            return next;
        } catch (IOException | RuntimeException obstacle) {
            watch.unsettle();
            return state.with(
                    now - unblockedAtNanos > PATIENCE.toNanos() ? Status.PAUSED : Status.RUNNING,
                    OperationException.of(obstacle).text());
        }
    }

    private RollingState step(RollingState state, RollingChecks checks) throws IOException {
        return switch (state.step()) {
            case CHECK -> check(state, checks);
            case DRAIN -> maintenance.drain(state, checks);
            case BEFORE, COMMAND, RESTART, REBOOT, AFTER -> runJob(state, checks);
            case VERIFY -> verify(state, checks);
            case RETURN -> maintenance.moveBack(state, checks);
        };
    }

    private RollingState advanced(RollingState state) throws IOException {
        RollingState next = state.advanced(host.time().millis());
        return isNeedlessRestart(next) ? advanced(next) : next;
    }

    /** Most packages restart their daemons, but the one for Proxmox VE does not while HA is in use. */
    private boolean isNeedlessRestart(RollingState state) throws IOException {
        return state.step() == RollingStep.RESTART
                && !state.plan().command().isEmpty()
                && !NodeActivity.runsReplacedDaemon(host);
    }

    private RollingState check(RollingState state, RollingChecks checks) throws IOException {
        // A node that is away explains more than the failure to query it.
        checks.requireSpareVotes(List.of(state.node()));
        Optional<RollingState> held = checks.effects().heldBack(state, watch);
        if (held.isPresent()) {
            return held.get();
        }
        checks.requireTurnPossible(state.node());
        return advanced(state);
    }

    private RollingState verify(RollingState state, RollingChecks checks) throws IOException {
        if (checks.requireSettledHa()
                .filter(ha ->
                        !ha.hasReportedSince(state.node(), state.position().sinceMs()))
                .isPresent()) {
            throw new OperationException("the HA manager of node '" + state.node() + "' has not reported yet");
        }
        ClusterInspector.Inspection _ = checks.requireVerified();
        return advanced(state);
    }

    private RollingState runJob(RollingState state, RollingChecks checks) throws IOException {
        RollingJob job = new RollingJob(host, state);
        try {
            if (RollingJob.isAnyRunning(host)) {
                return job.hasStarted() && job.exitStatus().isEmpty()
                        ? awaitingJob(state)
                        : state.with(Status.RUNNING, "waiting for " + RollingJob.UNIT + " or a pending shutdown");
            }
        } catch (IOException e) {
            // While dpkg replaces the Java runtime or systemd, this can fail for as long as the job takes.
            return state.with(Status.RUNNING, OperationException.of(e).text());
        }
        if (!job.hasStarted()) {
            if (isNeedlessRestart(state)) {
                return advanced(state);
            }
            Optional<RollingState> unprepared = prepare(state, checks);
            if (unprepared.isPresent()) {
                return unprepared.get();
            }
            // A QDevice that has just connected votes in a whole ring, but would not vote in a smaller one yet.
            if (state.step().takesNodeDown() && !watch.isCalmFor(checks.handoverDelay())) {
                checks.requireDispensable(state.node(), state.step());
                return state.with(Status.RUNNING, "waiting for the QDevice's handover delay");
            }
            launch(state, job, checks);
            return state;
        }
        return job.hasSucceeded() ? advanced(state) : failed(state, job);
    }

    /** Returns the state that has to be stored before the job may begin, if any. */
    private Optional<RollingState> prepare(RollingState state, RollingChecks checks) throws IOException {
        TurnRecovery recovery = new TurnRecovery(host, state);
        if (state.step().takesNodeDown()) {
            checks.requireSpareVotes(List.of(state.node()));
            Optional<RollingState> held = checks.effects().heldBack(state, watch);
            if (held.isPresent()) {
                return held;
            }
        }
        // The --after hook may wait for HEALTH_OK, which noout prevents, or it may be what starts the OSDs.
        return Optional.of(state.step() == RollingStep.AFTER ? recovery.withoutNoout() : recovery.recorded())
                .filter(next -> !next.equals(state));
    }

    private static RollingState awaitingJob(RollingState state) {
        return state.with(
                Status.RUNNING,
                state.step() == RollingStep.REBOOT
                        ? "waiting for the node to boot again"
                        : "started as " + RollingJob.UNIT);
    }

    private static RollingState failed(RollingState state, RollingJob job) throws IOException {
        String status = job.exitStatus();
        String where = "\nits output is in " + job.outputFile() + " on node '" + state.node() + "'";
        return status.isEmpty()
                ? state.with(
                        Status.JOB_LOST,
                        "the step was interrupted, so its outcome is unknown" + where,
                        job.endOfOutput())
                : state.with(
                        Status.JOB_FAILED, "the step has failed with exit status " + status + where, job.endOfOutput());
    }

    /**
     * The write proves that it is still this node's turn. From before it until the job runs, the machine's lock makes
     * the node report that it is busy, so that no other node acts even if the operation is aborted and started again.
     */
    private void launch(RollingState state, RollingJob job, RollingChecks checks) throws IOException {
        job.prepare();
        checks.requireDispensable(state.node(), state.step());
        long checkedAtNanos = host.time().nanoTime();
        try (FileAccess.Lock lock = LocalOperationLock.takeIfFree(host)) {
            if (lock != null
                    && replace(state, awaitingJob(state), state.details().turn().noout())) {
                try {
                    host.etcPve().sync();
                    checks.requireSpareVotes(List.of(state.node()));
                    // The wait for the cluster-wide lock can take a minute. The next call then checks again.
                    if (host.time().nanoTime() - checkedAtNanos <= MAX_CHECK_AGE.toNanos()) {
                        job.launch();
                    }
                } catch (IOException e) {
                    RollingState written = file.read().orElse(state);
                    if (written.status() == Status.RUNNING && written.position().equals(state.position())) {
                        boolean _ = replace(
                                written,
                                written.with(
                                        Status.PAUSED, OperationException.of(e).text()),
                                List.of());
                    }
                    throw e;
                }
            }
        }
    }

    /**
     * Writes the next state unless somebody has changed the file, and returns whether it was written.
     *
     * @param noout the OSDs that get this flag first; the lock keeps it from being set after an abort has cleared it
     */
    private boolean replace(RollingState expected, RollingState next, List<String> noout) throws IOException {
        try (ClusterWideLock lock = file.lock(log)) {
            if (!file.read().equals(Optional.of(expected))) {
                return false;
            }
            new CephNode(host).setNoout(noout, true);
            file.write(expected, next, seenRevision, lock);
        }
        if (next.status() != expected.status()) {
            host.logToCluster(next.summary(), log);
        }
        log.print(next.summary() + ": " + next.step().description()
                + (next.reason().isEmpty() ? "" : ": " + next.reason()));
        return true;
    }
}
