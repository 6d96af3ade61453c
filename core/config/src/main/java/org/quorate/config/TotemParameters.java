package org.quorate.config;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.ReloadBehavior;
import org.quorate.config.key.TotemKeys;

/**
 * The settings of the Totem layer: the effective numbers and flags of {@link TotemKeys}, which are all derived together
 * (spec 20 §9.1, spec 50 §5.1).
 */
public final class TotemParameters {
    private static final List<ConfigKey> KEYS = TotemKeys.TOTEM.keys();

    /** The values, indexed by {@link ConfigKey#position} because the ring reads them at every token. */
    private final int[] values;

    private TotemParameters(ToIntFunction<ConfigKey> value) {
        values = KEYS.stream()
                .mapToInt(key -> isParameter(key) ? value.applyAsInt(key) : 0)
                .toArray();
    }

    private static boolean isParameter(ConfigKey key) {
        return key.isFlag() || key.type().isInteger();
    }

    public static TotemParameters of(ConfigKeyValues configured) {
        return new TotemParameters(configured::integer);
    }

    /**
     * Returns the settings of a file that has this many nodes and these keys. Nothing is validated.
     *
     * @param given the configured numbers, with 1 or 0 for flags
     */
    public static TotemParameters of(int nodes, Map<ConfigKey, Integer> given) {
        Cmap map = new Cmap();
        given.forEach((key, value) -> map.set(
                key.path(),
                key.isFlag() ? CmapValue.string(value == 0 ? "no" : "yes") : CmapValue.ofInteger(key.type(), value)));
        return of(ConfigKeyValues.of(map, nodes));
    }

    /** Returns a copy with the new values of those keys that can change while a node is running. */
    public TotemParameters changedTo(ConfigKeyValues configured) {
        return new TotemParameters(key -> key.reload() == ReloadBehavior.AT_ONCE ? configured.integer(key) : get(key));
    }

    /**
     * Returns the value in the key's unit, limited to the range of an int.
     *
     * @param key a numeric key of {@link TotemKeys}
     */
    public int get(ConfigKey key) {
        return values[key.position()];
    }

    /**
     * Returns whether a flag is set.
     *
     * @param key a flag of {@link TotemKeys}
     */
    public boolean isOn(ConfigKey key) {
        return get(key) != 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TotemParameters that && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return KEYS.stream()
                .filter(TotemParameters::isParameter)
                .map(key -> key.name() + '=' + get(key))
                .toList()
                .toString();
    }
}
