package org.quorate.management.linux;

import java.security.SecureRandom;
import org.quorate.base.RandomSource;

/** Provides random numbers from the kernel. */
final class LinuxRandom implements RandomSource {
    /** This class defers the seeding, which most commands do not need. */
    private static final class Seeded {
        static final SecureRandom RANDOM = new SecureRandom();
    }

    @Override
    public long nextLong() {
        return Seeded.RANDOM.nextLong();
    }

    @Override
    public void nextBytes(byte[] target, int offset, int length) {
        byte[] bytes = new byte[length];
        Seeded.RANDOM.nextBytes(bytes);
        System.arraycopy(bytes, 0, target, offset, length);
    }
}
