package org.quorate.client.replicated;

import org.quorate.client.ClusterException;

/** A {@link ReplicatedMap} would become larger than it may. Nothing has been changed. */
public final class MapFullException extends ClusterException {
    MapFullException(String message) {
        super(message);
    }
}
