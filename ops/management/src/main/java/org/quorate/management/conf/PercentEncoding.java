package org.quorate.management.conf;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;

/** The encoding of free text in Proxmox's configuration files: {@code %XX} for each byte of UTF-8 that would break a line apart. */
public final class PercentEncoding {
    private PercentEncoding() {}

    public static String encode(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            encoded.append(
                    b < ' ' || b == 0x7f || b == ':' || b == '%' ? "%%%02X".formatted(b) : Character.toString(b));
        }
        return encoded.toString();
    }

    /** Leaves a percent sign as it is, unless two hexadecimal digits follow. */
    public static String decode(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }
}
