package org.quorate.client.replicated;

import org.quorate.client.FencingToken;

/**
 * Says which of two states is the newer one, and whether they are the same.
 *
 * @param version of the last operation
 * @param digest of all operations: members that were parted in the middle of a ring may have applied different last ones, and so many of them
 */
record StateId(FencingToken version, long digest) implements Comparable<StateId> {
    static final StateId FIRST = new StateId(FencingToken.NONE, 0);

    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    /** The id after something that all members do alike. */
    StateId after(FencingToken next, long what) {
        long mixed = (digest ^ what) * FACTOR;
        return new StateId(next, mixed ^ (mixed >>> 32));
    }

    /** Of states with the same version none is better, and all members have to take the same. */
    @Override
    public int compareTo(StateId other) {
        int versions = version.compareTo(other.version);
        return versions != 0 ? versions : Long.compare(digest, other.digest);
    }
}
