package org.quorate.client.replicated;

import org.quorate.base.RingId;

/**
 * What a member's node says of quorum.
 *
 * @param ring the ring it speaks of
 */
record Standing(RingId ring, boolean isQuorate) {
    static final Standing UNKNOWN = new Standing(RingId.NONE, false);
}
