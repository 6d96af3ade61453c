package org.quorate.ha.config;

import static org.quorate.ha.HaException.require;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.ValueSyntax;
import org.quorate.ha.ValueSyntax.Count;
import org.quorate.ha.ValueSyntax.Flag;
import org.quorate.ha.ValueSyntax.OneOf;
import org.quorate.ha.ValueSyntax.Range;
import org.quorate.ha.ValueSyntax.Text;
import org.quorate.ha.lease.LeaseTimes;

/** Checks and converts the values of the properties of section files (spec 75 §2.1). */
public final class PropertyValues {
    /** The greatest length of a comment, in characters. */
    public static final int MAX_COMMENT_LENGTH = 4096;

    /** The name of a further fence device of a node. */
    public static final Pattern DEVICE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,31}");

    /** In the file, a character takes up to three bytes of UTF-8, and each byte is written as {@code %XX}. */
    private static final int MAX_ENCODED_CHARACTER = 9;

    private static final Pattern NODE_NAME = Pattern.compile(SectionFormat.NODE_NAME);
    private static final Pattern NODE = Pattern.compile(NODE_NAME + "(:[0-9]{1,9})?");
    private static final Pattern SERVICE = Pattern.compile("[a-z]+:\\S+");

    private PropertyValues() {}

    /**
     * Returns the value as a {@link Section} holds it.
     *
     * @param type empty for a resource whose type is not known yet
     * @throws HaException with the reason if the key cannot have this value
     */
    public static String check(String type, String key, String value) {
        switch (syntax(type, key)) {
            case Flag _ -> {
                require(value.matches("[01]?"), "type check ('boolean') failed - got '" + value + "'");
                return value.isEmpty() ? "1" : value;
            }
            case Count _ -> {
                require(value.matches("[+-]?[0-9]{1,9}"), "type check ('integer') failed - got '" + value + "'");
                require(Integer.parseInt(value) >= 0, "value must have a minimum value of 0");
            }
            case Range(int least, int most) -> requireNumber(value, least, most);
            case OneOf(List<String> words) ->
                require(
                        words.contains(value),
                        "value '" + value + "' does not have a value in the enumeration '" + String.join(", ", words)
                                + "'");
            case Text text -> validator(text).accept(value);
        }
        if (key.equals(ServiceOptions.ON_ISOLATION) && value.equals("freeze")) {
            ResourceType.find(type)
                    .ifPresent(resource -> require(
                            resource.has(ResourceType.Trait.PAUSABLE),
                            "only a unit or a guest can be paused; use kill or reset"));
        }
        if (key.equals(ResourceOption.CHECK.key()) && !type.isEmpty()) {
            requireCheckFor(type, value);
        }
        return value;
    }

    /** The section {@code guest} does not say whether it is that of a VM. */
    private static void requireCheckFor(String type, String value) {
        boolean mayBeVm = type.equals("guest") || type.equals(ResourceType.VM.word());
        require(mayBeVm || !value.equals(HealthCheck.GuestAgent.WORD), "only a VM has a guest agent");
        require(
                !(mayBeVm || type.equals(ResourceType.CT.word())) || !value.matches("tcp:[0-9]+"),
                "this would test the node, not the guest; use tcp:HOST:PORT with the guest's address");
    }

    private static Consumer<String> validator(Text text) {
        return switch (text) {
            case COMMENT -> PropertyValues::requireComment;
            case GROUP -> PropertyValues::requireGroup;
            case PREREQUISITES -> PropertyValues::requirePrerequisites;
            case HEALTH_CHECK -> PropertyValues::requireHealthCheck;
            case INTERFACE -> PropertyValues::requireInterface;
            case RESOURCE_AGENT -> PropertyValues::requireResourceAgent;
            case PARAMETERS -> PropertyValues::requireParameters;
            case FENCE_AGENT -> PropertyValues::requireFenceAgent;
            case FENCE_PARAMETERS -> PropertyValues::requireFenceParameters;
            case FAILOVER_TIME -> PropertyValues::requireFailoverTime;
            case DEVICE_NAMES -> value -> requireList(value, DEVICE_NAME, "device name");
            case NODES -> value -> requireList(value, NODE, "node");
            case NODE_NAMES -> value -> requireList(value, NODE_NAME, "node name");
            case SERVICES -> value -> requireList(value, SERVICE, "ha resource id");
        };
    }

    /** Returns the values that the key can have in a section of this type. */
    public static ValueSyntax syntax(String type, String key) {
        if (SectionFormat.FENCE_DEVICES.types().contains(type) && (key.equals("agent") || key.equals("params"))) {
            return key.equals("agent") ? Text.FENCE_AGENT : Text.FENCE_PARAMETERS;
        }
        return switch (key) {
            case "disable", "nofailback", "restricted", "strict", "lease-in-vms" -> new Flag();
            case "affinity" -> new OneOf("positive", "negative");
            case "delay" -> new Range(0, 300);
            case "guest-order" -> new Range(0, 3600);
            case "lease-port" -> new Range(1, 65_535);
            case "failover-time" -> Text.FAILOVER_TIME;
            case "with" -> Text.DEVICE_NAMES;
            case "nodes" -> Text.NODES;
            case "resources" -> Text.SERVICES;
            // What is no property of a resource either, such as a password, is free text like a comment.
            default -> ResourceOption.find(key).orElse(ResourceOption.COMMENT).syntax();
        };
    }

    private static void requireComment(String value) {
        require(
                value.length() <= MAX_ENCODED_CHARACTER * MAX_COMMENT_LENGTH,
                "value may only be " + MAX_COMMENT_LENGTH + " characters long");
    }

    private static void requireGroup(String value) {
        SectionFormat.refuseId("group", value).ifPresent(reason -> require(false, "invalid format - " + reason));
    }

    private static void requirePrerequisites(String value) {
        requireList(value, SERVICE, "ha resource id");
        require(list(value).stream().allMatch(ServiceIds::isHostService), "a guest cannot be a prerequisite");
    }

    private static void requireHealthCheck(String value) {
        requireLength(value);
        requireResolved(value);
        HealthCheck _ = HealthCheck.parse(value);
    }

    private static void requireInterface(String value) {
        require(value.matches("[A-Za-z0-9_][A-Za-z0-9_.-]{0,14}"), "'" + value + "' is not the name of an interface");
    }

    private static void requireResourceAgent(String value) {
        require(
                value.matches("\\w[\\w.-]{0,63}:\\w[\\w.-]{0,63}"),
                "'" + value + "' is not the name of an agent, such as heartbeat:Filesystem");
    }

    private static void requireParameters(String value) {
        requireLength(value);
        requireResolved(value);
        Map<String, String> _ = AgentParameters.parse(value);
    }

    private static void requireResolved(String value) {
        if (ResourceSecrets.isReference(value)) {
            throw new HaException("/etc/pve/" + ResourceSecrets.pathOf(value)
                    + " does not supply it; restore that file, or write the value in place of the reference");
        }
    }

    private static void requireFenceAgent(String value) {
        require(
                value.matches("fence_[\\w-]{1,63}"),
                "'" + value + "' is not the name of an agent, such as fence_ipmilan");
    }

    private static void requireFenceParameters(String value) {
        requireLength(value);
        require(!AgentParameters.parse(value).containsKey("action"), "the manager sets the action itself");
    }

    private static void requireFailoverTime(String value) {
        if (!value.equals("off")) {
            requireNumber(value, LeaseTimes.MIN_FAILOVER_SECONDS, LeaseTimes.MAX_FAILOVER_SECONDS);
        }
    }

    private static void requireNumber(String value, int least, int most) {
        require(
                value.matches("[0-9]{1,9}") && Integer.parseInt(value) >= least && Integer.parseInt(value) <= most,
                "value must be a whole number from " + least + " to " + most + ", not '" + value + "'");
    }

    private static void requireLength(String value) {
        require(value.length() <= MAX_COMMENT_LENGTH, "value may only be " + MAX_COMMENT_LENGTH + " characters long");
    }

    private static void requireList(String value, Pattern item, String what) {
        require(!list(value).isEmpty(), "got undefined value");
        require(
                list(value).stream().allMatch(item.asMatchPredicate()),
                "invalid format - value does not look like a valid " + what);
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
