package org.quorate.ha.config;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ResourceType;

/**
 * One section of a configuration file (spec 75 §2.1).
 *
 * @param id the text after the colon of the header
 * @param properties the values as they are written, except that the comment of a rule is decoded; booleans are "0" and "1"
 */
public record Section(String type, String id, SortedMap<String, String> properties) {
    public Section {
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
    }

    /** Returns a section without properties. */
    public static Section of(String type, String id) {
        return new Section(type, id, new TreeMap<>());
    }

    public Optional<String> get(String key) {
        return Optional.ofNullable(properties.get(key));
    }

    public boolean flag(String key, boolean absent) {
        return get(key).map("1"::equals).orElse(absent);
    }

    /** Returns the value of a key whose values are checked to be integers. */
    public int number(String key, int absent) {
        return get(key).map(Integer::valueOf).orElse(absent);
    }

    /** Returns the property of this resource, or else the default of its type, which may be empty. */
    public String value(ResourceOption option) {
        return get(option.key())
                .orElseGet(() -> ResourceType.find(type)
                        .map(known -> known.defaultOf(option))
                        .orElse(option.usualDefault()));
    }

    public Section with(String key, String value) {
        SortedMap<String, String> changed = new TreeMap<>(properties);
        changed.put(key, value);
        return new Section(type, id, changed);
    }

    public Section without(String key) {
        SortedMap<String, String> changed = new TreeMap<>(properties);
        changed.remove(key);
        return new Section(type, id, changed);
    }
}
