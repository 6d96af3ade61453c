package org.quorate.tools.libqb;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess.CmapMap;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.ipc.message.CmapMessages;

/** One of the daemon's two maps, over a connection of its own (spec 40 §11). */
public final class RemoteMap {
    private static final int MAX_KEY_BYTES = 255;
    private static final int STATISTICS = 1;

    private final ServiceChannel channel;

    RemoteMap(ServiceChannel channel, CmapMap map) throws ClusterAccessException {
        this.channel = channel;
        if (map == CmapMap.STATS) {
            channel.call(new CmapMessages.SetCurrentMap(STATISTICS));
        }
    }

    /** The value, or {@code null} if there is no such key. */
    public @Nullable CmapValue get(String key) throws ClusterAccessException {
        CmapMessages.GetResponse answer = channel.callUnless(
                StatusCode.NOT_EXIST,
                new CmapMessages.Get(checked(key), CmapValue.MAX_BYTES + 1),
                CmapMessages.GetResponse::decode);
        return answer == null ? null : value(key, answer.type(), answer.value());
    }

    /** The value as it is printed, or {@code absent}. */
    public String text(String key, String absent) throws ClusterAccessException {
        CmapValue value = get(key);
        return value == null ? absent : value.text();
    }

    public List<String> keys(String prefix) throws ClusterAccessException {
        CmapMessages.HandleResponse iteration = channel.call(
                new CmapMessages.KeyRequest(CmapMessages.ITERATION_INITIALIZE, checked(prefix)),
                CmapMessages.HandleResponse::decode);
        CmapMessages.HandleRequest next =
                new CmapMessages.HandleRequest(CmapMessages.ITERATION_NEXT, iteration.handle());
        List<String> keys = new ArrayList<>();
        while (true) {
            CmapMessages.IterationNextResponse found =
                    channel.callUnless(StatusCode.NO_SECTIONS, next, CmapMessages.IterationNextResponse::decode);
            if (found == null) {
                channel.call(new CmapMessages.HandleRequest(CmapMessages.ITERATION_FINALIZE, iteration.handle()));
                return keys;
            }
            keys.add(found.key());
        }
    }

    SortedMap<String, CmapValue> entries(String prefix) throws ClusterAccessException {
        SortedMap<String, CmapValue> entries = new TreeMap<>();
        for (String key : keys(prefix)) {
            CmapValue value = get(key);
            if (value != null) {
                entries.put(key, value);
            }
        }
        return entries;
    }

    public void set(String key, CmapValue value) throws ClusterAccessException {
        channel.call(new CmapMessages.Set(checked(key), value.type().number(), value.toBytes()));
    }

    void delete(String key) throws ClusterAccessException {
        channel.call(new CmapMessages.KeyRequest(CmapMessages.DELETE, checked(key)));
    }

    /**
     * Has changes told to the tracker of {@link LibqbAccess#watch}.
     *
     * @return what {@link #untrack} takes
     */
    public long track(String key, boolean prefix, Cmap.Event... events) throws ClusterAccessException {
        int bits = prefix ? CmapMessages.TrackAdd.PREFIX : 0;
        for (Cmap.Event event : events) {
            bits |= bit(event);
        }
        return channel.call(new CmapMessages.TrackAdd(checked(key), bits, 0), CmapMessages.HandleResponse::decode)
                .handle();
    }

    public void untrack(long handle) throws ClusterAccessException {
        channel.call(new CmapMessages.HandleRequest(CmapMessages.TRACK_DELETE, handle));
    }

    void listen(Cmap.Tracker tracker, Consumer<ClusterAccessException> ended) {
        channel.listen(CmapMessages.NOTIFY_EVENT, CmapMessages.Notify::decode, change -> tell(tracker, change), ended);
    }

    private static void tell(Cmap.Tracker tracker, CmapMessages.Notify change) throws ClusterAccessException {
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

    private static @Nullable CmapValue value(String key, int type, byte[] bytes) throws ClusterAccessException {
        if (type == 0) {
            return null;
        }
        try {
            return CmapValue.ofBytes(CmapType.ofNumber(type), bytes);
        } catch (IllegalArgumentException senseless) {
            throw new ClusterAccessException(
                    StatusCode.MESSAGE_ERROR,
                    "the value of " + key + " makes no sense: " + senseless.getMessage(),
                    senseless);
        }
    }

    private static String checked(String key) throws ClusterAccessException {
        if (key.getBytes(StandardCharsets.UTF_8).length > MAX_KEY_BYTES) {
            throw new ClusterAccessException(StatusCode.NAME_TOO_LONG, "a key has up to " + MAX_KEY_BYTES + " bytes");
        }
        return key;
    }
}
