package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;

import java.util.TreeMap;
import org.quorate.totem.wire.MembJoin;

/**
 * Backs off from merges that fail because two nodes cannot reach each other, although other nodes reach both (spec 20
 * §4.11). After several consecutive failures, the nodes that receive packets from the excluded node ignore it for a
 * while ("hold it off"), longer each time, so that the ring keeps working. A node that received nothing from it, or
 * that evicted it itself, holds off nobody: once a packet gets through, that node starts a gather, and its joins make
 * all members admit the excluded node.
 */
final class MergeBackoff {
    /**
     * The number of consecutive failures before a node is held off. A single failure can also result from a restart or
     * from a ring that changes twice.
     */
    private static final int TOLERATED = 2;

    /**
     * The length of the first hold-off, in consensus timeouts. A failed attempt takes one to three of them, and its two
     * sides do not finish at the same time.
     */
    private static final int FIRST_HOLD = 3;

    private static final int MOST_DOUBLINGS = 3;
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * The time after the end of a hold-off at which a node that has not tried again is forgotten. It was probably down,
     * so it starts afresh.
     */
    private static final long FORGOTTEN_NANOS = 60_000 * NANOS_PER_MS;

    private final RingState ring;
    private final RingTimers timers;
    private final TotemLog log;

    // These sets cover the current gather: the nodes that this node heard from, the nodes that it evicted for lack of
    // an answer, and the nodes that evicted it first.
    private final NodeSet heard = new NodeSet();
    private final NodeSet givenUp = new NodeSet();
    private final NodeSet accusers = new NodeSet();
    private boolean isOtherPairSeen;
    private long gatherBeganNanos;

    private final TreeMap<Integer, ExcludedNode> outsiders = new TreeMap<>();

    /** A node that has failed to join the ring. */
    private static final class ExcludedNode {
        int failures;
        long holdNanos;
        long untilNanos;

        /**
         * Whether this node is one of the two that cannot reach each other. It is then excluded itself, and answers the
         * nodes that gather with it.
         */
        boolean isPairMine;

        /** Whether the outsider keeps trying to merge with this node while it is held off, as corosync does. */
        boolean isLooking;
    }

    MergeBackoff(RingState ring, RingTimers timers, TotemLog log) {
        this.ring = ring;
        this.timers = timers;
        this.log = log;
    }

    // -------------------------------------------------------------- reception

    /** Records a merge detect or other traffic from a node in another ring, and returns whether to ignore it. */
    boolean holdsOff(int nodeId) {
        noteHeard(nodeId);
        return isHeld(nodeId);
    }

    /** Records a join and returns whether to ignore it. */
    boolean holdsOff(MembJoin join) {
        noteHeard(join.systemFrom);
        for (int id : join.failedList) {
            isOtherPairSeen |= !join.isLeave() && id != ring.self && id != join.systemFrom && heard.contains(id);
        }
        ExcludedNode excludedNode = outsiders.get(join.systemFrom);
        if (excludedNode == null || !isHeld(join.systemFrom)) {
            return false;
        }
        boolean isMeant = NodeIds.contains(join.procList, ring.self);
        if (isMeant && excludedNode.untilNanos - timers.nowNanos() > excludedNode.holdNanos * 3 / 4) {
            excludedNode.isLooking = true;
        }
        return !(isMeant && excludedNode.isPairMine);
    }

    private void noteHeard(int nodeId) {
        if (ring.state != TotemState.OPERATIONAL) {
            heard.add(nodeId);
        }
    }

    /** Returns whether the node is held off. It is not if a node that is not held off has named it in a join. */
    private boolean isHeld(int nodeId) {
        ExcludedNode excludedNode = outsiders.isEmpty() ? null : outsiders.get(nodeId);
        return excludedNode != null && timers.nowNanos() < excludedNode.untilNanos && !ring.proc.contains(nodeId);
    }

