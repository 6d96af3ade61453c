package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.simulation.PathFaults;
import org.quorate.simulation.SimulatedCluster;

/**
 * The machines that are able to run services, judged only by the faults that the model has applied.
 *
 * <p>All their processes work and they reach each other. They have a majority of the configured votes, or else all
 * other machines are known to be off. Every other machine is gone: it is off, cut off, or has no cluster daemon or file
 * system. A machine that is neither, such as a member with a hanging file system, is a fault that still lasts. Under leases,
 * a member whose managers or mount have failed counts as gone, because the others must not wait for it.
 *
 * @param members empty if there is no such group
 */
record WorkingGroup(List<HaMachine> members) {
    static final WorkingGroup NONE = new WorkingGroup(List.of());

    private static final long MOST_DELAY_NANOS = 50_000_000;

    static WorkingGroup in(HaSimulation all) {
        List<HaMachine> machines = all.members();
        SimulatedCluster cluster = all.cluster();
        List<HaMachine> healthy = machines.stream().filter(HaMachine::isHealthy).toList();
        Set<List<HaMachine>> tried = new HashSet<>();
        for (HaMachine first : healthy) {
            List<HaMachine> members = new ArrayList<>();
            for (HaMachine other : healthy) {
                if (other == first || areLinked(cluster, first, other)) {
                    members.add(other);
                }
            }
            if (tried.add(members) && mayAct(members, all) && isClosed(members, all)) {
                return new WorkingGroup(members);
            }
        }
        return NONE;
    }

    boolean has(HaMachine machine) {
        return members.contains(machine);
    }

    static boolean mayAct(List<HaMachine> members, HaSimulation all) {
        List<HaMachine> machines = all.members();
        long deviceVotes = all.configurations().newest().roster().deviceVotes();
        long excess = 2L * votes(members)
                - votes(machines)
                + (deviceVotes > 0 && members.stream().allMatch(HaMachine::hasDeviceVote) ? deviceVotes : -deviceVotes);
        // A clean shutdown counts only for a group that has half of the votes.
        Predicate<HaMachine> isOff = excess == 0 ? HaMachine::isKnownToBeOff : HaMachine::isConfirmedOff;
        return excess > 0 || machines.stream().allMatch(each -> members.contains(each) || isOff.test(each));
    }

    static int votes(List<HaMachine> machines) {
        int votes = 0;
        for (HaMachine machine : machines) {
            votes += machine.votes();
        }
        return votes;
    }

    /** Returns whether the members reach each other well, and no machine outside holds them up. */
    private static boolean isClosed(List<HaMachine> members, HaSimulation all) {
        SimulatedCluster cluster = all.cluster();
        boolean hasLeases = !all.times().mayUseLocks();
        for (HaMachine other : all.members()) {
            boolean isMember = members.contains(other);
            for (HaMachine member : members) {
                boolean isWrong = isMember
                        ? other != member && !isSound(cluster, member, other)
                        : !other.isSilent()
                                && areLinked(cluster, member, other)
                                && !(hasLeases
                                        && (other.replicates()
                                                || all.contact(member).hasSteadyWriters())
                                        && isSound(cluster, member, other)
                                        && isSound(cluster, other, member));
                if (isWrong) {
                    return false;
                }
            }
        }
        return true;
    }

    static boolean areLinked(SimulatedCluster cluster, HaMachine one, HaMachine other) {
        for (int link = 0; link < one.links(); link++) {
            if (!cluster.path(one.nodeId(), other.nodeId(), link).cut()
                    && !cluster.path(other.nodeId(), one.nodeId(), link).cut()) {
                return true;
            }
        }
        return false;
    }

    /** A ring on a lossy or very slow network may break again and again, so no time can be promised there. */
    static boolean isSound(SimulatedCluster cluster, HaMachine from, HaMachine to) {
        for (int link = 0; link < from.links(); link++) {
            PathFaults path = cluster.path(from.nodeId(), to.nodeId(), link);
            long delay = path.delayNanos() + path.jitterNanos() + (path.reordering() > 0 ? path.reorderNanos() : 0);
            if (path.loss() + path.bursts() + path.corruption() > 0 || delay > MOST_DELAY_NANOS) {
                return false;
            }
        }
        return areLinked(cluster, from, to);
    }
}
