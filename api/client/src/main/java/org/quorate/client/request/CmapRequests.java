package org.quorate.client.request;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.client.ClusterMap;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.ipc.message.CmapMessages;
import org.quorate.ipc.message.HandleRequest;
import org.quorate.ipc.message.HandleResponse;
import org.quorate.ipc.message.IpcMessage;
import org.quorate.ipc.message.NumberRequest;

/** The requests of the service cmap (spec 40 §11). A key has at most {@link ClusterMap#MAX_KEY_BYTES} bytes. */
public final class CmapRequests<E extends Exception> {
    /** The two maps of a node. */
    public enum MapKind {
        CONFIGURATION,
        STATISTICS
    }

    private final IpcServiceCaller<E> calls;

    /** Creates requests that address the configuration map until {@link #select} is called. */
    public CmapRequests(IpcServiceCaller<E> calls) {
        this.calls = calls;
    }

    /** Chooses the map of all later requests on this connection. */
    public void select(MapKind map) throws E {
        calls.call(
                "selecting the map",
                new NumberRequest(CmapMessages.SET_CURRENT_MAP, map == MapKind.CONFIGURATION ? 0 : 1));
    }

    /** Returns the value, or {@code null} if there is no such key. */
    public @Nullable CmapValue get(String key) throws E {
        Optional<CmapMessages.GetResponse> answer = calls.callUnless(
                StatusCode.NOT_EXIST,
                "reading " + key,
                new CmapMessages.Get(checked(key), CmapValue.MAX_BYTES + 1),
                CmapMessages.GetResponse::decode);
        return answer.isEmpty()
                ? null
                : value(key, answer.get().type(), answer.get().value());
    }

    /** Returns the value as text, or {@code absent} if there is no such key. */
    public String text(String key, String absent) throws E {
        CmapValue value = get(key);
        return value == null ? absent : value.text();
    }

    /** Returns the keys with a prefix, in the node's order. */
    public List<String> keys(String prefix) throws E {
        String what = "listing " + prefix;
        long handle = calls.call(
                        what,
                        new CmapMessages.KeyRequest(CmapMessages.ITERATION_INITIALIZE, checked(prefix)),
                        HandleResponse::decode)
                .handle();
        IpcMessage next = new HandleRequest(CmapMessages.ITERATION_NEXT, handle);
        List<String> keys = new ArrayList<>();
        boolean complete = false;
        try {
            while (!complete) {
                Optional<CmapMessages.IterationNextResponse> found = calls.callUnless(
                        StatusCode.NO_SECTIONS, what, next, CmapMessages.IterationNextResponse::decode);
                if (found.isPresent()) {
                    keys.add(found.get().key());
                } else {
                    complete = true;
                }
            }
        } finally {
            if (complete || calls.outlivesFailures()) {
                calls.call(what, new HandleRequest(CmapMessages.ITERATION_FINALIZE, handle));
            }
        }
        return keys;
    }

    /**
     * Returns the entries with a prefix. The result is not a snapshot: a key that is deleted during the call is
     * omitted.
     */
    public SortedMap<String, CmapValue> entries(String prefix) throws E {
        SortedMap<String, CmapValue> entries = new TreeMap<>();
        for (String key : keys(prefix)) {
            CmapValue value = get(key);
            if (value != null) {
                entries.put(key, value);
            }
        }
        return entries;
    }

    public void set(String key, CmapValue value) throws E {
        calls.call(
                "setting " + key,
                new CmapMessages.Set(checked(key), value.type().number(), value.toBytes()));
    }

    /** Deletes a key. The node refuses with {@link StatusCode#NOT_EXIST} if there is none. */
    public void delete(String key) throws E {
        calls.call("deleting " + key, new CmapMessages.KeyRequest(CmapMessages.DELETE, checked(key)));
    }

    /** Subscribes this connection to some kinds of change, and returns the handle for {@link #untrack}. */
    public long track(String key, boolean prefix, Cmap.Event... events) throws E {
        return track(key, prefix, 0, events);
    }

    /** Subscribes like the other overload. The node repeats {@code instance} in each event of this subscription. */
    public long track(String key, boolean prefix, long instance, Cmap.Event... events) throws E {
        int bits = prefix ? CmapMessages.TrackAdd.PREFIX : 0;
        for (Cmap.Event event : events) {
            bits |= bit(event);
        }
        return calls.call(
                        "tracking " + key,
                        new CmapMessages.TrackAdd(checked(key), bits, instance),
                        HandleResponse::decode)
                .handle();
    }

    public void untrack(String key, long handle) throws E {
        calls.call("untracking " + key, new HandleRequest(CmapMessages.TRACK_DELETE, handle));
    }

    /** Decodes the values of an event and hands them to a tracker. */
    public void dispatch(CmapMessages.Notify change, Cmap.Tracker tracker) throws E {
        String key = change.key();
        for (Cmap.Event event : Cmap.Event.values()) {
            if (bit(event) == change.event()) {
                tracker.onChange(
                        event,
                        key,
                        event == Cmap.Event.DELETED ? null : value(key, change.newType(), change.newValue()),
                        event == Cmap.Event.ADDED ? null : value(key, change.oldType(), change.oldValue()));
            }
        }
    }

    private static int bit(Cmap.Event event) {
        return switch (event) {
            case ADDED -> CmapMessages.TrackAdd.ADDS;
            case MODIFIED -> CmapMessages.TrackAdd.MODIFIES;
            case DELETED -> CmapMessages.TrackAdd.DELETES;
        };
    }

    private @Nullable CmapValue value(String key, int type, byte[] bytes) throws E {
        if (type == 0) {
            return null;
        }
        try {
            return CmapValue.ofBytes(CmapType.ofNumber(type), bytes);
        } catch (IllegalArgumentException senseless) {
            throw calls.failure(
                    StatusCode.MESSAGE_ERROR,
                    "the value of " + key + " is malformed: " + senseless.getMessage(),
                    senseless);
        }
    }

    private String checked(String key) throws E {
        if (key.getBytes(StandardCharsets.UTF_8).length > ClusterMap.MAX_KEY_BYTES) {
            throw calls.failure(
                    StatusCode.NAME_TOO_LONG, "a key may have at most " + ClusterMap.MAX_KEY_BYTES + " bytes", null);
        }
        return key;
    }
}
