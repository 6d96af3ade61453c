package org.quorate.ha.config;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.lease.LeaseTimes;

/** Checks and converts the values of the properties of section files (spec 75 §2.1). */
public final class PropertyValues {
    /** The greatest length of a comment, in characters. */
    public static final int MAX_COMMENT_LENGTH = 4096;

    /** In the file, a character takes up to three bytes of UTF-8, and each byte is written as {@code %XX}. */
    private static final int MAX_ENCODED_CHARACTER = 9;

    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(:[0-9]{1,9})?");
    private static final Pattern SERVICE = Pattern.compile("[a-z]+:\\S+");

    private PropertyValues() {}

    /**
     * Returns the value as a {@link Section} holds it.
     *
     * @throws HaException with the reason if the key cannot have this value
     */
    public static String check(String type, String key, String value) {
        switch (key) {
            case "disable", "failback", "nofailback", "restricted", "strict", "lease-in-vms" -> {
                require(value.matches("[01]?"), "type check ('boolean') failed - got '" + value + "'");
                return value.isEmpty() ? "1" : value;
            }
            case "max_relocate", "max_restart" -> {
                require(value.matches("[+-]?[0-9]{1,9}"), "type check ('integer') failed - got '" + value + "'");
                require(Integer.parseInt(value) >= 0, "value must have a minimum value of 0");
            }
            case "state" -> requireOneOf(value, "started", "stopped", "enabled", "disabled", "ignored");
            case "affinity" -> requireOneOf(value, "positive", "negative");
            case "group" ->
                SectionFormat.refuseId("group", value)
                        .ifPresent(reason -> require(false, "invalid format - " + reason));
            case ServiceOptions.ON_ISOLATION -> {
                requireOneOf(value, "auto", "freeze", "kill", "reset");
                require(
                        !value.equals("freeze")
                                || !(type.equals(ServiceIds.ADDRESS_TYPE) || type.equals(ServiceIds.OCF_TYPE)),
                        "only a unit or a guest can be frozen; use kill or reset");
            }
            case "after" -> {
                requireList(value, SERVICE, "ha resource id");
                require(list(value).stream().allMatch(ServiceIds::isHostService), "a guest cannot be a prerequisite");
            }
            case "check" -> {
                requireLength(value);
                HealthCheck _ = HealthCheck.parse(value);
            }
            case "params" -> {
                requireLength(value);
                require(
                        !AgentParameters.parse(value).containsKey("action") || !type.equals("node"),
                        "the manager sets the action itself");
            }
            case "check-timeout" -> requireNumber(value, 1, 60);
            case "check-failures" -> requireNumber(value, 1, 100);
            case "ready-timeout" -> requireNumber(value, 1, 3600);
            case "delay" -> requireNumber(value, 0, 300);
            case "lease-port" -> requireNumber(value, 1, 65_535);
            case "failover-time" -> {
                if (!value.equals("off")) {
                    requireNumber(value, LeaseTimes.MIN_FAILOVER_SECONDS, LeaseTimes.MAX_FAILOVER_SECONDS);
                }
            }
            case "interface" ->
                require(
                        value.matches("[A-Za-z0-9_][A-Za-z0-9_.-]{0,14}"),
                        "'" + value + "' is not the name of an interface");
            case "agent" -> {
                boolean isOcf = type.equals(ServiceIds.OCF_TYPE);
                require(
                        value.matches(isOcf ? "\\w[\\w.-]{0,63}:\\w[\\w.-]{0,63}" : "fence_[\\w-]{1,63}"),
                        "'" + value + "' is not the name of an agent, such as "
                                + (isOcf ? "heartbeat:Filesystem" : "fence_ipmilan"));
            }
            case "nodes" -> requireList(value, NODE, "node");
            case "resources" -> requireList(value, SERVICE, "ha resource id");
            default ->
                require(
                        value.length() <= MAX_ENCODED_CHARACTER * MAX_COMMENT_LENGTH,
                        "value may only be " + MAX_COMMENT_LENGTH + " characters long");
        }
        return value;
    }

    private static void requireLength(String value) {
        require(value.length() <= MAX_COMMENT_LENGTH, "value may only be " + MAX_COMMENT_LENGTH + " characters long");
    }

    private static void requireNumber(String value, int least, int most) {
        require(
                value.matches("[0-9]{1,9}") && Integer.parseInt(value) >= least && Integer.parseInt(value) <= most,
                "value must be a whole number from " + least + " to " + most + ", not '" + value + "'");
    }

    private static void requireOneOf(String value, String... allowed) {
        require(
                List.of(allowed).contains(value),
                "value '" + value + "' does not have a value in the enumeration '" + String.join(", ", allowed) + "'");
    }

    private static void requireList(String value, Pattern item, String what) {
        require(!list(value).isEmpty(), "got undefined value");
        require(
                list(value).stream().allMatch(item.asMatchPredicate()),
                "invalid format - value does not look like a valid " + what);
    }

    private static void require(boolean condition, String reason) {
        if (!condition) {
            throw new HaException(reason);
        }
    }

    /** Splits a list at commas, semicolons and white space. */
    public static List<String> list(String value) {
        return Stream.of(value.split("[,;\\s]+"))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Returns the priority of each node of a checked list such as {@code a:2,b}. */
    public static SortedMap<String, Integer> priorities(String nodes) {
        SortedMap<String, Integer> priorities = new TreeMap<>();
        for (String item : list(nodes)) {
            String[] parts = item.split(":", 2);
            priorities.put(parts[0], parts.length == 2 ? Integer.parseInt(parts[1]) : 0);
        }
        return priorities;
    }

    /** Returns the checked value of a rule's property as it is written: lists are sorted, and a priority of 0 is left out. */
    public static String normalize(String key, String value) {
        return switch (key) {
            case "resources" -> String.join(",", new TreeSet<>(list(value)));
            case "nodes" ->
                priorities(value).entrySet().stream()
                        .map(node -> node.getValue() == 0 ? node.getKey() : node.getKey() + ":" + node.getValue())
                        .collect(Collectors.joining(","));
            default -> value;
        };
    }

    static String encodeComment(String comment) {
        StringBuilder encoded = new StringBuilder();
        for (byte each : SurrogateEscape.encode(comment)) {
            boolean plain = each >= ' ' && each < 127 && each != '%' && each != ':';
            encoded.append(
                    plain
                            ? String.valueOf((char) each)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(each));
        }
        return encoded.toString();
    }

    static String decodeComment(String encoded) {
        byte[] bytes = SurrogateEscape.encode(encoded);
        ByteArrayOutputStream decoded = new ByteArrayOutputStream();
        int at = 0;
        while (at < bytes.length) {
            if (bytes[at] == '%'
                    && at + 2 < bytes.length
                    && HexFormat.isHexDigit(bytes[at + 1])
                    && HexFormat.isHexDigit(bytes[at + 2])) {
                decoded.write(HexFormat.fromHexDigit(bytes[at + 1]) * 16 + HexFormat.fromHexDigit(bytes[at + 2]));
                at += 3;
            } else {
                decoded.write(bytes[at++]);
            }
        }
        return SurrogateEscape.decode(decoded.toByteArray());
    }
}
