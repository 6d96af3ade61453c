package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes HMAC-SHA256. */
public final class Hmac {
    private Hmac() {}

    /**
     * Returns an HMAC in hexadecimal. Its key is derived for the given purpose, so the result is useless for any other, such as forging
     * corosync's packets.
     *
     * @param key at least one byte
     */
    public static String proof(byte[] key, String purpose, String text) {
        return HexFormat.of().formatHex(of(of(key, ("quorate " + purpose).getBytes(UTF_8)), text.getBytes(UTF_8)));
    }

    /**
     * Returns the 32 bytes of an HMAC.
     *
     * @param key at least one byte
     */
    public static byte[] of(byte[] key, byte[] message) {
        return withKey(key).doFinal(message);
    }

    /**
     * Returns an instance with which one thread can authenticate many messages.
     *
     * @param key at least one byte
     */
    public static Mac withKey(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /** Compares two secrets or proofs in constant time. */
    public static boolean areEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(UTF_8), other.getBytes(UTF_8));
    }
}
