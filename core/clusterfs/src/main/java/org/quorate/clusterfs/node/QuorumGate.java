package org.quorate.clusterfs.node;

import java.util.ArrayDeque;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;

/**
 * Merges the events of the tree's group with the quorum verdicts. They come on separate connections, so either may overtake the other. The
 * gate holds back what the group delivers in a ring until the verdict for that ring is known, and judges it by that verdict.
 *
 * <p>The engine sends a ring's verdict before it delivers a message in that ring. So no more waits here than arrives while the verdict is
 * under way.
 */
final class QuorumGate {
    /** A process that is this many rings behind takes the oldest for not quorate. */
    private static final int MOST_VERDICTS = 64;

    record Verdict(RingId ring, boolean quorate, VoteRule rule) {}

    private final NavigableMap<Long, Verdict> verdicts = new TreeMap<>(Long::compareUnsigned);
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Runnable onVerdict;
    private Verdict latest = new Verdict(RingId.NONE, false, VoteRule.ANY);

    /** The ring in which the group's events happen; null until the group has named it. */
    private @Nullable RingId ring;

    /** @param onVerdict called when the verdict for the group's ring is known or has changed, before the events that waited for it */
    QuorumGate(Runnable onVerdict) {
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

    /** The group's following events happen in another ring. */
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

    /** The connection to the group has ended, and its events count no more. */
    void groupLost() {
        waiting.clear();
        ring = null;
    }

    /** The connection to the engine has ended. The next engine may number its rings from the beginning. */
    void engineLost() {
        verdicts.clear();
        latest = new Verdict(RingId.NONE, false, latest.rule());
    }

    /** An engine without a quorum provider gives one verdict, for no ring, and is always quorate. */
    private boolean hasNoProvider() {
        return latest.quorate() && latest.ring().equals(RingId.NONE);
    }

    /** A ring that changes again before its votes are counted gets no verdict. That shows when a later ring has one. */
    private boolean isOpen() {
        return ring == null
                || hasNoProvider()
                || Long.compareUnsigned(latest.ring().seq(), ring.seq()) >= 0;
    }

    /** Returns the verdict for the group's present events. It is not quorate if quorum has been lost since. */
    Verdict current() {
        if (hasNoProvider()) {
            return latest;
        }
        Verdict verdict = ring == null ? null : verdicts.get(ring.seq());
        return verdict != null && verdict.ring().equals(ring) && latest.quorate()
                ? verdict
                : new Verdict(RingId.NONE, false, latest.rule());
    }
}
