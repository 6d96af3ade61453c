package org.quorate.config.key;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;

/**
 * A live view of the effective values of keys: the value in the map if there is one, otherwise the default or the
 * derived value (spec 50 §5.1).
 */
public final class ConfigKeyValues {
    private final Cmap map;
    private final int nodes;
    private final int index;

    private ConfigKeyValues(Cmap map, int nodes, int index) {
        this.map = map;
        this.nodes = nodes;
        this.index = index;
    }

    /**
     * Creates a view of a map.
     *
     * @param nodes the number of members on link 0, with which the ring's timeouts grow
     */
    public static ConfigKeyValues of(Cmap map, int nodes) {
        return new ConfigKeyValues(map, nodes, 0);
    }

    /** Creates a view for keys that do not depend on the number of nodes. */
    public static ConfigKeyValues of(Cmap map) {
        return of(map, 0);
    }

    /**
     * Creates a view of a few unsigned keys, for a caller that does not depend on the rest of the file being valid.
     *
     * @param texts returns a key's value as the file has it, or {@code null} if it is not set
     * @throws IllegalArgumentException if a value is not a number; the message names the key
     */
    public static ConfigKeyValues ofNumbers(
            List<ConfigKey> keys, Function<ConfigKey, @Nullable String> texts, int nodes) {
        Cmap map = new Cmap();
        for (ConfigKey key : keys) {
            String text = texts.apply(key);
            if (text != null) {
                map.set(key.path(), CmapValue.ofInteger(key.type(), parseUnsigned(key.path(), text)));
            }
        }
        return of(map, nodes);
    }

    /**
     * Parses an unsigned 32-bit number.
     *
     * @throws IllegalArgumentException if the text is anything else; the message names the key
     */
    public static long parseUnsigned(String key, String text) {
        try {
            return Integer.toUnsignedLong(Integer.parseUnsignedInt(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(key + " is '" + text + "', which is not a number", e);
        }
    }

    /** Returns the values of an empty file. */
    public static ConfigKeyValues defaults() {
        return of(new Cmap());
    }

    /**
     * Returns a view that reads the keys of a repeated section from the one with this link number or node list
     * position.
     */
    public ConfigKeyValues at(int number) {
        return new ConfigKeyValues(map, nodes, number);
    }

    int nodes() {
        return nodes;
    }

    int index() {
        return index;
    }

    /** Returns the name of the key in the map. */
    public String path(ConfigKey key) {
        return key.section().isRepeated() ? key.section().path() + '.' + index + '.' + key.name() : key.path();
    }

    /**
     * Returns the value in the map, or {@code null} if it is absent or stands for the default. A value of the wrong
     * type, which a client can store, stands for the default.
     */
    public @Nullable CmapValue given(ConfigKey key) {
        CmapValue value = map.get(path(key));
        if (value == null || value.type() != key.type()) {
            return null;
        }
        boolean isDefault = key.isFlag() ? !key.knows(value.asString()) : key.isZeroDefault() && value.asLong() == 0;
        return isDefault ? null : value;
    }

    /**
     * Returns the effective value, or {@code null} if the key is not set and its default cannot be derived from keys
     * alone.
     */
    public @Nullable CmapValue value(ConfigKey key) {
        CmapValue given = given(key);
        CmapValue value = given != null ? given : key.defaultIn(this);
        long increase = increase(key);
        return value == null || increase == 0 ? value : CmapValue.ofInteger(key.type(), value.asLong() + increase);
    }

    /** Returns the amount that {@link #value} adds to the configured or default number. */
    public long increase(ConfigKey key) {
        return key.increaseIn(this);
    }

    /** Returns the value of a number or a flag, or 0 if the key has no value. */
    public long number(ConfigKey key) {
        CmapValue value = value(key);
        if (value == null) {
            return 0;
        }
        if (key.isFlag()) {
            return value.asString().equals("yes") ? 1 : 0;
        }
        return value.asLong();
    }

    /** Returns {@link #number}, limited to the range of an int. */
    public int integer(ConfigKey key) {
        return Math.clamp(number(key), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /** Returns whether a flag, or a number that acts as a switch, is on. */
    public boolean isOn(ConfigKey key) {
        return number(key) != 0;
    }

    /** Returns the value as text, or an empty string if the key has no value. */
    public String text(ConfigKey key) {
        CmapValue value = value(key);
        return value == null ? "" : value.text();
    }

    /** Returns the first out-of-range value outside repeated sections, or {@code null} (spec 50 §5.5 rows 13 to 22). */
    public @Nullable ConfigurationError violation() {
        // This is the only key that corosync checks out of order.
        return Stream.concat(Stream.of(TotemKeys.MAX_NETWORK_DELAY_MS), ConfigKeyRegistry.all())
                .filter(key -> !key.section().isRepeated())
                .flatMap(key -> key.violationsIn(this))
                .findFirst()
                .orElse(null);
    }

    /** Returns an error for each limit that this key's value violates. */
    public List<ConfigurationError> violations(ConfigKey key) {
        return key.violationsIn(this).toList();
    }

    /** Writes the published keys of a section into the map, under {@code runtime.config.} (spec 50 §10). */
    public void publish(ConfigSection section) {
        for (ConfigKey key : section.keys()) {
            CmapValue value = key.isFlag() ? CmapValue.u32(integer(key)) : value(key);
            if (key.isPublished() && value != null) {
                map.set("runtime.config." + path(key), value);
            }
        }
    }
}
