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
 * A map that is replicated in the memory of every member.
 *
 * <pre>{@code
 * try (ReplicatedMap settings = ReplicatedMap.join(cluster, "settings")) {
 *     settings.put("colour", "blue".getBytes(UTF_8), Duration.ofSeconds(10));
 *     settings.get("colour");
 * }
 * }</pre>
 *
 * <p>Changes are applied in the same order on all members, and only in the quorate partition. A change whose call has
 * returned survives as long as one of the members at that time remains. Therefore run a member on every node, or at
 * least on enough nodes that every quorate partition contains one. When the last member leaves, the map is lost. After
 * a partition heals, all members have the contents of the quorate partition.
 *
 * <p>Reads and the listener show a change only when every member has applied it. A partitioned member therefore never
 * shows a change that the merge later discards.
 *
 * <p>This class is thread-safe, and its own listener may call it.
 */
public final class ReplicatedMap implements AutoCloseable {
    /** The maximum length of a key, in bytes of UTF-8. */
    public static final int MAX_KEY_BYTES = 1024;

    /** The maximum length of a value, in bytes. */
    public static final int MAX_VALUE_BYTES = 1_000_000;

    /** The maximum size of the map, in bytes. It counts all keys and values, plus 64 bytes for each entry. */
    public static final long MAX_BYTES = 64L << 20;

    /** Receives the changes to a map, in order, on a thread that belongs to the map. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Signals that an entry has changed. After a partition or a restart, one call may combine several changes.
         *
         * @param value the new value, or {@code null} if the entry was removed
         */
        void onChange(String key, byte @Nullable [] value);
    }

    private final MapStateMachine machine;
    private final StateMachineReplica replica;
    private final @Nullable ListenerDispatcher listenerDispatcher;

    private ReplicatedMap(Cluster cluster, String name, @Nullable Listener listener) {
        ListenerDispatcher teller = listener == null
                ? null
                : new ListenerDispatcher(
                        StateMachineReplica.connected(cluster, "map").scheduling(), "quorate-map-listener");
        this.listenerDispatcher = teller;
        this.machine = new MapStateMachine(
                listener == null || teller == null
                        ? (key, value) -> {}
                        : (key, value) ->
                                teller.dispatch(() -> listener.onChange(key, value == null ? null : value.clone())));
        boolean done = false;
        try {
            this.replica = new StateMachineReplica(cluster, "map", name, machine, replica -> {});
            replica.awaitState();
            done = true;
        } finally {
            if (!done && teller != null) {
                teller.close();
            }
        }
    }

    /**
     * Joins the map, and returns when this member has the same contents as the others.
     *
     * @param name the name of the map, up to 100 bytes of UTF-8
     * @throws ClusterTimeoutException if a member does not report its state within 30 s; the message names that member
     */
    public static ReplicatedMap join(Cluster cluster, String name) {
        return new ReplicatedMap(cluster, name, null);
    }

    /**
     * Joins the map like {@link #join(Cluster, String)}, with a listener. The listener is first called for the existing
     * entries.
     */
    public static ReplicatedMap join(Cluster cluster, String name, Listener listener) {
        return new ReplicatedMap(cluster, name, listener);
    }

    /** Returns the value of a key as this member knows it. In a partition without quorum, the value may be stale. */
    public Optional<byte[]> get(String key) {
        return replica.locked(() -> Optional.ofNullable(machine.get(key)).map(byte[]::clone));
    }

    /** Returns a copy of all entries as this member knows them, sorted by key. The caller owns the copy. */
    public Map<String, byte[]> copy() {
        return replica.locked(() -> {
            Map<String, byte[]> copy = new TreeMap<>();
            machine.entries()
                    .forEach(entry -> copy.put(entry.getKey(), entry.getValue().clone()));
            return copy;
        });
    }

    /**
     * Sets a value, and returns when it is applied and visible on all members.
     *
     * @param key up to {@value #MAX_KEY_BYTES} bytes of UTF-8
     * @param value up to {@value #MAX_VALUE_BYTES} bytes
     * @param patience the maximum time to wait
     * @throws IllegalArgumentException if the key or the value is too long, or the key contains an unpaired surrogate
     * @throws ClusterTimeoutException if the change does not complete in time; the message says why. The change may
     *     still be in flight: its outcome is settled once {@link #refresh} or another change by this member has
     *     returned
     * @throws MapFullException if the map would become larger than {@link #MAX_BYTES}
     * @throws ClusterException if this map has been closed
     */
    public void put(String key, byte[] value, Duration patience) {
        boolean _ = change(
                MapStateMachine.operation(checked(key), MapStateMachine.Condition.ANY, null, checked(value)), patience);
    }

    /** Sets a value like {@link #put}, but only if the key has no value. Returns whether the value was set. */
    public boolean putIfAbsent(String key, byte[] value, Duration patience) {
        return change(
                MapStateMachine.operation(checked(key), MapStateMachine.Condition.ABSENT, null, checked(value)),
                patience);
    }

    /**
     * Sets a value like {@link #put}, but only if the key has the expected value. Returns whether the value was set. If
     * several members try this concurrently, one of them succeeds.
     */
    public boolean replace(String key, byte[] expected, byte[] value, Duration patience) {
        return change(
                MapStateMachine.operation(
                        checked(key), MapStateMachine.Condition.EQUAL, checked(expected), checked(value)),
                patience);
    }

    /** Removes a key, and returns whether it existed. It waits and throws like {@link #put}. */
    public boolean remove(String key, Duration patience) {
        return change(MapStateMachine.operation(checked(key), MapStateMachine.Condition.ANY, null, null), patience);
    }

    /**
     * Waits until this member has every change that had returned on any member before this call. It throws like
     * {@link #put}.
     */
    public void refresh(Duration patience) {
        byte _ = replica.ask(new byte[0], patience);
    }

    private boolean change(byte[] operation, Duration patience) {
        byte answer = replica.askUntilKnown(operation, patience);
        if (answer == MapStateMachine.FULL) {
            throw new MapFullException(
                    "the change would exceed the map's limit of " + MAX_BYTES + " bytes; remove entries first");
        }
        return answer == ReplicatedStateMachine.DONE;
    }

    private static String checked(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        if (bytes.length > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key may have at most " + MAX_KEY_BYTES + " bytes, not " + bytes.length);
        }
        if (!new String(bytes, UTF_8).equals(key)) {
            throw new IllegalArgumentException(
                    "a key must be encodable as UTF-8, but this one has an unpaired surrogate: " + key);
        }
        return key;
    }

    private static byte[] checked(byte[] value) {
        if (value.length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "a value may have at most " + MAX_VALUE_BYTES + " bytes, not " + value.length);
        }
        return value;
    }

    /** Leaves the map. No further changes are possible, but the last known contents can still be read. */
    @Override
    public void close() {
        replica.close();
        if (listenerDispatcher != null) {
            listenerDispatcher.close();
        }
    }
}
