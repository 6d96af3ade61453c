package org.quorate.ha;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares the versions of pve-manager that nodes announce in their status key {@code version-info}. */
public final class PveManagerVersion {
    private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})[.-](\\d{1,9})(?:~(\\d{1,9}))?");

    private PveManagerVersion() {}

    /** Returns whether the version is below the other. A release is above all its prereleases, and a malformed version below everything. */
    public static boolean isBelow(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    private static int[] numbers(String version) {
        Matcher parts = VERSION.matcher(version);
        return !parts.lookingAt()
                ? new int[0]
                : IntStream.rangeClosed(1, 4)
                        .map(i -> parts.group(i) == null ? Integer.MAX_VALUE : Integer.parseInt(parts.group(i)))
                        .toArray();
    }
}
