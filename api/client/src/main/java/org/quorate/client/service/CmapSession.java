package org.quorate.client.service;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.base.StatusCode;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterMap;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.MapListener;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.Subscription;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.ipc.message.CmapMessages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link ClusterMap} with the cmap service (spec 40 §11). */
final class CmapSession implements ClusterMap, ServiceListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CmapSession.class);

    private final CmapRequests.MapKind mapKind;
    private final ServiceSession session;
    private final CmapRequests<ClusterException> requests;
    private final Map<Long, Tracker> trackers = new ConcurrentHashMap<>();
    private final AtomicLong instances = new AtomicLong();

    CmapSession(NodeEndpoint endpoint, ConnectOptions options, CmapRequests.MapKind mapKind) {
        this.mapKind = mapKind;
        this.session = new ServiceSession(endpoint, CorosyncService.CMAP, options, this);
        this.requests = new CmapRequests<>(session);
    }

    CmapSession open() {
        session.open();
        return this;
    }

    @Override
    public void connected() {
        requests.select(mapKind);
        trackers.forEach((instance, tracker) -> {
            tracker.handle = add(instance, tracker);
            tracker.callListener(MapListener::onGap);
        });
    }

    @Override
    public void event(int id, byte[] buffer, int length) {
        if (id != CmapMessages.NOTIFY_EVENT) {
            return;
        }
        CmapMessages.Notify event = CmapMessages.Notify.decode(buffer, 0, length);
        if (event == null) {
            throw new ClusterException("the node sent a malformed cmap event of " + length + " bytes");
        }
        Tracker tracker = trackers.get(event.instance());
        if (tracker != null) {
            requests.dispatch(
                    event,
                    (_, key, now, before) -> tracker.callListener(
                            listener -> listener.onChange(key, Optional.ofNullable(now), Optional.ofNullable(before))));
        }
    }

    @Override
    public void lost(ClusterException cause) {
        // The listeners are notified after the reconnect.
    }

    // ---- Keys

    @Override
    public Optional<CmapValue> get(String key) {
        checkKey(key);
        return Optional.ofNullable(requests.get(key));
    }

    @Override
    public SortedMap<String, CmapValue> entries(String prefix) {
        checkLength(prefix);
        return requests.entries(prefix);
    }

    @Override
    public void put(String key, CmapValue value) {
        checkKey(key);
        requests.set(key, value);
    }

    @Override
    public boolean remove(String key) {
        checkKey(key);
        try {
            requests.delete(key);
            return true;
        } catch (RequestRefusedException e) {
            if (e.status() == StatusCode.NOT_EXIST) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void increment(String key) {
        checkKey(key);
        session.call("incrementing " + key, new CmapMessages.Adjust(key, 1));
    }

    @Override
    public void decrement(String key) {
        checkKey(key);
        session.call("decrementing " + key, new CmapMessages.Adjust(key, -1));
    }

    private static void checkKey(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("a key must not be empty");
        }
        checkLength(key);
    }

    private static void checkLength(String key) {
        int bytes = key.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key may have at most " + MAX_KEY_BYTES + " bytes, not " + bytes + ": " + key);
        }
    }

    // ---- Tracking

    @Override
    public Subscription track(String key, MapListener listener) {
        checkKey(key);
        return track(new Tracker(key, false, listener));
    }

    @Override
    public Subscription trackPrefix(String prefix, MapListener listener) {
        checkLength(prefix);
        return track(new Tracker(prefix, true, listener));
    }

    private Subscription track(Tracker tracker) {
        long instance = instances.incrementAndGet();
        trackers.put(instance, tracker);
        boolean done = false;
        try {
            tracker.handle = add(instance, tracker);
            done = true;
        } finally {
            if (!done) {
                trackers.remove(instance);
            }
        }
        return () -> untrack(instance);
    }

    private long add(long instance, Tracker tracker) {
        return requests.track(tracker.key, tracker.isPrefix, instance, Cmap.Event.values());
    }

    private void untrack(long instance) {
        Tracker tracker = trackers.remove(instance);
        if (tracker == null) {
            return;
        }
        try {
            requests.untrack(tracker.key, tracker.handle);
        } catch (ClusterUnavailableException gone) {
            // The tracking ended with the connection.
        } catch (ClusterException e) {
            if (!session.isClosed()) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        session.close();
    }

    private static final class Tracker {
        final String key;
        final boolean isPrefix;
        final MapListener listener;
        volatile long handle;

        Tracker(String key, boolean isPrefix, MapListener listener) {
            this.key = key;
            this.isPrefix = isPrefix;
            this.listener = listener;
        }

        /**
         * Calls the listener. Other callers share the map, so a failing listener ends neither the connection nor the
         * tracking.
         */
        void callListener(Consumer<MapListener> call) {
            try {
                call.accept(listener);
            } catch (RuntimeException e) {
                LOG.error(
                        "A listener for key {} threw an exception; it will be called again at the next change", key, e);
            }
        }
    }
}
