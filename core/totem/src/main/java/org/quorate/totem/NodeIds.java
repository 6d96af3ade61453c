package org.quorate.totem;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Provides helpers for arrays of node ids, which are unsigned. */
final class NodeIds {
    private NodeIds() {}

    static String join(int[] ids, String separator) {
        return Arrays.stream(ids).mapToObj(Integer::toUnsignedString).collect(Collectors.joining(separator));
    }

    static boolean contains(int[] ids, int id) {
        for (int element : ids) {
            if (element == id) {
                return true;
            }
        }
        return false;
    }

    /** Returns a copy in ascending order. */
    static int[] sorted(int[] ids) {
        // Flipping the sign bit turns the unsigned order into the signed one.
        int[] sorted = new int[ids.length];
        Arrays.setAll(sorted, i -> ids[i] ^ Integer.MIN_VALUE);
        Arrays.sort(sorted);
        Arrays.setAll(sorted, i -> sorted[i] ^ Integer.MIN_VALUE);
        return sorted;
    }
}
