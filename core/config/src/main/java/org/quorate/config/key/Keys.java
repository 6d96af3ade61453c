package org.quorate.config.key;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The registry of all described keys. corosync stores any other key as text, and so does Quorate. */
public final class Keys {
    /** All sections, in the order of the manual and of a reload's notices (spec 50 §8.3). */
    public static final List<Section> SECTIONS = List.of(
            TotemKeys.TOTEM,
            LinkKeys.INTERFACE,
            NodeKeys.NODE,
            QuorumKeys.QUORUM,
            QuorumKeys.DEVICE,
            DeviceKeys.NET,
            DeviceKeys.HEURISTICS,
            ProcessKeys.LOGGING,
            ProcessKeys.SYSTEM,
            ProcessKeys.RESOURCES,
            ProcessKeys.UIDGID,
            ProcessKeys.QUORATE);

    private static final Map<String, Key> BY_PATH = all().collect(Collectors.toMap(Key::path, key -> key));

    private Keys() {}

    public static Stream<Key> all() {
        return SECTIONS.stream().flatMap(section -> section.keys().stream());
    }

    /**
     * Returns the description of a key, or {@code null}.
     *
     * @param path the key in the form of {@link Key#path}
     */
    public static @Nullable Key find(String path) {
        return DeviceKeys.isExec(path) ? DeviceKeys.HEURISTICS_EXEC : BY_PATH.get(path);
    }

    /** Returns the paths of the keys with this reload behavior. */
    public static List<String> paths(Reload reload) {
        return all().filter(key -> key.reload() == reload).map(Key::path).toList();
    }
}
