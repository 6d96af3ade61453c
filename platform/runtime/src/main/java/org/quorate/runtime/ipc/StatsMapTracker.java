package org.quorate.runtime.ipc;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;

/**
 * Implements tracking of the stats map (spec 50 §12). Its values are computed on demand, so they are polled and
 * compared every 1.5 s. The set of keys is also compared whenever a client connects or disconnects. Tracking a single
 * key reports changes of its value, and tracking a prefix reports added and deleted keys. None of this is recorded.
 */
final class StatsMapTracker {
    private static final long PERIOD_NANOS = 1_500_000_000L;
    private static final long NEVER = Long.MAX_VALUE;

    /** The order in which the keys of a connection are reported. */
    private static final List<String> OF_A_CONNECTION = List.of(
            "queueing",
            "queued",
            "invalid_request",
            "overload",
            "sent",
            "procname",
            "requests",
            "responses",
            "dispatched",
            "send_retries",
            "recv_retries",
            "flow_control",
            "flow_control_count");

    private static final Comparator<String> REPORT_ORDER = Comparator.comparing(StatsMapTracker::group)
            .thenComparingInt(key -> OF_A_CONNECTION.indexOf(word(key)))
            .thenComparing(Comparator.naturalOrder());

    /** Is notified of a change, with the current value, or with the last value of a deleted key. */
    interface Listener {
        void onChange(String key, Cmap.Event event, CmapValue value);
    }

    private final Function<String, SortedMap<String, CmapValue>> statistics;
    private final List<Watched> watched = new ArrayList<>();
    private long connectionChanges;
    private long nextPollNanos = NEVER;

    /**
     * Creates the tracker registry.
     *
     * @param statistics returns the keys with a prefix and their current values
     */
    StatsMapTracker(Function<String, SortedMap<String, CmapValue>> statistics) {
        this.statistics = statistics;
    }

    /** Tracks the value of one key until the returned action is run. */
    Runnable value(String key, Listener listener) {
        return add(new Watched(key, false, listener));
    }

    /** Tracks the set of keys with a prefix until the returned action is run. */
    Runnable keys(String prefix, Listener listener) {
        return add(new Watched(prefix, true, listener));
    }

    private Runnable add(Watched one) {
        one.known = one.read();
        watched.add(one);
        return () -> watched.remove(one);
    }

    /**
     * Runs the comparisons that are due. It is called at the end of each loop iteration, and costs nothing while there
     * are no trackers.
     *
     * @param changes the number of client connections and disconnections so far
     */
    void poll(long nowNanos, LongSupplier changes) {
        if (watched.isEmpty()) {
            nextPollNanos = NEVER;
            return;
        }
        if (nextPollNanos == NEVER) {
            nextPollNanos = nowNanos + PERIOD_NANOS;
        }
        boolean isDue = nowNanos >= nextPollNanos;
        long changesNow = changes.getAsLong();
        boolean haveKeysChanged = isDue || changesNow != connectionChanges;
        connectionChanges = changesNow;
        for (Watched one : List.copyOf(watched)) {
            if (one.isPrefix ? haveKeysChanged : isDue) {
                one.compare();
            }
        }
        if (isDue) {
            nextPollNanos = nowNanos + PERIOD_NANOS;
        }
    }

    /** Returns the latest time at which {@link #poll} must be called. */
    long nextDeadlineNanos() {
        return watched.isEmpty() ? NEVER : nextPollNanos;
    }

    private static String group(String key) {
        return key.substring(0, key.lastIndexOf('.') + 1);
    }

    private static String word(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    private final class Watched {
        final String key;
        final boolean isPrefix;
        final Listener listener;
        SortedMap<String, CmapValue> known = new TreeMap<>();

        Watched(String key, boolean isPrefix, Listener listener) {
            this.key = key;
            this.isPrefix = isPrefix;
            this.listener = listener;
        }

        SortedMap<String, CmapValue> read() {
            SortedMap<String, CmapValue> all = statistics.apply(key);
            if (isPrefix) {
                return all;
            }
            SortedMap<String, CmapValue> one = new TreeMap<>();
            @Nullable CmapValue value = all.get(key);
            if (value != null) {
                one.put(key, value);
            }
            return one;
        }

        void compare() {
            SortedMap<String, CmapValue> before = known;
            known = read();
            if (isPrefix) {
                report(before, known, Cmap.Event.DELETED);
                report(known, before, Cmap.Event.ADDED);
            } else if (before.containsKey(key) && known.containsKey(key) && !known.equals(before)) {
                listener.onChange(key, Cmap.Event.MODIFIED, known.get(key));
            }
        }

        private void report(SortedMap<String, CmapValue> all, SortedMap<String, CmapValue> others, Cmap.Event event) {
            SortedMap<String, CmapValue> inOrder = new TreeMap<>(REPORT_ORDER);
            inOrder.putAll(all);
            inOrder.keySet().removeAll(others.keySet());
            inOrder.forEach((one, value) -> listener.onChange(one, event, value));
        }
    }
}
