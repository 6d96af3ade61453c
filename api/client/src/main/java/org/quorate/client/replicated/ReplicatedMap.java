package org.quorate.client.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;

/**
 * A map that all members have alike, in the memory of each.
 *
 * <pre>{@code
 * try (ReplicatedMap settings = ReplicatedMap.join(cluster, "settings")) {
 *     settings.put("colour", "blue".getBytes(UTF_8), Duration.ofSeconds(10));
 *     settings.get("colour");
 * }
 * }</pre>
 *
 * <p>Changes happen in the same order everywhere, and in the part of the cluster that has quorum only. A change that has returned is kept as long as
 * one member is left that was there; so have a member on every node, or at least on so many that every part of the cluster with quorum has one.
 * When the last one leaves, the map is gone. After a partition all members have what the part with quorum had.
 *
 * <p>Reads and the listener show a change only when every member has it. So a member that is cut off never shows a change that the merge
 * then discards.
 *
 * <p>Any thread may call, a listener of this class too.
 */
public final class ReplicatedMap implements AutoCloseable {
    /** Longest key in bytes of UTF-8. */
    public static final int MAX_KEY_BYTES = 1024;

    /** Longest value in bytes. */
    public static final int MAX_VALUE_BYTES = 1_000_000;

    /** How large the map may become: all keys and values, and 64 bytes for each entry. */
    public static final long MAX_BYTES = 64L << 20;

    /** Hears of changes; called by a thread of the map's own, in order. */
    @FunctionalInterface
    public interface Listener {
        /**
         * An entry is another one now. After a partition or a restart that may be several changes in one.
         *
         * @param value nothing if it is gone
         */
        void onChange(String key, byte @Nullable [] value);
    }

    private final MapMachine machine;
    private final Replica replica;
    private final @Nullable Telling telling;

    private ReplicatedMap(Cluster cluster, String name, @Nullable Listener listener) {
        Telling teller = listener == null
                ? null
                : new Telling(Replica.connected(cluster, "map").scheduling(), "quorate-map-listener");
        this.telling = teller;
        this.machine = new MapMachine(
                listener == null || teller == null
                        ? (key, value) -> {}
                        : (key, value) ->
                                teller.tell(() -> listener.onChange(key, value == null ? null : value.clone())));
        boolean done = false;
        try {
            this.replica = new Replica(cluster, "map", name, machine, replica -> {});
            replica.awaitState();
            done = true;
        } finally {
            if (!done && teller != null) {
                teller.close();
            }
        }
    }

    /**
     * Becomes a member; returns when this one has what the others have.
     *
     * @param name of the map, up to 100 bytes of UTF-8
     * @throws ClusterTimeoutException if a member does not say what it has; names it
     */
    public static ReplicatedMap join(Cluster cluster, String name) {
        return new ReplicatedMap(cluster, name, null);
    }

    /** As {@link #join(Cluster, String)}; the listener first hears of the entries that are there. */
    public static ReplicatedMap join(Cluster cluster, String name, Listener listener) {
        return new ReplicatedMap(cluster, name, listener);
    }

    /** The value as this member knows it: in a part of the cluster without quorum an old one. */
    public Optional<byte[]> get(String key) {
        return replica.locked(() -> Optional.ofNullable(machine.get(key)).map(byte[]::clone));
    }

    /** All entries as this member knows them, in the order of the keys; the caller's own. */
    public Map<String, byte[]> copy() {
        return replica.locked(() -> {
            Map<String, byte[]> copy = new TreeMap<>();
            machine.entries()
                    .forEach(entry -> copy.put(entry.getKey(), entry.getValue().clone()));
            return copy;
        });
    }

    /**
     * Sets a value; returns when all members have it and show it.
     *
     * @param key up to {@value #MAX_KEY_BYTES} bytes of UTF-8
     * @param value up to {@value #MAX_VALUE_BYTES} bytes
     * @throws ClusterTimeoutException if it is not in time, and says why. It may still be on its way: whether it is done is certain when
     *     {@link #refresh} or another change of this member has returned
     * @throws MapFullException if the map would become larger than {@link #MAX_BYTES}
     * @throws ClusterException if this has been closed
     */
    public void put(String key, byte[] value, Duration patience) {
        boolean _ =
                change(MapMachine.operation(checked(key), MapMachine.Condition.ANY, null, checked(value)), patience);
    }

    /** As {@link #put}, if the key has no value; returns whether it had none. */
    public boolean putIfAbsent(String key, byte[] value, Duration patience) {
        return change(MapMachine.operation(checked(key), MapMachine.Condition.ABSENT, null, checked(value)), patience);
    }

    /** As {@link #put}, if the value is the expected one; returns whether it was. Of several who try at once one succeeds. */
    public boolean replace(String key, byte[] expected, byte[] value, Duration patience) {
        return change(
                MapMachine.operation(checked(key), MapMachine.Condition.EQUAL, checked(expected), checked(value)),
                patience);
    }

    /** Removes a key, with the waiting and the exceptions of {@link #put}; returns whether it was there. */
    public boolean remove(String key, Duration patience) {
        return change(MapMachine.operation(checked(key), MapMachine.Condition.ANY, null, null), patience);
    }

    /** Waits until this member has all that had returned at any member before this call, with the exceptions of {@link #put}. */
    public void refresh(Duration patience) {
        byte _ = replica.ask(new byte[0], patience);
    }

    private boolean change(byte[] operation, Duration patience) {
        byte answer = replica.askUntilKnown(operation, patience);
        if (answer == MapMachine.FULL) {
            throw new MapFullException(
                    "the map has " + MAX_BYTES + " bytes at most, and this would be more: remove something first");
        }
        return answer == Machine.DONE;
    }

    private static String checked(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        if (bytes.length > MAX_KEY_BYTES) {
            throw new IllegalArgumentException("a key has " + MAX_KEY_BYTES + " bytes at most, not " + bytes.length);
        }
        if (!new String(bytes, UTF_8).equals(key)) {
            throw new IllegalArgumentException(
                    "a key is text that UTF-8 can carry; this has half a surrogate pair: " + key);
        }
        return key;
    }

    private static byte[] checked(byte[] value) {
        if (value.length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "a value has " + MAX_VALUE_BYTES + " bytes at most, not " + value.length);
        }
        return value;
    }

    /** Leaves. Nothing can be changed any more; what was known can be read. */
    @Override
    public void close() {
        replica.close();
        if (telling != null) {
            telling.close();
        }
    }
}
