package org.quorate.management.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.base.RandomSource;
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

    /**
     * Returns an HMAC-SHA256 in hexadecimal. Its key is derived for the given purpose, so the result is useless for any
     * other, such as forging corosync's packets.
     */
    public static String proof(byte[] key, String purpose, String text) throws OperationException {
        if (key.length == 0) {
            throw new OperationException("the key for '" + purpose + "' is empty; run 'pvecm updatecerts'");
        }
        return HexFormat.of().formatHex(hmac(hmac(key, "quorate " + purpose), text));
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /** Compares two strings in constant time. */
    public static boolean areEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }
}
