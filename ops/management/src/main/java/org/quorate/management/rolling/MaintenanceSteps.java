package org.quorate.management.rolling;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.status.FailedMove;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingDetails.Turn;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;

/** The steps of a turn that put the node into HA maintenance and take it out again, and that wait for the services to follow. */
final class MaintenanceSteps {
    /** A service that the master has not begun to move back after three rounds is kept away by a rule. */
    private static final Duration FAILBACK = Duration.ofSeconds(30);

    private final ManagedHost host;
    private final OperatorConsole log;
    private final StepWatch watch;
    private final Map<String, RollingState.Position> reunitedAt = new HashMap<>();
    private RollingState.@Nullable Position recalledAt;
    private @Nullable RollingState pausedForBackoff;

    MaintenanceSteps(ManagedHost host, OperatorConsole log, StepWatch watch) {
        this.host = host;
        this.log = log;
        this.watch = watch;
    }

    RollingState drain(RollingState state, RollingChecks checks) throws IOException {
        HaDrain ha = HaDrain.read(host).orElse(null);
        String node = state.node();
        if (ha == null) {
            return state.advanced(host.time().millis());
        }
        Optional<RollingState> failed = afterFailedDrain(state);
        if (failed.isPresent()) {
            return failed.get();
        }
        if (ha.isMaintenanceRequested(node) || ha.hasQueuedCommands()) {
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
            NodeActivity activity = NodeActivity.of(host, node);
            return checks.effects().movesServices(node, activity, ha)
                    ? state.owningMaintenance(true)
                    : state.advanced(host.time().millis());
        }
        // The operation may have been paused since the first step.
        checks.requireTurnPossible(node);
        request(state, HaRequest.ENABLE_MAINTENANCE, Map.of("node", node));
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
            request(state, HaRequest.CLEANUP, Map.of("sid", sid));
        }
        pausedForBackoff = null;
        return state;
    }

    /** Looks after the moves while the operation is paused or aborted, because the master goes on with them. */
    RollingState watchOver(RollingState state) throws IOException {
        RollingState next = switch (state.step()) {
            case DRAIN -> afterFailedDrain(state).orElse(state);
            case RETURN -> afterFailedReturn(state);
            default -> state;
        };
        if (!state.position().ownsMaintenance() || !state.status().hasEnded()) {
            return next;
        }
        if (HaDrain.read(host)
                .filter(ha -> !ha.hasLeftMaintenance(state.node()))
                .isPresent()) {
            watch.unsettle();
        }
        // Any later maintenance is the operator's own, which the next operation must not end.
        return watch.isCalmFor(StepWatch.SETTLING) ? next.owningMaintenance(false) : next;
    }

    /**
     * Begins the maintenance again if a container cannot return, and a rule prefers the node. Proxmox's master repeats such a move forever,
     * too. A single failure is no reason, because the maintenance also moves the services away that have returned.
     */
    private RollingState afterFailedReturn(RollingState state) throws IOException {
        String node = state.node();
        HaDrain ha = state.position().ownsMaintenance() ? HaDrain.read(host).orElse(null) : null;
        if (ha == null
                || ha.hasQueuedCommands()
                || ha.isMaintenanceRequested(node)
                || ha.strandedOnWayTo(node).isEmpty()) {
            return state;
        }
        request(state, HaRequest.ENABLE_MAINTENANCE, Map.of("node", node));
        return state.with(
                state.status(),
                (state.reason() + "\nnode '" + node + "' is in HA maintenance again, because the master kept "
                                + String.join(", ", ha.strandedOnWayTo(node)) + " stopped while it repeated the move")
                        .strip());
    }

    /**
     * Ends the maintenance if a service has failed to leave. Proxmox's master would otherwise repeat the move forever, and never start
     * a container in between. Any later maintenance is the operator's own.
     */
    private Optional<RollingState> afterFailedDrain(RollingState state) throws IOException {
        String node = state.node();
        boolean isOwned = state.position().ownsMaintenance();
        // The file of an aborted operation stays for good. The drain and the way back may each take the step's time.
        boolean isOver = state.status().hasEnded()
                && host.time().millis() - state.position().sinceMs()
                        > 2_000L * state.plan().timeoutSeconds();
        HaDrain ha = isOwned || !isOver ? HaDrain.read(host).orElse(null) : null;
        if (ha == null) {
            return Optional.empty();
        }
        if (reunite(state, ha)) {
            return Optional.of(state);
        }
        List<String> failures = !isOwned || ha.activeOn(node).isEmpty()
                ? List.of()
                : new FailedMoves(host).since(state.position().sinceMs(), ha, node::equals);
        if (failures.isEmpty()) {
            return Optional.empty();
        }
        request(state, HaRequest.DISABLE_MAINTENANCE, Map.of("node", node));
        return Optional.of(state.owningMaintenance(false)
                .with(
                        state.status().hasEnded() ? state.status() : Status.PAUSED,
                        RollingChecks.lines(failures) + "\nthe HA maintenance of node '" + node
                                + "' has been ended, so that its services run there again"));
    }

    /**
     * Calls a service back whose partner could not follow it, and returns whether there was one. Two that have left hold each other on
     * their new node, so the master would go on stopping a container in order to move it there. Each is asked once, as its move may fail.
     */
    private boolean reunite(RollingState state, HaDrain ha) throws IOException {
        for (String sid : ha.partedFrom(state.node())) {
            if (!state.position().equals(reunitedAt.get(sid))) {
                recall(state, sid);
                // An abort keeps the position, but may have suppressed the request.
                if (isStored(state)) {
                    reunitedAt.put(sid, state.position());
                }
                return true;
            }
        }
        return false;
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
        request(state, HaRequest.DISABLE_MAINTENANCE, Map.of("node", node));
        return state;
    }

    /** Asks only once, because the master refuses a move that a rule forbids. */
    private RollingState recallGroups(RollingState state, HaDrain ha, RollingChecks checks) throws IOException {
        String node = state.node();
        checks.requireReturnPossible(ha, node);
        for (String sid : ha.groupsAwayFrom(node)) {
            recall(state, sid);
        }
        recalledAt = state.position();
        return state;
    }

    private void recall(RollingState state, String sid) throws IOException {
        request(
                state,
                ServiceIds.migratesLive(sid) ? HaRequest.MIGRATE : HaRequest.RELOCATE,
                Map.of("sid", sid, "node", state.node()));
    }

    private boolean isStored(RollingState state) throws IOException {
        return new RollingFile(host).read().equals(Optional.of(state));
    }

    private void request(RollingState state, HaRequest request, Map<String, String> parameters) throws IOException {
        // The checks take seconds, in which the operator may have paused the operation.
        if (isStored(state)) {
            JsonNode _ = new HaOperations(HaHost.of(host), log).run(request, parameters);
        }
        watch.unsettle();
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
