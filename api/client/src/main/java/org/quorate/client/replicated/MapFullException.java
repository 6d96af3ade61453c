package org.quorate.client.replicated;

import org.quorate.client.ClusterException;

/**
 * Thrown when a change would make a {@link ReplicatedMap} larger than {@link ReplicatedMap#MAX_BYTES}. The map is
 * unchanged.
 */
public final class MapFullException extends ClusterException {
    MapFullException(String message) {
        super(message);
    }
}
