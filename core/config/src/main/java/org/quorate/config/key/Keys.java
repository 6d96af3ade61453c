package org.quorate.config.key;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All keys that are described. The original stores any other as text, and so does Quorate. */
public final class Keys {
    /** In the order of the manual and of a reload's notices (spec 50 §8.3). */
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

    /** @param path as {@link Key#path} */
    public static @Nullable Key find(String path) {
        return DeviceKeys.isExec(path) ? DeviceKeys.HEURISTICS_EXEC : BY_PATH.get(path);
    }

    /** Of the keys that a reload treats so. */
    public static List<String> paths(Reload reload) {
        return all().filter(key -> key.reload() == reload).map(Key::path).toList();
    }
}
