package org.quorate.management.rolling;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.status.FailedMove;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingDetails.Turn;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;

/** The steps of a turn that put the node into HA maintenance and take it out again, and that wait for the services to follow. */
final class MaintenanceSteps {
    /** A service that the master has not begun to move back after three rounds is kept away by a rule. */
    private static final Duration FAILBACK = Duration.ofSeconds(30);

    private final ManagedHost host;
    private final TurnCommands commands;
    private final FailedMoveRecovery recovery;
    private final StepWatch watch;
    private RollingState.@Nullable Position recalledAt;
    private @Nullable RollingState pausedForBackoff;

    MaintenanceSteps(ManagedHost host, TurnCommands commands, FailedMoveRecovery recovery, StepWatch watch) {
        this.host = host;
        this.commands = commands;
        this.recovery = recovery;
        this.watch = watch;
    }

    RollingState drain(RollingState state, RollingChecks checks) throws IOException {
        HaDrain ha = HaDrain.read(host).orElse(null);
        String node = state.node();
        if (ha == null) {
            return state.advanced(host.time().millis());
        }
        Optional<RollingState> failed = recovery.afterFailedDrain(state);
        if (failed.isPresent()) {
            return failed.get();
        }
        if (ha.isMaintenanceRequested(node) || ha.hasQueuedCommands()) {
            boolean isOperators =
                    ha.isMaintenanceRequested(node) && !state.position().ownsMaintenance();
            List<String> failures = isOperators ? recovery.failuresToLeave(state, ha) : List.of();
            if (!failures.isEmpty()) {
                pausedForBackoff = state;
                return state.with(
                        Status.PAUSED,
                        RollingChecks.lines(failures)
                                + "\nfix the cause and resume; if the HA master keeps a container stopped meanwhile, "
                                + FailedMoveRecovery.howToEndMaintenance(node));
            }
            if (ha.obstacles().isEmpty() && !ha.activeOn(node).isEmpty()) {
                List<String> stuck = HaDrain.obstaclesToLeave(host, ha.activeOn(node), node);
                if (!stuck.isEmpty()) {
                    return state.with(Status.PAUSED, RollingChecks.lines(stuck));
                }
                if (!ha.heldBackOn(node).isEmpty()) {
                    return pauseOrRetry(state, ha.heldBackOn(node));
                }
            }
            List<String> staying = ha.activeOn(node).stream()
                    .map(sid -> sid + " is still on the node")
                    .toList();
            return awaitServices(
                    state, ha, staying, ha.displacedFrom(node).isEmpty() ? Duration.ZERO : StepWatch.SETTLING);
        }
        Optional<RollingState> held = checks.effects().heldBack(state, watch);
        if (held.isPresent()) {
            return held.get();
        }
        if (!state.position().ownsMaintenance()) {
            if (!state.details().leftAway().containsKey(node)) {
                // This comes before the first move, and stays if a failed drain is repeated.
                state = state.with(state.details().withLeftAway(node, ha.displacedFrom(node)));
            }
            NodeActivity activity = NodeActivity.of(host, node);
            return checks.effects().movesServices(node, activity, ha)
                    ? state.owningMaintenance(true)
                    : state.advanced(host.time().millis());
        }
        // The operation may have been paused since the first step.
        checks.requireTurnPossible(node);
        commands.setMaintenance(state, true);
        return state;
    }

    /** Pauses with the causes. The next resume ends the master's back-off, which can last for a day. */
    private RollingState pauseOrRetry(RollingState state, Map<String, FailedMove> held) throws IOException {
        RollingState paused = pausedForBackoff;
        boolean isResumed = paused != null
                && paused.id().equals(state.id())
                && paused.position().turn() == state.position().turn()
                && !paused.position().equals(state.position());
        if (!isResumed) {
            pausedForBackoff = state;
            return state.with(
                    Status.PAUSED,
                    RollingChecks.lines(held.entrySet().stream()
                            .map(each -> each.getKey() + " is still on the node, because "
                                    + each.getValue().describe())
                            .toList()));
        }
        for (String sid : held.keySet()) {
            commands.cleanUp(state, sid);
        }
        pausedForBackoff = null;
        return state;
    }

    RollingState moveBack(RollingState state, RollingChecks checks) throws IOException {
        HaDrain ha = state.position().ownsMaintenance() ? HaDrain.read(host).orElse(null) : null;
        String node = state.node();
        if (ha == null
                || ha.isMaintenanceRequested(node)
                || !state.details().turn().equals(Turn.EMPTY)) {
            Optional<RollingState> recovering = new TurnRecovery(host, state).await(watch);
            if (recovering.isPresent()) {
                return recovering.get();
            }
        }
        if (ha == null) {
            return state.advanced(host.time().millis());
        }
        ha.leaveWhereTheyAre(state.details().leftAwayFrom(node));
        if (!ha.isMaintenanceRequested(node) || ha.hasQueuedCommands()) {
            List<String> failures =
                    new ArrayList<>(new FailedMoves(host).since(state.position().sinceMs(), ha, _ -> true));
            failures.addAll(ha.failuresOn(node));
            if (!failures.isEmpty()) {
                return state.with(Status.PAUSED, RollingChecks.lines(failures));
            }
            if (!state.position().equals(recalledAt)
                    && ha.obstacles().isEmpty()
                    && !ha.groupsAwayFrom(node).isEmpty()) {
                return recallGroups(state, ha, checks);
            }
            Duration settling = ha.activeOn(node).isEmpty() ? Duration.ZERO : StepWatch.SETTLING;
            return awaitServices(state, ha, List.of(), ha.displacedFrom(node).isEmpty() ? settling : FAILBACK);
        }
        // A backup on a guest's present node would make its migration fail.
        List<String> awaited = checks.effects()
                .workUnderWay(ha.displacedFrom(node).stream()
                        .filter(sid -> !ServiceIds.isHostService(sid) && ha.returns(sid))
                        .map(ha::nodeOf)
                        .toList());
        if (!awaited.isEmpty()) {
            return watch.waiting(state, awaited);
        }
        checks.requireReturnPossible(ha, node);
        commands.setMaintenance(state, false);
        return state;
    }

    /** Asks only once, because the master refuses a move that a rule forbids. */
    private RollingState recallGroups(RollingState state, HaDrain ha, RollingChecks checks) throws IOException {
        String node = state.node();
        checks.requireReturnPossible(ha, node);
        for (String sid : ha.groupsAwayFrom(node)) {
            commands.recall(state, sid);
        }
        recalledAt = state.position();
        return state;
    }

    private RollingState awaitServices(RollingState state, HaDrain ha, List<String> staying, Duration calm)
            throws IOException {
        if (!ha.failures().isEmpty()) {
            return state.with(Status.PAUSED, RollingChecks.lines(ha.failures()));
        }
        List<String> pending = ha.obstacles().isEmpty() ? staying : ha.obstacles();
        if (!pending.isEmpty()) {
            return watch.waiting(state, pending);
        }
        return watch.isCalmFor(calm)
                ? state.advanced(host.time().millis())
                : state.with(Status.RUNNING, "watching that the services keep running");
    }
}
