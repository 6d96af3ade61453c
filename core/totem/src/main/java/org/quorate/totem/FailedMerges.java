package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;

import java.util.TreeMap;
import org.quorate.totem.wire.MembJoin;

/**
 * Merges that fail because two nodes do not hear each other, though others hear both (spec 20 §4.11). After some in a row those who
 * hear a node that cannot come in hold it off for a while, longer each time, so that the ring goes on. Whoever did not hear it, or
 * gave it up itself, holds off nobody: if it hears it one day, it gathers, and its joins let the node in everywhere.
 */
final class FailedMerges {
    /** Failures in a row before a node is held off: a single one also comes of restarts and of rings that change twice. */
    private static final int TOLERATED = 2;

    /**
     * The first time, in consensus timeouts. An attempt in vain takes one to three, and the two sides of it do not end at once.
     */
    private static final int FIRST_HOLD = 3;

    private static final int MOST_DOUBLINGS = 3;
    private static final long NANOS_PER_MS = 1_000_000;

    /** A node that has not tried for so long after its time was not there, so it begins anew. */
    private static final long FORGOTTEN_NANOS = 60_000 * NANOS_PER_MS;

    private final RingState ring;
    private final RingTimers timers;
    private final TotemLog log;

    // since the ring began to gather: whom this node heard, gave up for want of an answer, and by whom it was given up
    // first
    private final NodeSet heard = new NodeSet();
    private final NodeSet givenUp = new NodeSet();
    private final NodeSet accusers = new NodeSet();
    private boolean isOtherPairSeen;
    private long gatherBeganNanos;

    private final TreeMap<Integer, Outsider> outsiders = new TreeMap<>();

    /** A node that failed to come into the ring. */
    private static final class Outsider {
        int failures;
        long holdNanos;
        long untilNanos;

        /** This node is one of the pair: it is outside itself, and answers those who gather with it. */
        boolean isPairMine;

        /** It looks for this node while it is held off, as a real corosync does. */
        boolean isLooking;
    }

    FailedMerges(RingState ring, RingTimers timers, TotemLog log) {
        this.ring = ring;
        this.timers = timers;
        this.log = log;
    }

    // -------------------------------------------------------------- reception

    /** Takes note of a node by a merge detect or traffic of another ring, and tells whether to ignore it. */
    boolean holdsOff(int nodeId) {
        noteHeard(nodeId);
        return isHeld(nodeId);
    }

    /** Takes note of a join and tells whether to ignore it. */
    boolean holdsOff(MembJoin join) {
        noteHeard(join.systemFrom);
        for (int id : join.failedList) {
            isOtherPairSeen |= !join.isLeave() && id != ring.self && id != join.systemFrom && heard.contains(id);
        }
        Outsider outsider = outsiders.get(join.systemFrom);
        if (outsider == null || !isHeld(join.systemFrom)) {
            return false;
        }
        boolean isMeant = NodeIds.contains(join.procList, ring.self);
        if (isMeant && outsider.untilNanos - timers.nowNanos() > outsider.holdNanos * 3 / 4) {
            outsider.isLooking = true;
        }
        return !(isMeant && outsider.isPairMine);
    }

    private void noteHeard(int nodeId) {
        if (ring.state != TotemState.OPERATIONAL) {
            heard.add(nodeId);
        }
    }

    /** Not if somebody who is not held off has named the node. */
    private boolean isHeld(int nodeId) {
        Outsider outsider = outsiders.isEmpty() ? null : outsiders.get(nodeId);
        return outsider != null && timers.nowNanos() < outsider.untilNanos && !ring.proc.contains(nodeId);
    }

    /** Whether not to look for other rings: a node that is held off would only answer, and its ring would gather in vain. */
    boolean isQuiet() {
        for (Outsider outsider : outsiders.values()) {
            if (outsider.isLooking && timers.nowNanos() < outsider.untilNanos) {
                return true;
            }
        }
        return false;
    }

    // ------------------------------------------------------------------ gather

