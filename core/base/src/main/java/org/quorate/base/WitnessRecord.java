package org.quorate.base;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * What qnetd remembers of a cluster of two nodes, as one of them sees it (docs/internals/witness.md). For each node it has the
 * newest term whose changes that node may lack, or 0.
 *
 * @param id changes whenever qnetd may have forgotten something; 0 if it keeps no record
 * @param revision changes with each write and each start of qnetd; 0 if nothing can be written
 * @param isStored whether this content is on qnetd's disk, and that disk works
 */
public record WitnessRecord(long id, long revision, long missedHere, long missedByPeer, boolean isStored) {
    /** The answer of a qnetd or a QDevice that knows nothing of records, such as corosync's. */
    public static final WitnessRecord NONE = new WitnessRecord(0, 0, 0, 0, false);

    /** The ID of a record to which not every configured qnetd has contributed. */
    public static final long PARTIAL = -1;

    /** The command of the QDevice's control socket. The text of a {@link Request} follows it. */
    public static final String COMMAND = "witness";

    /**
     * Asks for the record, and first sets the term that one node has missed, if the record still has this revision.
     *
     * @param isOfPeer whether that node is the peer, or the one that asks
     */
    public record Request(long revision, boolean isOfPeer, long term) {
        /** Changes nothing. */
        public static final Request READ = new Request(0, false, 0);

        public String text() {
            return revision + (isOfPeer ? " 1 " : " 0 ") + term;
        }

        /** Reads {@link #text}, and returns nothing if it is malformed. */
        public static Optional<Request> parse(String text) {
            return numbers(text, 3).map(each -> new Request(each[0], each[1] != 0, each[2]));
        }
    }

    public String text() {
        return id + " " + revision + " " + missedHere + " " + missedByPeer + (isStored ? " 1" : " 0");
    }

    /** Reads {@link #text}, and returns nothing if it is malformed. */
    public static Optional<WitnessRecord> parse(String text) {
        return numbers(text, 5).map(each -> new WitnessRecord(each[0], each[1], each[2], each[3], each[4] != 0));
    }

    /** A later release may add words. */
    private static Optional<long[]> numbers(String text, int count) {
        try {
            return Optional.of(Stream.of(text.strip().split(" ", -1))
                            .limit(count)
                            .mapToLong(Long::parseLong)
                            .toArray())
                    .filter(numbers -> numbers.length == count);
        } catch (NumberFormatException malformed) {
            return Optional.empty();
        }
    }
}
