package org.quorate.base;

/**
 * Supplies a node with random numbers. The daemon passes a cryptographic source and a simulation a seeded one.
 * Deterministic modules never create their own, so that a run can be reproduced from its seed.
 */
public interface RandomSource {
    /** Returns 64 uniformly random bits. */
    long nextLong();

    /** Fills {@code length} bytes from {@code offset} on. */
    void nextBytes(byte[] target, int offset, int length);

    /**
     * Returns a uniformly distributed number in {@code 0..bound-1}.
     *
     * @param bound 1 or more
     */
    default int nextInt(int bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("bound must be positive, was " + bound);
        }
        return (int) Long.remainderUnsigned(nextLong(), bound);
    }

    /**
     * Returns a reproducible source (SplitMix64, Steele et al., OOPSLA 2014): the same seed gives the same sequence. It
     * must not be used for keys.
     */
    static RandomSource seeded(long seed) {
        return new SplitMix64(seed);
    }
}
