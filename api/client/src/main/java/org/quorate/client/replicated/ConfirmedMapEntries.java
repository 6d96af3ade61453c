package org.quorate.client.replicated;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.client.FencingToken;

/**
 * Holds what the readers and the listener of a map see: the entries as of the last version that every member has
 * applied. A partitioned node can apply changes that no other node has and that the merge discards, so applied changes
 * wait here until they are confirmed.
 */
final class ConfirmedMapEntries {
    /**
     * A change that has been applied but not confirmed.
     *
     * @param value the new value, or {@code null} for a removal
     */
    @SuppressWarnings("ArrayRecordComponent") // Values are never modified, and are shared with the applied entries.
    private record Change(FencingToken version, String key, byte @Nullable [] value) {}

    private final Map<String, byte[]> entries = new TreeMap<>();
    private final Deque<Change> unconfirmed = new ArrayDeque<>();
    private final ReplicatedMap.Listener listener;
    private FencingToken version = FencingToken.NONE;

    ConfirmedMapEntries(ReplicatedMap.Listener listener) {
        this.listener = listener;
    }

    /** Returns the confirmed entries, sorted by key. */
    Map<String, byte[]> entries() {
        return Collections.unmodifiableMap(entries);
    }

    FencingToken version() {
        return version;
    }

    /** Records a change that was applied on this member. */
    void onApplied(FencingToken applied, String key, byte @Nullable [] value) {
        unconfirmed.add(new Change(applied, key, value));
    }

    /**
     * Records that the applied entries were replaced with another member's. They become visible once this version is
     * confirmed.
     */
    void onReplaced(FencingToken applied, Map<String, byte[]> replacement) {
        unconfirmed.clear();
        difference(entries, replacement).forEach((key, value) -> onApplied(applied, key, value));
    }

    /** Makes the changes up to this version visible, because every member has applied them. */
    void confirm(FencingToken confirmed) {
        version = confirmed;
        while (!unconfirmed.isEmpty() && unconfirmed.element().version.compareTo(confirmed) <= 0) {
            Change change = unconfirmed.remove();
            show(change.key, change.value);
        }
    }

    /** Adopts another member's confirmed entries, unless this member has a later confirmed version. */
    void adopt(FencingToken confirmed, Map<String, byte[]> theirs) {
        if (confirmed.compareTo(version) >= 0) {
            version = confirmed;
            difference(entries, theirs).forEach(this::show);
        }
    }

    private void show(String key, byte @Nullable [] value) {
        if (value == null) {
            entries.remove(key);
        } else {
            entries.put(key, value);
        }
        listener.onChange(key, value);
    }

    /**
     * Returns the changes that turn one map into the other, sorted by key. A {@code null} value stands for a removal.
     */
    static Map<String, byte @Nullable []> difference(Map<String, byte[]> from, Map<String, byte[]> to) {
        Map<String, byte @Nullable []> changes = new TreeMap<>();
        from.keySet().stream().filter(key -> !to.containsKey(key)).forEach(key -> changes.put(key, null));
        to.forEach((key, value) -> {
            if (!Arrays.equals(from.get(key), value)) {
                changes.put(key, value);
            }
        });
        return changes;
    }
}
