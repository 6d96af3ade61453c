package org.quorate.management.x509;

import java.math.BigInteger;
import java.util.Locale;

/** The text of {@code pve-root-ca.srl}, which holds the last serial number that the CA has issued, as OpenSSL writes it (spec 70 §1.9). */
public final class CaSerialFile {
    private CaSerialFile() {}

    /** Returns the serial number to issue next. It is 1 if the text is empty or damaged. */
    public static BigInteger next(String text) {
        String last = text.strip();
        return new BigInteger(last.matches("\\p{XDigit}+") ? last : "0", 16).add(BigInteger.ONE);
    }

    /** Returns an even number of hexadecimal digits and a newline. */
    public static String text(BigInteger serial) {
        String digits = serial.toString(16).toUpperCase(Locale.ROOT);
        return "0".repeat(digits.length() % 2) + digits + '\n';
    }
}
