package org.quorate.management;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The parameters of a command or request, validated by a {@link ParameterSchema}. */
public final class ValidatedParameters {
    private final Map<String, String> values;

    ValidatedParameters(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns the value of a parameter, or an empty string if it is absent. */
    public String text(String name) {
        return values.getOrDefault(name, "");
    }

    public int number(String name, int absent) {
        return has(name) ? Integer.parseInt(text(name)) : absent;
    }

    public long longNumber(String name, long absent) {
        return has(name) ? Long.parseLong(text(name)) : absent;
    }

    public boolean isOn(String name) {
        return text(name).matches("(?i)1|on|yes|true");
    }

    /** Returns the {@code linkN} parameters by link number. */
    public SortedMap<Integer, LinkArgument> links() {
        SortedMap<Integer, LinkArgument> links = new TreeMap<>();
        matching("link[0-7]").forEach((name, value) -> links.put(name.charAt(4) - '0', LinkArgument.of(value)));
        return links;
    }

    /** Returns the address of each of the {@link #links} by link number. */
    public SortedMap<Integer, String> addresses() {
        SortedMap<Integer, String> addresses = new TreeMap<>();
        links().forEach((number, link) -> addresses.put(number, link.address()));
        return addresses;
    }

    /** Returns a copy of the parameters whose names match a regular expression. */
    public Map<String, String> matching(String names) {
        Map<String, String> some = new TreeMap<>(values);
        some.keySet().removeIf(name -> !name.matches(names));
        return some;
    }
}
