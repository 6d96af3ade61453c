package org.quorate.simulation.invariant;

import java.util.SortedMap;
import java.util.SortedSet;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.OrderHistory;
import org.quorate.simulation.OrderHistory.MemberId;
import org.quorate.simulation.SimulatedCluster;

/**
 * Checks the closed process groups of an idle cluster (spec 30 §3.4). When all nodes are in one ring and nothing
 * happens any more, every client sees exactly the live clients: none that died with its node remains, and no live one
 * is missing.
 */
public final class CpgMembership {
    private CpgMembership() {}

    /**
     * Checks the view of every live client.
     *
     * @throws InvariantViolation naming a client and what is wrong with its view
     */
    public static void check(SimulatedCluster cluster, OrderHistory history) {
        SortedMap<MemberId, SortedSet<MemberId>> views = history.viewsOfLiveClients(cluster);
        views.forEach((client, view) -> {
            if (!view.equals(views.keySet())) {
                throw new InvariantViolation(
                        "CpgMembership",
                        client + " sees the group " + view + ", but the live clients are " + views.keySet());
            }
        });
    }
}
