package org.quorate.config.key;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.quorate.config.cmap.CmapType;

/** A section of corosync.conf with its keys. */
public final class ConfigSection {
    private final String path;
    private final boolean isRepeated;
    private final List<ConfigKey> keys = new ArrayList<>();

    private ConfigSection(String path, boolean isRepeated) {
        this.path = path;
        this.isRepeated = isRepeated;
    }

    static ConfigSection single(String path) {
        return new ConfigSection(path, false);
    }

    static ConfigSection repeated(String path) {
        return new ConfigSection(path, true);
    }

    ConfigKey number(String name, CmapType type) {
        return new ConfigKey(this, name, type);
    }

    ConfigKey u8(String name) {
        return number(name, CmapType.U8);
    }

    ConfigKey u32(String name) {
        return number(name, CmapType.U32);
    }

    ConfigKey millis(String name) {
        return u32(name).unit("ms");
    }

    ConfigKey text(String name) {
        return new ConfigKey(this, name, CmapType.STRING);
    }

    int add(ConfigKey key) {
        keys.add(key);
        return keys.size() - 1;
    }

    /** Returns the name including the enclosing sections, for example {@code totem.interface}. */
    public String path() {
        return path;
    }

    /** Returns whether there is one such section for each link or node, which the map distinguishes by a number. */
    public boolean isRepeated() {
        return isRepeated;
    }

    /** Returns the keys in the order in which they were described. */
    public List<ConfigKey> keys() {
        return Collections.unmodifiableList(keys);
    }
}
