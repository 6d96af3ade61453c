package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;

import java.util.Arrays;
import java.util.function.Consumer;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Ends the ring of a minority whose packets hardly reach the other nodes (docs/internals/failure-detection.md#links). From the
 * minority's point of view, those nodes are "deaf".
 *
 * <p>Repeated pings keep the links to the deaf nodes up, so the minority receives their joins and waits for a commit
 * token. They evict it after one consensus timeout, but it would report its old quorum for one more token timeout. This
 * timeout is as long as theirs, and nothing restarts it.
 *
 * <p>Only a side without a majority of the votes acts on it. A majority that evicted sooner could get ahead of the
 * other side.
 */
final class MinorityTimeout {
    private static final long NANOS_PER_MS = 1_000_000;

    private final RingState ring;
    private final Timers timers;
    private final TotemTransport below;
    private final TotemListener above;
    private final Consumer<int[]> evict;
    private final Timer timer;

    /**
     * The nodes that have taken part in forming the next ring while they missed pings. A node that agrees and then
     * stalls is not included.
     */
    private final NodeSet heardWhileDeaf = new NodeSet();

    private long startedNanos;

    /**
     * Creates the timeout.
     *
     * @param evict receives the nodes to exclude from the next ring
     */
    MinorityTimeout(RingState ring, Timers timers, TotemTransport below, TotemListener above, Consumer<int[]> evict) {
        this.ring = ring;
        this.timers = timers;
        this.below = below;
        this.above = above;
        this.evict = evict;
        this.timer = timers.create("minority", this::onExpiry);
    }

    /** Starts this timeout together with the consensus timeout, unless it is already running. */
    void startIfIdle() {
        if (!timer.isArmed() && below.detectsDeafness()) {
            startedNanos = timers.nowNanos();
            timer.start(ring.parameters.get(CONSENSUS_MS) * NANOS_PER_MS);
        }
    }

    /** Records a node's join, or a commit token that names the node. */
    void onHeard(int nodeId) {
        if (nodeId != ring.self && ring.proc.contains(nodeId) && below.isDeafSince(nodeId, timers.nowNanos())) {
            heardWhileDeaf.add(nodeId);
        }
    }

    /** Cancels the timeout, because a ring has been installed or this node has left. */
    void stop() {
        timer.cancel();
        heardWhileDeaf.clear();
    }

    private void onExpiry() {
        // Unless a deaf node took part, the gather is the same as in corosync, and is left to its usual timeouts.
        boolean hasMetDeafNode = Arrays.stream(heardWhileDeaf.toArray()).anyMatch(this::isDeaf);
        int[] candidates = ring.proc.minus(ring.failed);
        int[] deaf = Arrays.stream(candidates).filter(this::isDeaf).toArray();
        int[] rest = Arrays.stream(candidates).filter(id -> !isDeaf(id)).toArray();
        startIfIdle();
        if (hasMetDeafNode && deaf.length > 0 && above.wouldLoseMajority(rest)) {
            evict.accept(deaf);
        }
    }

    private boolean isDeaf(int nodeId) {
        return nodeId != ring.self && below.isDeafSince(nodeId, startedNanos);
    }
}
