package org.quorate.system.differential;

import java.util.List;
import org.quorate.simulation.scenario.TrafficProfile;
import org.quorate.system.differential.checker.ClientName;

/**
 * A series of messages that one client sends.
 *
 * @param prefix the start of each message id, which is followed by a number
 * @param gapMicros the pause between two messages
 * @param sizes the message sizes in bytes, which are cycled through
 */
record MessageBatch(String prefix, int count, long gapMicros, List<Integer> sizes) {
    private static final List<Integer> SIZES = List.of(64, 300, 1400, 9000, 70_000);

    /** Returns the batch that is sent when a phase has settled. Its messages reach the same clients in every run. */
    static MessageBatch calm(TrafficProfile traffic, ClientName client, int phase) {
        int count = switch (traffic) {
            case NONE -> 0;
            case LIGHT -> 5;
            case MIXED -> 20;
            case FULL -> 100;
        };
        return new MessageBatch(client + "-p" + phase + "-c", count, 1000, SIZES);
    }

    /** Returns the prefix of the batch that a message belongs to. */
    static String prefix(String id) {
        int end = id.length();
        while (end > 0 && Character.isDigit(id.charAt(end - 1))) {
            end--;
        }
        return id.substring(0, end);
    }

    /** Returns the batch that is sent while the ring changes. Which clients receive its messages depends on timing. */
    static MessageBatch turbulent(TrafficProfile traffic, ClientName client, int phase) {
        int count = switch (traffic) {
            case NONE, LIGHT -> 0;
            case MIXED -> 100;
            case FULL -> 1000;
        };
        return new MessageBatch(
                client + "-p" + phase + "-t", count, 2_000_000 / Math.max(1, count), SIZES.subList(0, 4));
    }
}
