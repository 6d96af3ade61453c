package org.quorate.agent.acts;

import java.util.Optional;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaUse;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.management.OperationException;

/** Decides from a node's facts which step of its maintenance HA allows. */
final class LocalHaState {
    private final NodeFacts facts;
    private final String name;

    LocalHaState(NodeFacts facts) {
        this.facts = facts;
        this.name = facts.host();
    }

    /** Refuses to go on if HA may be running here and its state is unknown, as it is on an overloaded machine. */
    void requireKnown() throws OperationException {
        boolean mayRun = facts.unknown().containsKey(NodeFacts.UNITS)
                || facts.haUnits().stream().anyMatch(SystemdUnitFacts::isActive)
                // A guard keeps the services of a manager that has exited.
                || facts.unit(SystemdUnitFacts.WATCHDOG_MUX)
                        .filter(SystemdUnitFacts::isActive)
                        .isPresent();
        // Without the state of the mount, services that could move would look like those of a node without quorum.
        boolean isUnknown = switch (HaUse.of(facts)) {
            case USED -> facts.tree() == null;
            case UNUSED -> false;
            case UNKNOWN -> mayRun || facts.unknown().containsKey(NodeFacts.HA_FILES);
        };
        if (isUnknown) {
            throw new OperationException("it is unknown whether HA services run on " + name
                    + ", because the HA files could not be read; try again, or see 'quorate doctor'");
        }
    }

    /**
     * Returns whether the services must move away first. They cannot without quorum, and while HA is disarmed.
     *
     * @throws OperationException if there is no master, or the services are still moving
     */
    boolean mustMoveAway() throws OperationException {
        HaClusterState state = commandable().orElse(null);
        if (state == null) {
            return false;
        }
        if (!isInMaintenance()) {
            requireMaster(state);
            return true;
        }
        if (activeServices() > 0) {
            throw new OperationException(
                    name + " is in maintenance, but still has " + TextFormatting.count(activeServices(), "HA service")
                            + "; wait until it has none, or ask 'quorate ha-manager explain' why one stays");
        }
        return false;
    }

    /** Requires that the node is in maintenance, and that a master can end it. */
    void requireCanMoveBack() throws OperationException {
        requireKnown();
        if (!isInMaintenance()) {
            throw new OperationException("corosync on " + name + " is already running"
                    + (facts.haState().isPresent() ? ", and the node is not in HA maintenance" : ""));
        }
        if (!facts.isTreeWritable()) {
            throw new OperationException(name + " has no quorum, so it cannot end its HA maintenance;"
                    + " try again when it has rejoined the cluster");
        }
        requireMaster(facts.haState().orElseThrow());
    }

    int activeServices() {
        return facts.haState()
                .flatMap(state -> state.node(name))
                .map(HaClusterState.Node::activeServices)
                .orElse(0);
    }

    boolean isInMaintenance() {
        return facts.haState()
                .flatMap(state -> state.node(name))
                .filter(HaClusterState.Node::maintenance)
                .isPresent();
    }

    /** Returns why stopping corosync may reset this node, or an empty string if no watchdog depends on it. A lease does not. */
    String resetRisk() {
        return facts.haState()
                .filter(state -> state.mayResetWithoutQuorum(name))
                .map(
                        state -> (state.hasWatchdogAsMaster(name)
                                        ? "This node is the HA master"
                                        : "This node has armed its watchdog")
                                + ", so it may be reset about a minute after corosync has stopped. To avoid that, stop its HA daemons first.")
                .orElse("");
    }

    private Optional<HaClusterState> commandable() {
        return facts.haState()
                .filter(state -> state.serviceCount() > 0 && facts.isTreeWritable() && !state.isDisarmed());
    }

    private void requireMaster(HaClusterState state) throws OperationException {
        if (facts.undelayedMs() - state.masterMs() >= HaClusterState.ABANDONED_MS) {
            throw new OperationException(
                    "there is no HA master that could move the services; 'quorate doctor' shows why");
        }
    }
}