    /** An operational ring begins to look for members. */
    void beginGather() {
        heard.clear();
        givenUp.clear();
        accusers.clear();
        isOtherPairSeen = false;
        gatherBeganNanos = timers.nowNanos();
    }

    /** How long ago that was, in ms. */
    long gatherMillis() {
        return (timers.nowNanos() - gatherBeganNanos) / NANOS_PER_MS;
    }

    /** The consensus timeout of this node was over without the other's agreement. */
    void onGivenUp(int nodeId) {
        givenUp.add(nodeId);
    }

    /** A node that this one had not given up has given up this one. */
    void onAccusedBy(int nodeId) {
        accusers.add(nodeId);
    }

    /** A ring is about to be installed: proc still has all nodes that were met, members those of the ring before. */
    void beforeInstall() {
        outsiders.values().removeIf(outsider -> timers.nowNanos() - outsider.untilNanos > FORGOTTEN_NANOS);
        NodeSet silent = new NodeSet();
        NodeSet outside = new NodeSet();
        for (int id : ring.proc.toArray()) {
            if (!ring.newMembers.contains(id) && !ring.leavers.contains(id)) {
                (heard.contains(id) ? outside : silent).add(id);
            }
        }
        // a member that died is silent, too, but after the first ring without it nobody names it any more
        int[] strangers = silent.minus(ring.members);
        // who is not heard costs a consensus timeout; what ends sooner has other causes, and is soon over
        boolean isTimeout =
                timers.nowNanos() - gatherBeganNanos >= ring.parameters.get(CONSENSUS_MS) * NANOS_PER_MS / 2;
        boolean isTold = false;
        boolean isPairMine = strangers.length > 0;
        for (int id : ring.proc.toArray()) {
            boolean isFirstWithout = !silent.isEmpty() && !outsiders.containsKey(id);
            boolean isHeldOff = outside.contains(id)
                    && !givenUp.contains(id)
                    && (isPairMine || isFirstWithout || (isOtherPairSeen && !accusers.contains(id)));
            if (isTimeout && (isHeldOff || (outside.isEmpty() && NodeIds.contains(strangers, id)))) {
                isTold |= count(id, isHeldOff, isPairMine);
            } else if (isTimeout || ring.newMembers.contains(id)) {
                outsiders.remove(id);
            }
        }
        if (isTold) {
            tell(strangers, outside);
        }
    }

    /** Returns whether the node has failed too often. One that was not heard here is counted for the log only. */
    private boolean count(int id, boolean isHeldOff, boolean isPairMine) {
        if (outsiders.size() >= MembJoin.MAX_PROCESSORS && !outsiders.containsKey(id)) {
            return false;
        }
        Outsider outsider = outsiders.computeIfAbsent(id, ignored -> new Outsider());
        outsider.failures++;
        outsider.isPairMine = isPairMine;
        int doublings = Math.min(outsider.failures - TOLERATED, MOST_DOUBLINGS);
        outsider.holdNanos = isHeldOff && doublings >= 0
                ? (FIRST_HOLD * NANOS_PER_MS * ring.parameters.get(CONSENSUS_MS)) << doublings
                : 0;
        outsider.untilNanos = timers.nowNanos() + outsider.holdNanos;
        return doublings >= 0;
    }

    private void tell(int[] strangers, NodeSet outside) {
        String pair;
        if (strangers.length > 0) {
            pair = "This node and node " + NodeIds.join(strangers, " ")
                    + " do not hear each other, though others hear both";
        } else if (ring.newMembers.size() == 2) {
            int other = ring.newMembers.get(ring.newMembers.get(0) == ring.self ? 1 : 0);
            pair = "Node " + Integer.toUnsignedString(other) + " and node " + NodeIds.join(outside.toArray(), " ")
                    + " do not hear each other, though this node hears both";
        } else {
            pair = "Node " + NodeIds.join(outside.toArray(), " ")
                    + " and a member of this ring, which their logs name, do not hear each other, though this node"
                    + " hears both";
        }
        log.warning("%s. Check the network between the two: they cannot be in one ring before it works.", pair);
    }
}
