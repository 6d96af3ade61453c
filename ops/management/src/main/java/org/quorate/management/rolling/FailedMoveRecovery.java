package org.quorate.management.rolling;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.ha.status.FailedMove;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.rolling.state.RollingStep;

/** Gets the services of a node's turn running again after a failed move, by ending or beginning the node's HA maintenance. */
final class FailedMoveRecovery {
    private final ManagedHost host;
    private final TurnCommands commands;
    private final StepWatch watch;
    private final Map<String, RollingState.Position> reunitedAt = new HashMap<>();

    FailedMoveRecovery(ManagedHost host, TurnCommands commands, StepWatch watch) {
        this.host = host;
        this.commands = commands;
        this.watch = watch;
    }

    /** Looks after the moves while the operation is paused or aborted, because the master goes on with them. */
    RollingState watchOver(RollingState state) throws IOException {
        RollingState next = switch (state.step()) {
            case DRAIN -> afterFailedDrain(state).orElse(state);
            case RETURN -> afterFailedReturn(state);
            default -> state;
        };
        // A drain owns the maintenance before it asks for it, and a resume takes it again.
        if (!state.position().ownsMaintenance() || !(state.status().hasEnded() || state.step() == RollingStep.DRAIN)) {
            return next;
        }
        if (HaDrain.read(host)
                .filter(ha -> !ha.hasLeftMaintenance(state.node()))
                .isPresent()) {
            watch.unsettle();
        }
        // Any later maintenance is the operator's own, which no operation must end.
        return watch.isCalmFor(StepWatch.SETTLING) ? next.owningMaintenance(false) : next;
    }

    /**
     * Begins the maintenance again if a container cannot return, and a rule prefers the node. Proxmox's master repeats such a move forever,
     * too. A single failure is no reason, because the maintenance also moves the services away that have returned.
     */
    private RollingState afterFailedReturn(RollingState state) throws IOException {
        String node = state.node();
        HaDrain ha = state.position().ownsMaintenance() ? HaDrain.read(host).orElse(null) : null;
        return ha == null || ha.strandedOnWayTo(node).isEmpty() ? state : stoppedWith(state, beginAgain(state, ha));
    }

    private String beginAgain(RollingState state, HaDrain ha) throws IOException {
        String node = state.node();
        commands.setMaintenance(state, true);
        return "node '" + node + "' is in HA maintenance again, because the master kept "
                + String.join(", ", ha.strandedOnWayTo(node)) + " stopped while it repeated the move";
    }

    /**
     * Does the same for a container that left in a drain that has failed. The operation does not own that maintenance, because it would
     * end it again for the same failure. It begins none while a container is on the node, which the master might then keep stopped instead.
     */
    private RollingState afterFailedUndo(RollingState state, HaDrain ha) throws IOException {
        String node = state.node();
        boolean hasContainer = ha.activeOn(node).stream()
                .anyMatch(sid -> FailedMove.interrupts(sid) && ha.nodeOf(sid).equals(node));
        return stoppedWith(
                state,
                hasContainer
                        ? "the master keeps " + String.join(", ", ha.strandedOnWayTo(node))
                                + " stopped while it repeats the move to node '" + node
                                + "'; disable the HA rule that prefers that node"
                        : beginAgain(state, ha) + "; when the cause is fixed, " + howToEndMaintenance(node));
    }

    /** Pauses the operation unless it has ended, and adds the sentence to its reason once. */
    private static RollingState stoppedWith(RollingState state, String sentence) {
        return state.with(
                state.status().hasEnded() ? state.status() : Status.PAUSED,
                state.reason().contains(sentence) ? state.reason() : (state.reason() + '\n' + sentence).strip());
    }

    static String howToEndMaintenance(String node) {
        return "run 'ha-manager crm-command node-maintenance disable " + node + "'";
    }

    List<String> failuresToLeave(RollingState state, HaDrain ha) throws IOException {
        return ha.activeOn(state.node()).isEmpty()
                ? List.of()
                : new FailedMoves(host).since(state.position().sinceMs(), ha, state.node()::equals);
    }

    /**
     * Ends the maintenance if a service has failed to leave. Proxmox's master would otherwise repeat the move forever, and never start
     * a container in between. Any later maintenance is the operator's own.
     */
    Optional<RollingState> afterFailedDrain(RollingState state) throws IOException {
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
        if (!isOwned) {
            return ha.strandedOnWayTo(node).isEmpty() ? Optional.empty() : Optional.of(afterFailedUndo(state, ha));
        }
        List<String> failures = failuresToLeave(state, ha);
        if (failures.isEmpty()) {
            return Optional.empty();
        }
        commands.setMaintenance(state, false);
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
                commands.recall(state, sid);
                // An abort keeps the position, but may have suppressed the request.
                if (commands.isStored(state)) {
                    reunitedAt.put(sid, state.position());
                }
                return true;
            }
        }
        return false;
    }
}
