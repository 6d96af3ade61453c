package org.quorate.client;

import java.util.Optional;
import java.util.SortedMap;
import org.quorate.config.cmap.CmapValue;

/**
 * Provides access to a node's configuration and runtime values (cmap), or to its statistics. The map is local: each
 * node has its own.
 */
public interface ClusterMap {
    /**
     * The maximum length of a key, in bytes of UTF-8. A longer or empty key causes an {@link IllegalArgumentException}.
     */
    int MAX_KEY_BYTES = 255;

    /** Returns the value of a key, or an empty result if the key does not exist. */
    Optional<CmapValue> get(String key);

    /**
     * Returns all entries whose keys begin with the prefix, in byte order. Keys that are deleted during the call are
     * omitted.
     */
    SortedMap<String, CmapValue> entries(String prefix);

    /**
     * Sets a key. Setting a key to its current value changes nothing and notifies no listener.
     *
     * @throws AccessDeniedException if the key is read-only
     */
    void put(String key, CmapValue value);

    /**
     * Deletes a key.
     *
     * @return whether the key existed
     * @throws AccessDeniedException if the key is read-only
     */
    boolean remove(String key);

    /**
     * Adds 1 to an integer value, which wraps around at the limits of its type.
     *
     * @throws RequestRefusedException with {@code NOT_EXIST} if there is no such key, or with {@code INVALID_PARAM} if
     *     the value is not an integer
     */
    void increment(String key);

    /** Subtracts 1 from an integer value. It wraps around and fails in the same way as {@link #increment}. */
    void decrement(String key);

    /** Calls the listener for each change of one key. */
    Subscription track(String key, MapListener listener);

    /** Calls the listener for each change of a key that begins with the prefix. */
    Subscription trackPrefix(String prefix, MapListener listener);
}
