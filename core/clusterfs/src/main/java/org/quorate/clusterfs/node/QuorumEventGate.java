package org.quorate.clusterfs.node;

import java.util.ArrayDeque;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;

/**
 * Merges the events of the DCDB group with the quorum verdicts. They arrive on separate connections, so either may
 * overtake the other. The gate holds back what the group delivers in a ring until the verdict for that ring is known,
 * and then applies that verdict to it. Otherwise a node that has just been cut off would judge the changes of its ring of one
 * by the verdict of the old ring, and acknowledge writes that the majority never sees.
 *
 * <p>corosync sends a ring's verdict before it delivers a message in that ring. The queue therefore holds only what
 * arrives while the verdict is in transit.
 */
final class QuorumEventGate {
    /**
     * The number of verdicts kept. A process that falls this many rings behind treats the oldest ring as not quorate.
     */
    private static final int MOST_VERDICTS = 64;

    record Verdict(RingId ring, boolean quorate, WriteQuorumRule rule) {}

    private final NavigableMap<Long, Verdict> verdicts = new TreeMap<>(Long::compareUnsigned);
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Runnable onVerdict;
    private Verdict latest = new Verdict(RingId.NONE, false, WriteQuorumRule.ANY);

    /** The ring in which the group's events happen; null until the group has reported it. */
    private @Nullable RingId ring;

    /**
     * Creates a gate.
     *
     * @param onVerdict called when the verdict for the group's ring is known or has changed, before the events that
     *     waited for it
     */
    QuorumEventGate(Runnable onVerdict) {
        this.onVerdict = onVerdict;
    }

    /** Handles an event of the group, now or when the verdict for its ring is known. */
    void event(Runnable event) {
        if (isOpen() && waiting.isEmpty()) {
            event.run();
        } else {
            waiting.add(event);
        }
    }

    /** Records that the group's subsequent events happen in another ring. */
    void ringChanged(RingId next) {
        event(() -> {
            ring = next;
            verdicts.headMap(next.seq()).clear();
            if (isOpen()) {
                onVerdict.run();
            }
        });
    }

    void verdict(Verdict verdict) {
        latest = verdict;
        verdicts.put(verdict.ring().seq(), verdict);
        if (verdicts.size() > MOST_VERDICTS) {
            verdicts.pollFirstEntry();
        }
        if (isOpen()) {
            onVerdict.run();
        }
        while (isOpen() && !waiting.isEmpty()) {
            waiting.remove().run();
        }
    }

    /** Discards the queued events, because the connection to the group has ended. */
    void groupLost() {
        waiting.clear();
        ring = null;
    }

    /**
     * Discards the verdicts, because the connection to corosync has ended. After a restart it may number its rings from
     * the beginning.
     */
    void engineLost() {
        verdicts.clear();
        latest = new Verdict(RingId.NONE, false, latest.rule());
    }

    /**
     * Returns whether corosync runs without a quorum provider. It then gives a single verdict, for no ring, and is
     * always quorate.
     */
    private boolean hasNoProvider() {
        return latest.quorate() && latest.ring().equals(RingId.NONE);
    }

    /**
     * Returns whether events may pass. A ring that changes again before its votes are counted gets no verdict, which
     * becomes evident when a later ring has one.
     */
    private boolean isOpen() {
        return ring == null
                || hasNoProvider()
                || Long.compareUnsigned(latest.ring().seq(), ring.seq()) >= 0;
    }

    /** Returns the verdict for the group's current events. It is not quorate if quorum has been lost since. */
    Verdict current() {
        if (hasNoProvider()) {
            return latest;
        }
        Verdict verdict = ofRing();
        return verdict != null && latest.quorate() ? verdict : new Verdict(RingId.NONE, false, latest.rule());
    }

    /** Returns whether the ring of the group's current events has a verdict, and that verdict denies quorum. */
    boolean isRingWithoutQuorum() {
        Verdict verdict = ofRing();
        return verdict != null && !verdict.quorate();
    }

    /** Returns the nodes of the ring whose verdict denies quorum to the group's current events, if there is one. */
    Set<Integer> nodesOfRingWithoutQuorum() {
        if (isRingWithoutQuorum()) {
            return ruleOfRing().ring();
        }
        return latest.quorate() || latest.ring().equals(RingId.NONE)
                ? Set.of()
                : latest.rule().ring();
    }

    /** Returns the rule for the ring of the group's current events, even if quorum has been lost since. */
    WriteQuorumRule ruleOfRing() {
        return Objects.requireNonNullElse(ofRing(), latest).rule();
    }

    private @Nullable Verdict ofRing() {
        Verdict verdict = ring == null ? null : verdicts.get(ring.seq());
        return verdict != null && verdict.ring().equals(ring) ? verdict : null;
    }
}
