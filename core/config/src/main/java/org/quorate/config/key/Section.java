package org.quorate.config.key;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.quorate.config.cmap.CmapType;

/** A section of corosync.conf with its keys. */
public final class Section {
    private final String path;
    private final boolean isRepeated;
    private final List<Key> keys = new ArrayList<>();

    private Section(String path, boolean isRepeated) {
        this.path = path;
        this.isRepeated = isRepeated;
    }

    static Section single(String path) {
        return new Section(path, false);
    }

    static Section repeated(String path) {
        return new Section(path, true);
    }

    Key number(String name, CmapType type) {
        return new Key(this, name, type);
    }

    Key u8(String name) {
        return number(name, CmapType.U8);
    }

    Key u32(String name) {
        return number(name, CmapType.U32);
    }

    Key millis(String name) {
        return u32(name).unit("ms");
    }

    Key text(String name) {
        return new Key(this, name, CmapType.STRING);
    }

    int add(Key key) {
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
    public List<Key> keys() {
        return Collections.unmodifiableList(keys);
    }
}
