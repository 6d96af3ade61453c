package org.quorate.knet.crypto;

import org.quorate.config.CryptoParameters;
import org.quorate.knet.packet.KnetConstants;

/**
 * The size overhead of encryption and authentication, in bytes (spec 10 §4.4).
 *
 * @param saltBytes 16 with a cipher, otherwise 0
 * @param blockBytes 16 with a cipher, otherwise 0; with a hash but no cipher, kronosnet may use uninitialised memory
 *     here (spec 10 §4.6)
 * @param hashBytes the length of the HMAC, or 0 if there is none
 */
public record CryptoOverhead(int saltBytes, int blockBytes, int hashBytes) {
    static final int BLOCK = 16;

    /** The sizes for clear text, which has no overhead. */
    public static final CryptoOverhead CLEAR = new CryptoOverhead(0, 0, 0);

    public static CryptoOverhead of(CryptoParameters crypto) {
        int block = crypto.cipher() == CryptoParameters.Cipher.NONE ? 0 : BLOCK;
        return new CryptoOverhead(block, block, crypto.hash().bytes());
    }

    /** Returns the size of the UDP payload for a clear packet of {@code clearLength} bytes. */
    public int wire(int clearLength) {
        int padded = blockBytes == 0 ? clearLength : clearLength + blockBytes - clearLength % blockBytes;
        return padded + saltBytes + hashBytes;
    }

    /**
     * Returns how many bytes of user data fit into {@code wireLength} bytes of UDP payload. The result is negative if
     * even the headers do not fit.
     */
    public int maxUserData(int wireLength) {
        int room = wireLength - saltBytes - hashBytes;
        if (blockBytes != 0) {
            room = room - Math.floorMod(room, blockBytes) - 1;
        }
        return room - KnetConstants.FULL_HEADER;
    }

    /** Returns the data MTU that fits every path (spec 10 §10.1). */
    public int minimumDataMtu() {
        return maxUserData(KnetConstants.MIN_PAYLOAD);
    }
}