    /**
     * Returns whether to suppress merge detects. A node that is held off would answer them, and its ring would gather
     * in vain.
     */
    boolean isQuiet() {
        for (ExcludedNode excludedNode : outsiders.values()) {
            if (excludedNode.isLooking && timers.nowNanos() < excludedNode.untilNanos) {
                return true;
            }
        }
        return false;
    }

    // ------------------------------------------------------------------ gather

    /** Resets the observations when an operational ring starts a gather. */
    void beginGather() {
        heard.clear();
        givenUp.clear();
        accusers.clear();
        isOtherPairSeen = false;
        gatherBeganNanos = timers.nowNanos();
    }

    /** Returns the time since the gather began, in ms. */
    long gatherMillis() {
        return (timers.nowNanos() - gatherBeganNanos) / NANOS_PER_MS;
    }

    /** Records that this node's consensus timeout expired without the other node's agreement. */
    void onEvicted(int nodeId) {
        givenUp.add(nodeId);
    }

    /** Records that a node that this node had not evicted has listed this node as failed. */
    void onAccusedBy(int nodeId) {
        accusers.add(nodeId);
    }

    /**
     * Evaluates the gather just before a ring is installed. At this point {@code proc} still holds all nodes that were
     * seen, and {@code members} those of the previous ring.
     */
    void beforeInstall() {
        outsiders.values().removeIf(excludedNode -> timers.nowNanos() - excludedNode.untilNanos > FORGOTTEN_NANOS);
        NodeSet silent = new NodeSet();
        NodeSet outside = new NodeSet();
        for (int id : ring.proc.toArray()) {
            if (!ring.newMembers.contains(id) && !ring.leavers.contains(id)) {
                (heard.contains(id) ? outside : silent).add(id);
            }
        }
        // A crashed member is silent too, but no node names it after the first ring without it.
        int[] strangers = silent.minus(ring.members);
        // An unreachable node costs a consensus timeout. A gather that ends sooner failed for another, short-lived
        // reason.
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
            logUnreachablePair(strangers, outside);
        }
    }

    /**
     * Counts a failure and returns whether the node has failed too often. A node that this node did not hear from is
     * counted only for the log.
     */
    private boolean count(int id, boolean isHeldOff, boolean isPairMine) {
        if (outsiders.size() >= MembJoin.MAX_PROCESSORS && !outsiders.containsKey(id)) {
            return false;
        }
        ExcludedNode excludedNode = outsiders.computeIfAbsent(id, ignored -> new ExcludedNode());
        excludedNode.failures++;
        excludedNode.isPairMine = isPairMine;
        int doublings = Math.min(excludedNode.failures - TOLERATED, MOST_DOUBLINGS);
        excludedNode.holdNanos = isHeldOff && doublings >= 0
                ? (FIRST_HOLD * NANOS_PER_MS * ring.parameters.get(CONSENSUS_MS)) << doublings
                : 0;
        excludedNode.untilNanos = timers.nowNanos() + excludedNode.holdNanos;
        return doublings >= 0;
    }

    private void logUnreachablePair(int[] strangers, NodeSet outside) {
        String pair;
        if (strangers.length > 0) {
            pair = "This node and node " + NodeIds.join(strangers, " ")
                    + " cannot reach each other, although other nodes reach both";
        } else if (ring.newMembers.size() == 2) {
            int other = ring.newMembers.get(ring.newMembers.get(0) == ring.self ? 1 : 0);
            pair = "Node " + Integer.toUnsignedString(other) + " and node " + NodeIds.join(outside.toArray(), " ")
                    + " cannot reach each other, although this node reaches both";
        } else {
            pair = "Node " + NodeIds.join(outside.toArray(), " ")
                    + " and a member of this ring (named in their logs) cannot reach each other, although this node"
                    + " reaches both";
        }
        log.warning("%s. Check the network between the two: they cannot join the same ring until it is fixed.", pair);
    }
}
