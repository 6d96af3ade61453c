package org.quorate.knet.crypto;

import org.quorate.base.RandomSource;
import org.quorate.config.CryptoParameters;

/**
 * Encrypts and authenticates packets, and verifies and decrypts datagrams (spec 10 §4). A node uses
 * {@link #ENCRYPTING}; another implementation can wrap it to observe packets in clear text, or replace it.
 */
public interface PacketProtection {
    /** The factory of the real implementation. */
    Factory ENCRYPTING = PacketCrypto::new;

    /**
     * Encrypts and authenticates one packet.
     *
     * @param clear holds the packet at {@code clearOffset}; the 16 bytes before and after it are overwritten
     * @return the number of bytes of UDP payload written to {@code wire}, which equals {@link #wireLength}
     */
    int seal(byte[] clear, int clearOffset, int clearLength, byte[] wire, int wireOffset);

    /**
     * Verifies and decrypts one packet. {@code wire} is never modified.
     *
     * @param clear receives the packet at {@link #clearOffset}; must be at least as long as the datagram
     * @return the length of the clear packet, 1 or more; or a negative error code
     */
    int open(byte[] wire, int offset, int length, byte[] clear);

    /** Returns the offset at which {@link #open} puts the packet. */
    static int clearOffset(CryptoParameters parameters) {
        return CryptoOverhead.of(parameters).saltBytes();
    }

    /** Returns the size of the UDP payload for a packet of {@code clearLength} bytes. */
    static int wireLength(CryptoParameters parameters, int clearLength) {
        return CryptoOverhead.of(parameters).wire(clearLength);
    }

    /** Creates the protection for one crypto configuration. */
    @FunctionalInterface
    interface Factory {
        /**
         * Creates the protection.
         *
         * @param parameters must have a hash and a key of sufficient length
         * @param random seeds the nonces
         * @throws IllegalArgumentException if the platform lacks an algorithm or the key is too short for the cipher
         */
        PacketProtection create(CryptoParameters parameters, RandomSource random);
    }
}
