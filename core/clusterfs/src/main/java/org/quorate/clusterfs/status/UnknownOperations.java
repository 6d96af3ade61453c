package org.quorate.clusterfs.status;

import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the IPC requests whose operation this release does not know. They show that a client is newer than this pmxcfs. */
public final class UnknownOperations {
    /** A client can send any number, so only the first ones are recorded. */
    private static final int MOST_OPERATIONS = 16;

    private final SortedMap<Integer, Long> counts = new TreeMap<>();

    /** Counts a request, and returns whether its operation has been recorded for the first time. */
    public boolean add(int operation) {
        return (counts.size() < MOST_OPERATIONS || counts.containsKey(operation))
                && counts.merge(operation, 1L, Long::sum) == 1;
    }

    /** Returns the numbers of requests since the process started, by operation. */
    public SortedMap<Integer, Long> counts() {
        return new TreeMap<>(counts);
    }
}
