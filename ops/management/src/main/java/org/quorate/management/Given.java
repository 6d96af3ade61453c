package org.quorate.management;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parameters that a {@link Signature} has checked. */
public final class Given {
    private final Map<String, String> values;

    Given(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Empty if it is not given. */
    public String text(String name) {
        return values.getOrDefault(name, "");
    }

    public int number(String name, int absent) {
        return has(name) ? Integer.parseInt(text(name)) : absent;
    }

    public boolean isOn(String name) {
        return text(name).matches("(?i)1|on|yes|true");
    }

    /** By number. */
    public SortedMap<Integer, GivenLink> links() {
        SortedMap<Integer, GivenLink> links = new TreeMap<>();
        matching("link[0-7]").forEach((name, value) -> links.put(name.charAt(4) - '0', GivenLink.of(value)));
        return links;
    }

    /** Of {@link #links}. */
    public SortedMap<Integer, String> addresses() {
        SortedMap<Integer, String> addresses = new TreeMap<>();
        links().forEach((number, link) -> addresses.put(number, link.address()));
        return addresses;
    }

    /** A copy of those whose names fit a regular expression. */
    public Map<String, String> matching(String names) {
        Map<String, String> some = new TreeMap<>(values);
        some.keySet().removeIf(name -> !name.matches(names));
        return some;
    }
}
