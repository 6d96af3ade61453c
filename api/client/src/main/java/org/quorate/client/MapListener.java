package org.quorate.client;

import java.util.Optional;
import org.quorate.config.cmap.CmapValue;

/**
 * Receives changes to a {@link ClusterMap}. If a call throws, the exception is logged and the listener is called again
 * at the next change.
 */
@FunctionalInterface
public interface MapListener {
    /**
     * Signals that a key was added, changed or deleted. It is called on a thread that belongs to the map.
     *
     * @param now the new value, which is empty if the key was deleted
     * @param before the previous value, which is empty if the key was added
     */
    void onChange(String key, Optional<CmapValue> now, Optional<CmapValue> before);

    /** Signals that the connection was lost and has been restored. Changes in the meantime were missed. */
    default void onGap() {}
}
