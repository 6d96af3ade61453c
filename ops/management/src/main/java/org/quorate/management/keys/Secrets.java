package org.quorate.management.keys;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.quorate.base.RandomSource;
import org.quorate.host.Hmac;
import org.quorate.management.OperationException;

/** Generates random secrets, and computes hashes and HMAC proofs. */
public final class Secrets {

    private Secrets() {}

    public static byte[] random(RandomSource source, int length) {
        byte[] bytes = new byte[length];
        source.nextBytes(bytes, 0, length);
        return bytes;
    }

    /** Returns 128 random bits in hexadecimal. */
    public static String randomToken(RandomSource source) {
        return HexFormat.of().formatHex(random(source, 16));
    }

    /** Returns the digest in hexadecimal. */
    public static String digest(String algorithm, byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    public static String sha256(byte[] bytes) {
        return digest("SHA-256", bytes);
    }

    /** Returns an {@link Hmac#proof}, and refuses an empty key. */
    public static String proof(byte[] key, String purpose, String text) throws OperationException {
        if (key.length == 0) {
            throw new OperationException("the key for '" + purpose + "' is empty; run 'pvecm updatecerts'");
        }
        return Hmac.proof(key, purpose, text);
    }
}
