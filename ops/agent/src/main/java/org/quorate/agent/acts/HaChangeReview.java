package org.quorate.agent.acts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.ha.plan.Forecast;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceState;
import org.quorate.management.OperationException;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.ha.HaSnapshot;

/**
 * Judges the forecast of a change that its dry run has accepted.
 *
 * @param hasQueuedCommands whether earlier commands wait for the master. Neither the status nor the forecast shows
 *     their effects.
 */
record HaChangeReview(HaChange change, HaSnapshot now, List<Forecast.Change> forecast, boolean hasQueuedCommands) {
    private static final String QUEUED =
            "an earlier request still waits for the HA master; try again after its next round, usually within 10 s";

    /** Refuses a command that the master would drop or undo. Only its log would say so, after the page said "Done". */
    void requireEffective() throws OperationException {
        ManagerStatus status = now.status();
        String node = change.node();
        switch (change.request()) {
            case MIGRATE, RELOCATE -> {
                requireArmedAndOnline();
                require(!status.servicesOn(node).containsKey(change.sid()), change.sid() + " is already on " + node);
                require(
                        forecast.stream()
                                .anyMatch(each -> each.sid().equals(change.sid())
                                        && each.toNode().equals(node)),
                        "the master would not move " + change.sid() + " to " + node + ", or would move it back at once;"
                                + " see the rules, and 'quorate ha-manager explain " + change.sid() + "'");
            }
            case ENABLE_MAINTENANCE -> {
                requireArmedAndOnline();
                require(!hasQueuedCommands || staying().isEmpty(), QUEUED);
            }
            // These may undo a queued command, which must also be possible while there is no master.
            case DISABLE_MAINTENANCE ->
                require(hasQueuedCommands || status.isMaintenanceRequested(node), node + " is not in maintenance");
            case ARM -> require(hasQueuedCommands || status.disarm != null, "HA is already armed");
            case DISARM -> require(hasQueuedCommands || status.disarm == null, "HA is already disarmed");
            default -> {}
        }
    }

    private void requireArmedAndOnline() throws OperationException {
        String node = change.node();
        require(now.status().disarm == null, "HA is disarmed, so no service can move; arm it first");
        require(!now.status().isMaintenanceRequested(node), node + " is in maintenance");
        require(
                now.status().isOnline(node) && now.members().presence().getOrDefault(node, false),
                node + " is not an online node of this cluster");
    }

    private void require(boolean condition, String refusal) throws OperationException {
        if (!condition) {
            throw new OperationException(hasQueuedCommands ? QUEUED : refusal);
        }
    }

    /** Returns the question for a second confirmation, or an empty string if the change needs none. */
    String question(Optional<String> rolling) {
        List<String> risks = new ArrayList<>();
        rolling.ifPresent(text -> risks.add("This may interfere with 'quorate rolling': " + text + '.'));
        Long written = now.status().timestamp;
        if (written == null || 1000 * (now.now().toEpochSecond() - written) >= HaClusterState.ABANDONED_MS) {
            risks.add("No HA master is active, so the request waits, and takes effect whenever one starts.");
        }
        if (change.request() == HaRequest.DISARM) {
            risks.add("Until HA is armed again, NO service is recovered if it or its node fails.");
        }
        if (change.request() == HaRequest.SET_RESOURCE && now.status().disarm != null) {
            risks.add("HA is disarmed, so this takes effect only when it is armed again.");
        }
        if (change.request() == HaRequest.ENABLE_MAINTENANCE) {
            for (String sid : staying()) {
                risks.add("No other node can take " + sid + ", so it stays on " + change.node() + '.');
            }
        }
        moves().forEach(move -> {
            FailureReport failure = now.lrm(move.toNode()).failures().get(move.sid());
            if (failure != null) {
                risks.add(move.sid() + " may not start on " + move.toNode() + ": " + failure.reason() + '.');
            }
        });
        return risks.isEmpty() ? "" : String.join("\n", risks) + "\nContinue anyway?";
    }

    /** Returns the started services that the change does not move away from its node. */
    private List<String> staying() {
        return now.status().servicesOn(change.node()).entrySet().stream()
                .filter(each -> each.getValue().state == ServiceState.STARTED)
                .map(Map.Entry::getKey)
                .filter(sid -> moves().noneMatch(move -> move.sid().equals(sid)))
                .toList();
    }

    private Stream<Forecast.Change> moves() {
        return forecast.stream().filter(each -> !each.toNode().equals(each.fromNode()));
    }
}
