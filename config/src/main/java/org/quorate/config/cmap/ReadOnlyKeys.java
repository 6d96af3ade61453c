package org.quorate.config.cmap;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.config.key.Key;
import org.quorate.config.key.Keys;

/** Which keys clients may not write (spec 50 §9, spec 30 §7.3). */
final class ReadOnlyKeys {
    private static final List<String> PREFIXES = List.of(
            "internal_configuration.",
            "runtime.services.",
            "runtime.config.",
            "runtime.totem.",
            "uidgid.config.",
            "system.",
            "nodelist.");

    private final Set<String> keys = new HashSet<>(
            List.of("config.reload_in_progress", "config.totemconfig_reload_in_progress", "nodelist.local_node_pos"));

    void add(String key) {
        keys.add(key);
    }

    boolean contains(String key) {
        Key described = Keys.find(key);
        return keys.contains(key)
                || (described != null && described.isReadOnly())
                || PREFIXES.stream().anyMatch(key::startsWith);
    }
}
