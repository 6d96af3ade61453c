package org.quorate.config.key;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;

/** The effective values of keys: what a map has, else defaults and formulas (spec 50 §5.1). A view, which changes with the map. */
public final class KeyValues {
    private final Cmap map;
    private final int nodes;
    private final int index;

    private KeyValues(Cmap map, int nodes, int index) {
        this.map = map;
        this.nodes = nodes;
        this.index = index;
    }

    /** @param nodes members on link 0, with which the ring's timeouts grow */
    public static KeyValues of(Cmap map, int nodes) {
        return new KeyValues(map, nodes, 0);
    }

    /** For keys that do not depend on the number of nodes. */
    public static KeyValues of(Cmap map) {
        return of(map, 0);
    }

    /** As with an empty file. */
    public static KeyValues defaults() {
        return of(new Cmap());
    }

    /** The same, with keys of a repeated section taken from the one of this link, or this position in the node list. */
    public KeyValues at(int number) {
        return new KeyValues(map, nodes, number);
    }

    int nodes() {
        return nodes;
    }

    int index() {
        return index;
    }

    /** What the map calls the key. */
    public String path(Key key) {
        return key.section().isRepeated() ? key.section().path() + '.' + index + '.' + key.name() : key.path();
    }

    /** What the map has, unless that stands for the default. A client can store a value of another type, which does. */
    public @Nullable CmapValue given(Key key) {
        CmapValue value = map.get(path(key));
        if (value == null || value.type() != key.type()) {
            return null;
        }
        boolean isDefault = key.isFlag() ? !key.knows(value.asString()) : key.isZeroDefault() && value.asLong() == 0;
        return isDefault ? null : value;
    }

    /** {@code null} if it is not given, and keys alone make no default. */
    public @Nullable CmapValue value(Key key) {
        CmapValue given = given(key);
        CmapValue value = given != null ? given : key.defaultIn(this);
        long increase = increase(key);
        return value == null || increase == 0 ? value : CmapValue.ofInteger(key.type(), value.asLong() + increase);
    }

    /** What {@link #value} has beyond the given or default number. */
    public long increase(Key key) {
        return key.increaseIn(this);
    }

    /** Of a number or a flag; 0 if it has no value. */
    public long number(Key key) {
        CmapValue value = value(key);
        if (value == null) {
            return 0;
        }
        if (key.isFlag()) {
            return value.asString().equals("yes") ? 1 : 0;
        }
        return value.asLong();
    }

    /** As {@link #number}, cut to the range of an int. */
    public int integer(Key key) {
        return Math.clamp(number(key), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /** Of a flag, or a number that switches something on. */
    public boolean isOn(Key key) {
        return number(key) != 0;
    }

    /** Empty if it has no value. */
    public String text(Key key) {
        CmapValue value = value(key);
        return value == null ? "" : value.text();
    }

    /** The first value outside of repeated sections that is beyond its limits, or {@code null} (spec 50 §5.5 rows 13 to 22). */
    public @Nullable ConfigurationError violation() {
        // the one key that the original checks out of its turn
        return Stream.concat(Stream.of(TotemKeys.MAX_NETWORK_DELAY_MS), Keys.all())
                .filter(key -> !key.section().isRepeated())
                .flatMap(key -> key.violationsIn(this))
                .findFirst()
                .orElse(null);
    }

    /** Each way in which this value is beyond its limits. */
    public List<ConfigurationError> violations(Key key) {
        return key.violationsIn(this).toList();
    }

    /** Writes what is published of a section into the map, below {@code runtime.config.} (spec 50 §10). */
    public void publish(Section section) {
        for (Key key : section.keys()) {
            CmapValue value = key.isFlag() ? CmapValue.u32(integer(key)) : value(key);
            if (key.isPublished() && value != null) {
                map.set("runtime.config." + path(key), value);
            }
        }
    }
}
