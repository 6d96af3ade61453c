package org.quorate.management.rolling;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ServiceIds;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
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

    /** Moved services must keep running for more than a round of their LRM, which would notice an early exit. */
    private static final Duration SETTLING = Duration.ofSeconds(12);

    /** A service that the master has not begun to move back after three rounds is kept away by a rule. */
    private static final Duration FAILBACK = Duration.ofSeconds(30);

    /** No job is launched later than this after its conditions were checked. */
    private static final Duration MAX_CHECK_AGE = Duration.ofSeconds(20);

    private final ManagedHost host;
    private final ClusterInspector inspector;
    private final OperatorConsole log;
    private final RollingFile file;
    private RollingState.@Nullable Position timed;
    private long unblockedAtNanos;
    private long unsettledAtNanos;
    private long seenRevision;
    private boolean hasRecalledGroups;

    public RollingRunner(ManagedHost host, ClusterInspector inspector, OperatorConsole log) {
        this.host = host;
        this.inspector = inspector;
        this.log = log;
        this.file = new RollingFile(host);
    }

    /** Does what is due. It throws if the state cannot be read or written, and the next call tries again. */
    public void run() throws IOException {
        RollingState state = file.read().orElse(null);
        if (state == null || !host.etcPve().isQuorate()) {
            unsettledAtNanos = host.time().nanoTime();
            return;
        }
        RollingState next = next(state);
        if (!next.equals(state)) {
            try (FileAccess.Lock lock = LocalOperationLock.takeIfFree(host)) {
                boolean _ = lock != null && replace(state, next);
            }
        }
    }

    private RollingState next(RollingState state) throws IOException {
        boolean isCurrent = noteRevision(state.revision());
        if (state.leftInMaintenance().equals(Optional.of(host.name()))
                && (!isCurrent || hasMaintenanceEnded(state.node()))) {
            // Any later maintenance is the operator's own, which the next operation must not end.
            return state.owningMaintenance(false);
        }
        if (state.status() == Status.PAUSED && isCurrent && state.node().equals(host.name())) {
            // A job outlasts a pause, and its failure changes how the operator can go on.
            RollingJob job = new RollingJob(host, state);
            if (job.hasStarted() && !RollingJob.isAnyRunning(host) && !job.hasSucceeded()) {
                return failed(state, job);
            }
        }
        if (state.status() != Status.RUNNING) {
            return state;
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

    private boolean hasMaintenanceEnded(String node) throws IOException {
        return HaDrain.read(host)
                .filter(ha -> ha.hasQueuedCommands() || ha.isMaintenanceRequested(node))
                .isEmpty();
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
            hasRecalledGroups = false;
            unblockedAtNanos = now;
            unsettledAtNanos = now;
        }
        try {
            RollingState next = step(state, new RollingChecks(host, inspector, state.plan()));
            unblockedAtNanos = now;
            return next;
        } catch (IOException | RuntimeException obstacle) {
            unsettledAtNanos = host.time().nanoTime();
            return state.with(
                    now - unblockedAtNanos > PATIENCE.toNanos() ? Status.PAUSED : Status.RUNNING,
                    OperationException.of(obstacle).text());
        }
    }

    private RollingState step(RollingState state, RollingChecks checks) throws IOException {
        return switch (state.step()) {
            case CHECK -> check(state, checks);
            case DRAIN -> drain(state, checks);
            case BEFORE, COMMAND, RESTART, REBOOT, AFTER -> runJob(state, checks);
            case VERIFY -> verify(state, checks);
            case RETURN -> moveBack(state, checks);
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
        checks.requireTurnPossible(state.node());
        return advanced(state);
    }

    /** Returns whether nothing has been in the way of this step for the given time. */
    private boolean isCalmFor(Duration time) {
        return host.time().nanoTime() - unsettledAtNanos >= time.toNanos();
    }

    private RollingState drain(RollingState state, RollingChecks checks) throws IOException {
        HaDrain ha = HaDrain.read(host).orElse(null);
        String node = state.node();
        if (ha == null) {
            return advanced(state);
        }
        if (ha.isMaintenanceRequested(node) || ha.hasQueuedCommands()) {
            if (ha.obstacles().isEmpty() && !ha.activeOn(node).isEmpty()) {
                List<String> stuck = HaDrain.obstaclesToLeave(host, ha.activeOn(node), node);
                if (!stuck.isEmpty()) {
                    return state.with(Status.PAUSED, RollingChecks.lines(stuck));
                }
            }
            List<String> staying = ha.activeOn(node).stream()
                    .map(sid -> sid + " is still on the node")
                    .toList();
            return awaitServices(state, ha, staying, ha.displacedFrom(node).isEmpty() ? Duration.ZERO : SETTLING);
        }
        if (!state.position().ownsMaintenance()) {
            return state.owningMaintenance(true);
        }
        // The operation may have been paused since the first step.
        checks.requireTurnPossible(node);
        request(state, HaRequest.ENABLE_MAINTENANCE, Map.of("node", node));
        return state;
    }

    private RollingState moveBack(RollingState state, RollingChecks checks) throws IOException {
        HaDrain ha = HaDrain.read(host).orElse(null);
        String node = state.node();
        if (ha == null || !state.position().ownsMaintenance()) {
            return advanced(state);
        }
        if (!ha.isMaintenanceRequested(node) || ha.hasQueuedCommands()) {
            if (!ha.failuresOn(node).isEmpty()) {
                return state.with(Status.PAUSED, RollingChecks.lines(ha.failuresOn(node)));
            }
            if (!hasRecalledGroups
                    && ha.obstacles().isEmpty()
                    && !ha.groupsAwayFrom(node).isEmpty()) {
                return recallGroups(state, ha, checks);
            }
            Duration settling = ha.activeOn(node).isEmpty() ? Duration.ZERO : SETTLING;
            return awaitServices(state, ha, List.of(), ha.displacedFrom(node).isEmpty() ? settling : FAILBACK);
        }
        checks.requireStartable(checks.requireVerified(), ha.displacedFrom(node), node);
        request(state, HaRequest.DISABLE_MAINTENANCE, Map.of("node", node));
        return state;
    }

    /** Asks only once, because the master refuses a move that a rule forbids. */
    private RollingState recallGroups(RollingState state, HaDrain ha, RollingChecks checks) throws IOException {
        String node = state.node();
        checks.requireStartable(checks.requireVerified(), ha.displacedFrom(node), node);
        for (String sid : ha.groupsAwayFrom(node)) {
            request(
                    state,
                    ServiceIds.migratesLive(sid) ? HaRequest.MIGRATE : HaRequest.RELOCATE,
                    Map.of("sid", sid, "node", node));
        }
        hasRecalledGroups = true;
        return state;
    }

    private void request(RollingState state, HaRequest request, Map<String, String> parameters) throws IOException {
        // The checks take seconds, in which the operator may have paused the operation.
        if (file.read().equals(Optional.of(state))) {
            JsonNode _ = new HaOperations(HaHost.of(host), log).run(request, parameters);
        }
        unsettledAtNanos = host.time().nanoTime();
    }

    private RollingState awaitServices(RollingState state, HaDrain ha, List<String> staying, Duration calm)
            throws IOException {
        if (!ha.failures().isEmpty()) {
            return state.with(Status.PAUSED, RollingChecks.lines(ha.failures()));
        }
        List<String> pending = ha.obstacles().isEmpty() ? staying : ha.obstacles();
        if (!pending.isEmpty()) {
            unsettledAtNanos = host.time().nanoTime();
            return state.with(Status.RUNNING, RollingChecks.lines(pending));
        }
        return isCalmFor(calm)
                ? advanced(state)
                : state.with(Status.RUNNING, "watching that the services keep running");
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
            // A QDevice that has just connected votes in a whole ring, but would not vote in a smaller one yet.
            if (state.step().takesNodeDown() && !isCalmFor(checks.handoverDelay())) {
                checks.requireDispensable(state.node(), state.step());
                return state.with(Status.RUNNING, "waiting for the QDevice's handover delay");
            }
            launch(state, job, checks);
            return state;
        }
        return job.hasSucceeded() ? advanced(state) : failed(state, job);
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
            if (lock != null && replace(state, awaitingJob(state))) {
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
                                        Status.PAUSED, OperationException.of(e).text()));
                    }
                    throw e;
                }
            }
        }
    }

    /** Writes the next state unless somebody has changed the file, and returns whether it was written. */
    private boolean replace(RollingState expected, RollingState next) throws IOException {
        try (ClusterWideLock lock = file.lock(log)) {
            if (!file.read().equals(Optional.of(expected))) {
                return false;
            }
            file.write(next, seenRevision, lock);
        }
        if (next.status() != expected.status()) {
            host.logToCluster(next.summary(), log);
        }
        log.print(next.summary() + ": " + next.step().description()
                + (next.reason().isEmpty() ? "" : ": " + next.reason()));
        return true;
    }
}
