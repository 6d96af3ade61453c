package org.quorate.agent.acts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.management.OperationException;

/** Plans the part of a node's maintenance that concerns its HA services. */
final class HaMaintenancePlans {
    static final String ENABLE = "quorate ha-manager crm-command node-maintenance enable ";
    static final String DISABLE = "quorate ha-manager crm-command node-maintenance disable ";

    private final NodeFacts facts;
    private final String name;

    HaMaintenancePlans(NodeFacts facts) {
        this.facts = facts;
        this.name = facts.host();
    }

    /**
     * Returns the plan that moves the services away. It is empty if they are gone, and if the master cannot be asked: without HA
     * services, without quorum, and while HA is disarmed.
     *
     * @throws OperationException if the services cannot move, or are still moving
     */
    Optional<ActionPlan> moveAway() throws OperationException {
        HaClusterState state = commandable().orElse(null);
        if (state == null) {
            return Optional.empty();
        }
        int active = state.node(name).map(HaClusterState.Node::activeServices).orElse(0);
        if (isInMaintenance()) {
            if (active > 0) {
                throw new OperationException(
                        name + " is in maintenance, but still has " + TextFormatting.count(active, "HA service")
                                + "; wait until it has none, or ask 'quorate ha-manager explain' why one stays");
            }
            return Optional.empty();
        }
        requireMaster(state);
        List<String> effects = new ArrayList<>(List.of(
                "The HA master moves the running HA services away from " + name + ", and places no others there."));
        effects.add("A virtual machine migrates live. Any other service is stopped, and is started on its new node.");
        effects.add(
                "corosync keeps running. To stop it too, begin the maintenance again when the services have moved.");
        boolean hasTarget = state.nodes().stream()
                .anyMatch(node -> !node.name().equals(name) && node.state().equals("online") && !node.maintenance());
        return Optional.of(
                new ActionPlan(
                        ENABLE + TextFormatting.quoted(name),
                        effects,
                        "End the maintenance on this page, or run: " + DISABLE + TextFormatting.quoted(name),
                        hasTarget
                                ? ""
                                : "No other node is online for HA, so the services cannot move. Begin the maintenance anyway?"));
    }

    /**
     * Returns the plan that lets the services come back, or nothing if the node is not in maintenance.
     *
     * @throws OperationException if no master would carry it out
     */
    Optional<ActionPlan> moveBack() throws OperationException {
        if (!isInMaintenance()) {
            return Optional.empty();
        }
        if (!facts.isTreeWritable()) {
            throw new OperationException(
                    name
                            + " has no quorum, so it cannot end its HA maintenance; try again when it has rejoined the cluster");
        }
        requireMaster(facts.haState().orElseThrow());
        return Optional.of(new ActionPlan(
                DISABLE + TextFormatting.quoted(name),
                List.of(name + " takes HA services again, and those that the maintenance has moved away move back."),
                "Begin the maintenance on this page, or run: " + ENABLE + TextFormatting.quoted(name),
                ""));
    }

    boolean isInMaintenance() {
        return facts.haState()
                .flatMap(state -> state.node(name))
                .filter(HaClusterState.Node::maintenance)
                .isPresent();
    }

    /** Returns why stopping corosync may reset this node, or an empty string if no watchdog depends on it. A lease does not. */
    String resetRisk() {
        HaClusterState state = facts.haState().orElse(null);
        if (state == null) {
            boolean isUnknown = !facts.isTreeWritable() || facts.unknown().containsKey(NodeFacts.HA_FILES);
            return isUnknown && facts.haUnits().stream().anyMatch(SystemdUnitFacts::isActive)
                    ? "The HA state is unknown. If the watchdog is armed, it resets this node about a minute after corosync has stopped."
                    : "";
        }
        boolean isMaster =
                state.master().equals(name) && !state.disarm().equals("disarmed") && !state.masterNeedsNoWatchdog();
        return isMaster
                        || state.node(name)
                                .filter(node -> node.armed() && !node.hasGuard(HaGuardFacts::leased))
                                .isPresent()
                ? (isMaster ? "This node is the HA master" : "This node has armed its watchdog")
                        + ", so it may be reset about a minute after corosync has stopped. To avoid that, stop its HA daemons first."
                : "";
    }

    private Optional<HaClusterState> commandable() {
        return facts.haState()
                .filter(state -> state.serviceCount() > 0 && facts.isTreeWritable() && !state.isDisarmed());
    }

    private void requireMaster(HaClusterState state) throws OperationException {
        if (facts.takenMs() - state.masterMs() >= HaClusterState.ABANDONED_MS) {
            throw new OperationException(
                    "there is no HA master that could move the services; 'quorate doctor' shows why");
        }
    }
}
