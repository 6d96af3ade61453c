package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** One revision of {@code corosync.conf}, identified by its version and a checksum. */
final class CorosyncConfRevision {
    private static final Pattern VERSION = Pattern.compile("config_version\\s*:\\s*(\\d+)");

    private final byte[] content;
    private final long version;
    private final int checksum;

    /** Creates a revision with this text, which is not copied. */
    CorosyncConfRevision(byte[] content) {
        this.content = content;
        this.version = version(content);
        CRC32C sum = new CRC32C();
        sum.update(content);
        this.checksum = (int) sum.getValue();
    }

    byte[] content() {
        return content;
    }

    /** Returns the unsigned {@code config_version}, or 0 if the text has none (spec 60 §8.3). */
    long version() {
        return version;
    }

    /** Returns the version as text for messages. */
    String versionText() {
        return Long.toUnsignedString(version);
    }

    int checksum() {
        return checksum;
    }

    boolean isEmpty() {
        return content.length == 0;
    }

    boolean isSameAs(CorosyncConfRevision other) {
        return Arrays.equals(content, other.content);
    }

    boolean isOlderThan(CorosyncConfRevision other) {
        return Long.compareUnsigned(version, other.version) < 0;
    }

    private static long version(byte[] content) {
        Matcher matcher = VERSION.matcher(new String(content, ISO_8859_1));
        if (!matcher.find()) {
            return 0;
        }
        try {
            return Long.parseUnsignedLong(matcher.group(1));
        } catch (NumberFormatException tooLarge) {
            return 0;
        }
    }
}
