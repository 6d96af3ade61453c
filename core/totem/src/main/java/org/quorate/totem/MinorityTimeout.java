package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;

import java.util.Arrays;
import java.util.function.Consumer;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;

/**
 * Ends the ring of a minority that the other nodes hardly hear (docs/operating/failures.md#links).
 *
 * <p>Repeated pings keep the links to these deaf nodes up, so the minority receives their joins and waits for a commit token. They evict it after
 * one consensus timeout, but it would report its old quorum for a token timeout longer. This timeout is as long as theirs, and nothing restarts it.
 *
 * <p>Only a side without a majority of the votes acts on it. A majority that evicted sooner could overtake the other side.
 */
final class MinorityTimeout {
    private static final long NANOS_PER_MS = 1_000_000;

    private final RingState ring;
    private final Timers timers;
    private final TotemTransport below;
    private final TotemListener above;
    private final Consumer<int[]> evict;
    private final Timer timer;

    /** The nodes that have taken part in forming the next ring while they missed pings. One that agrees and then stalls is not among them. */
    private final NodeSet heardWhileDeaf = new NodeSet();

    private long startedNanos;

    /** @param evict gets the nodes that the next ring is to be formed without */
    MinorityTimeout(RingState ring, Timers timers, TotemTransport below, TotemListener above, Consumer<int[]> evict) {
        this.ring = ring;
        this.timers = timers;
        this.below = below;
        this.above = above;
        this.evict = evict;
        this.timer = timers.create("minority", this::onExpiry);
    }

    /** Takes note of the start of the consensus timeout. */
    void startIfIdle() {
        if (!timer.isArmed() && below.tellsDeafness()) {
            startedNanos = timers.nowNanos();
            timer.start(ring.parameters.get(CONSENSUS_MS) * NANOS_PER_MS);
        }
    }

    /** Takes note of a node's join, or of a commit token that names it. */
    void onHeard(int nodeId) {
        if (nodeId != ring.self && ring.proc.contains(nodeId) && below.isDeafSince(nodeId, timers.nowNanos())) {
            heardWhileDeaf.add(nodeId);
        }
    }

    /** Takes note that a ring has been installed, or that this node has left. */
    void stop() {
        timer.cancel();
        heardWhileDeaf.clear();
    }

    private void onExpiry() {
        // Otherwise the gather is the same as with corosync, and is left to its timeouts.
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
