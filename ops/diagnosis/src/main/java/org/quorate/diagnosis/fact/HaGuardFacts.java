package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;
import org.quorate.ha.status.LeaseObstacle;

/**
 * What the LRM of a node has last reported about its guard.
 *
 * @param leased whether a lease protects the node's services. A node without services needs none.
 * @param obstacle why the node does not use a lease, such as {@code mixed}, or {@code none}; a later release may use further words
 * @param canRunServices whether the node has a watchdog, or can have a lease without one
 * @param detached whether the manager has exited and has left its services to the guard
 * @param unreachable the members whose guards do not answer this one
 * @param frozenOnSharedStorage for each service with {@code on-isolation freeze} that uses shared storage, that storage
 */
public record HaGuardFacts(
        boolean leased,
        String obstacle,
        boolean canRunServices,
        boolean virtualMachine,
        boolean fenceDevice,
        boolean detached,
        List<String> unreachable,
        Map<String, String> frozenOnSharedStorage) {

    /** Returns whether nothing keeps the node from using a lease. */
    public boolean mayLease() {
        return obstacle.equals(LeaseObstacle.NONE.word());
    }
}
