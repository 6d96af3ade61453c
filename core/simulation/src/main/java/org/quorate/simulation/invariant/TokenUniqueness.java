package org.quorate.simulation.invariant;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.base.RingId;
import org.quorate.totem.wire.OrfToken;

/**
 * Checks that each ring has only one token (Totem, section 4; spec 20 §5.1). Each token sequence number is sent by one
 * process, always with the same content, so at most one process can number messages at a time.
 */
final class TokenUniqueness extends Invariant {
    /**
     * How many tokens are remembered. A token is retransmitted only until its successor is seen, so only recent ones
     * can recur.
     */
    private static final int REMEMBERED = 1024;

    private record Sent(NodeIncarnation process, long fingerprint) {}

    private final Map<RingId, Map<Integer, Sent>> rings = new HashMap<>();

    @Override
    void onTokenSent(NodeIncarnation process, RingId ring, OrfToken token, long fingerprint, int length) {
        Map<Integer, Sent> tokens = rings.computeIfAbsent(ring, key -> new RecentTokens());
        Sent other = tokens.putIfAbsent(token.tokenSeq, new Sent(process, fingerprint));
        if (other == null) {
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

    private static final class RecentTokens extends LinkedHashMap<Integer, Sent> {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, Sent> eldest) {
            return size() > REMEMBERED;
        }
    }
}
