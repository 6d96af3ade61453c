package org.quorate.ha;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.ValueSyntax.Count;
import org.quorate.ha.ValueSyntax.Flag;
import org.quorate.ha.ValueSyntax.OneOf;
import org.quorate.ha.ValueSyntax.Range;
import org.quorate.ha.ValueSyntax.Text;

/**
 * Declares the properties of resources. The parser, the parameters of commands and routes, the help and the reference table follow from
 * this list. {@link ResourceType} says which types have each.
 */
public enum ResourceOption {
    STATE(
            "state",
            new OneOf("started", "stopped", "enabled", "disabled", "ignored"),
            "started",
            "The requested state; `enabled` means `started`. A `stopped` service is still moved off a failed node."
                    + " A `disabled` one is stopped, is not moved, and leaves the state `error`. An `ignored` one is not managed."),
    MAX_RESTART("max_restart", new Count(), "1", "The number of restarts on the same node after a failed start."),
    MAX_RELOCATE("max_relocate", new Count(), "1", "The number of other nodes to try after a failed start."),
    FAILBACK("failback", new Flag(), "1", "Whether the service moves when a node of higher priority is online."),
    AUTO_REBALANCE(
            "auto-rebalance",
            new Flag(),
            "1",
            "Whether automatic rebalancing may move the service, or one that must run on the same node."),
    COMMENT("comment", Text.COMMENT, "", "A description of at most 4096 characters."),
    GROUP("group", Text.GROUP, "", "The group of the resource, while groups exist."),

    // Proxmox VE does not have the properties from here on.
    ON_ISOLATION(
            "on-isolation",
            new OneOf("auto", "freeze", "kill", "reset"),
            "auto",
            "What happens when the node cannot renew its lease: the service is paused or killed, or the node is reset."
                    + " `auto` takes the mildest of these that is known to be safe."),
    AFTER(
            "after",
            Text.PREREQUISITES,
            "",
            "The resources that must run on the same node before this one starts, separated by commas."),
    CHECK(
            "check",
            Text.HEALTH_CHECK,
            "",
            "A test that the running service must pass: `tcp:PORT`, `tcp:HOST:PORT`, an `http://` or `https://` URL,"
                    + " `exec:COMMAND`, which a shell runs as root, or `agent`, which pings the QEMU guest agent of a VM."),
    CHECK_INTERVAL("check-interval", new Range(1, 3600), "10", "The seconds between two checks."),
    CHECK_TIMEOUT(
            "check-timeout",
            new Range(1, 600),
            "5",
            "The seconds that one check may take. Unless it is set, an agent's `monitor` gets the time in its metadata."),
    CHECK_FAILURES(
            "check-failures", new Range(1, 100), "3", "The service has failed after this many failed checks in a row."),
    READY_TIMEOUT(
            "ready-timeout",
            new Range(1, 3600),
            "60",
            "The seconds after a start in which the first check must pass. With `after`, the default is 60 for all types."),
    FAILURE_TIMEOUT(
            "failure-timeout", new Range(1, 86_400), "600", "The seconds after which a failure no longer counts."),
    DISABLED_ON("disabled-on", Text.NODE_NAMES, "", "Absent nodes on which the unit is known not to start at boot."),
    INTERFACE(
            "interface",
            Text.INTERFACE,
            "",
            "The network interface. By default, it is the one whose subnet has the address."),
    AGENT(
            "agent",
            Text.RESOURCE_AGENT,
            "",
            "The resource agent as `PROVIDER:NAME`, such as `heartbeat:Filesystem`. Install it on all nodes."),
    PARAMS("params", Text.PARAMETERS, "", "The parameters of the agent, such as `name=value other='two words'`."),
    START_TIMEOUT(
            "start-timeout",
            new Range(1, 3600),
            "",
            "The seconds that the agent's `start` may take. By default, it gets the time in its metadata."),
    STOP_TIMEOUT(
            "stop-timeout",
            new Range(1, 3600),
            "",
            "The seconds that the agent's `stop` may take. By default, it gets the time in its metadata.");

    /** The keys that describe the check of a guest. */
    public static final Set<String> CHECK_KEYS =
            Set.of(CHECK.key(), CHECK_INTERVAL.key(), CHECK_TIMEOUT.key(), CHECK_FAILURES.key(), READY_TIMEOUT.key());

    private static final Map<String, ResourceOption> BY_KEY =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(ResourceOption::key, option -> option));

    private final String key;
    private final ValueSyntax syntax;
    private final String usualDefault;
    private final String meaning;

    ResourceOption(String key, ValueSyntax syntax, String usualDefault, String meaning) {
        this.key = key;
        this.syntax = syntax;
        this.usualDefault = usualDefault;
        this.meaning = meaning;
    }

    public static Optional<ResourceOption> find(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }

    /** Returns the name in files, on command lines and in requests. */
    public String key() {
        return key;
    }

    public ValueSyntax syntax() {
        return syntax;
    }

    /** Returns whether Proxmox VE knows the property too. */
    public boolean isProxmox() {
        return compareTo(GROUP) <= 0;
    }

    /** Returns the value for the types that declare no default of their own, or an empty text if there is none. */
    public String usualDefault() {
        return usualDefault;
    }

    /** Returns full sentences, with literal text in backticks. */
    public String meaning() {
        return meaning;
    }

    /** Returns the types that have this property. */
    public List<ResourceType> types() {
        return Stream.of(ResourceType.values()).filter(type -> type.has(this)).toList();
    }

    /** Returns a text such as {@code 1 to 60}, which is empty for a property that takes text. */
    public String describeValues() {
        return switch (syntax) {
            case Flag _ -> "0, 1";
            case Count _ -> "0 or more";
            case Range(int least, int most) -> least + " to " + most;
            case OneOf(List<String> words) -> String.join(", ", words);
            case Text _ -> "";
        };
    }

    /** Returns a text such as {@code 5; 20 for ocf}, which is empty if there is no default. */
    public String describeDefaults() {
        return usualDefault
                + types().stream()
                        .filter(type -> !type.defaultOf(this).equals(usualDefault))
                        .map(type -> "; " + type.defaultOf(this) + " for " + type.word())
                        .collect(Collectors.joining());
    }

    /** Returns a text such as {@code ct, vm}, or {@code all}. */
    public String describeTypes() {
        return types().size() == ResourceType.values().length
                ? "all"
                : types().stream()
                        .map(type -> type.word() + (type.requiredKeys().contains(key) ? " (required)" : ""))
                        .collect(Collectors.joining(", "));
    }
}
