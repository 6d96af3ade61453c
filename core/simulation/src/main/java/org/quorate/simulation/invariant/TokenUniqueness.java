package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import org.quorate.base.RingId;
import org.quorate.totem.wire.OrfToken;

/**
 * Checks that each ring has only one token (Totem, section 4; spec 20 §5.1). Each token sequence number is sent by one
 * process, always with the same content, so at most one process can number messages at a time.
 */
final class TokenUniqueness extends Invariant implements Invariant.OfTokens {
    /**
     * How many tokens are remembered. A token is retransmitted only until its successor is seen, so only recent ones
     * can recur.
     */
    private static final int REMEMBERED = 1024;

    private record Sent(int tokenSeq, NodeIncarnation process, long fingerprint) {}

    /** The recent tokens of each ring, indexed by their sequence number modulo {@link #REMEMBERED}. */
    private final Map<RingId, Sent[]> rings = new HashMap<>();

    @Override
    public void onTokenSent(NodeIncarnation process, RingId ring, OrfToken token, long fingerprint, int length) {
        Sent[] tokens = rings.computeIfAbsent(ring, key -> new Sent[REMEMBERED]);
        int slot = Math.floorMod(token.tokenSeq, REMEMBERED);
        Sent other = tokens[slot];
        if (other == null || other.tokenSeq != token.tokenSeq) {
            tokens[slot] = new Sent(token.tokenSeq, process, fingerprint);
            return;
        }
        if (!other.process.equals(process)) {
            violated(process + " and " + other.process + " both send token " + Integer.toUnsignedString(token.tokenSeq)
                    + " of ring " + ring);
        } else if (other.fingerprint != fingerprint) {
            violated(process + " sends token " + Integer.toUnsignedString(token.tokenSeq) + " of ring " + ring
                    + " a second time with other content");
        }
    }
}
