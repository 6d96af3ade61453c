package org.quorate.engine.payload;

import java.util.ArrayList;
import java.util.List;

/**
 * Tracks where the bytes of a message are stored: in one array, spread over several, or in multiple copies. Zeroing a
 * range of the message zeroes it in all those locations, including ones that are added later.
 */
final class MessageByteLocations {
    private record Extent(int begin, int end, RedactedRanges redacted, int shift) {
        void blank(int from, int to) {
            redacted.add(Math.max(begin, from) + shift, Math.min(end, to) + shift);
        }
    }

    private record Range(int begin, int end) {}

    private final List<Extent> extents = new ArrayList<>(1);
    private final List<Range> blanked = new ArrayList<>(1);

    /** Returns a message whose bytes are in a single location, starting at {@code offset}. */
    static Part of(RedactedRanges redactedRanges, int offset, int length) {
        MessageByteLocations locations = new MessageByteLocations();
        locations.add(0, length, redactedRanges, offset);
        return new Part(locations, 0, length);
    }

    /** Adds a location of the message's bytes from position {@code at} onward. */
    void add(int at, int length, RedactedRanges redactedRanges, int offset) {
        Extent extent = new Extent(at, at + length, redactedRanges, offset - at);
        extents.add(extent);
        blanked.forEach(range -> extent.blank(range.begin(), range.end()));
    }

    /** Calls {@link #add} for every location of a part of the message. */
    void addAll(int at, MessageByteLocations part) {
        for (Extent extent : part.extents) {
            add(at + extent.begin(), extent.end() - extent.begin(), extent.redacted(), extent.begin() + extent.shift());
        }
    }

    private void blank(int begin, int end) {
        if (begin < end) {
            blanked.add(new Range(begin, end));
            extents.forEach(extent -> extent.blank(begin, end));
        }
    }

    /** A range of bytes within a message. */
    record Part(MessageByteLocations places, int offset, int length) {
        /** Zeroes everything from this position onward. */
        void blankFrom(int begin) {
            blank(begin, length);
        }

        void blank(int begin, int end) {
            places.blank(offset + begin, offset + end);
        }

        /** Returns the rest of the range from this position onward. */
        Part from(int begin) {
            return new Part(places, offset + begin, length - begin);
        }
    }
}
