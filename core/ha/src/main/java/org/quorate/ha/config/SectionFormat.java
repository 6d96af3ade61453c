package org.quorate.ha.config;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ResourceType.Trait;
import org.quorate.ha.ServiceIds;

/** The configuration files of the HA manager, with the types and keys that each may have (spec 75 §2.2). */
public enum SectionFormat {
    /** Proxmox's guests. */
    RESOURCES("ha/resources.cfg", ResourceType.words(type -> !type.has(Trait.HOST_SERVICE))),
    /** Resources that only Quorate knows. They need a file of their own, because Proxmox deletes unknown sections. */
    UNITS("ha/quorate-resources.cfg", ResourceType.words(type -> type.has(Trait.HOST_SERVICE))),
    /** The settings of leases, and the options of guests that Proxmox would delete from its file. */
    OPTIONS("ha/quorate.cfg", "cluster", "guest"),
    /** The fence devices. Only root can read their passwords. */
    FENCE_DEVICES("priv/ha-fence-devices.cfg", "node", "device"),
    RULES("ha/rules.cfg", "node-affinity", "resource-affinity"),
    GROUPS("ha/groups.cfg", "group");

    private static final Pattern CONFIGURATION_ID = Pattern.compile("[A-Za-z][A-Za-z0-9_-]+");
    static final String NODE_NAME = "[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?";

    private final String path;
    private final List<String> types;

    SectionFormat(String path, String... types) {
        this(path, List.of(types));
    }

    SectionFormat(String path, List<String> types) {
        this.path = path;
        this.types = types;
    }

    /** Returns the file that holds the resource with this service id. */
    public static SectionFormat ofService(String sid) {
        return ServiceIds.isHostService(sid) ? UNITS : RESOURCES;
    }

    /** Returns the path below {@code /etc/pve}. */
    public String path() {
        return path;
    }

    public List<String> types() {
        return types;
    }

    boolean hasResources() {
        return this == RESOURCES || this == UNITS;
    }

    /** Returns what identifies the section in its file: the service id of a resource, or else the id. */
    public String key(Section section) {
        return hasResources() ? section.type() + ":" + section.id() : section.id();
    }

    String location(int line) {
        return "file /etc/pve/" + path + " line " + line;
    }

    /** Returns why this file cannot have a section with that type and id, or nothing if it can. */
    Optional<String> refuseHeader(Section section) {
        return types.contains(section.type())
                ? refuseId(section.type(), section.id())
                : Optional.of(
                        (hasResources() ? "no such resource type '" : "unsupported type '") + section.type() + "'");
    }

    /** Returns why the properties, each of which is valid, do not make a section, or nothing if they do. */
    public static Optional<String> refuseProperties(Section section) {
        boolean ranksAvoidedNodes = section.get("affinity").orElse("").equals("negative")
                && section.get("nodes").orElse("").contains(":");
        return requiredKeys(section.type()).stream()
                .filter(key -> section.get(key).isEmpty())
                .findFirst()
                .map(key -> "missing value for required option '" + key + "'")
                .or(() -> unless(!ranksAvoidedNodes, "the nodes of a negative rule cannot have priorities"));
    }

    /** Returns all keys that a section of this type may have, the required ones first. */
    public static List<String> keys(String type) {
        return Stream.concat(requiredKeys(type).stream(), optionalKeys(type).stream())
                .toList();
    }

    public static boolean hasKey(String type, String key) {
        return optionalKeys(type).contains(key) || requiredKeys(type).contains(key);
    }

    /** Returns why a section of this type cannot have the id, or nothing if it can. */
    public static Optional<String> refuseId(String type, String id) {
        return switch (type) {
            case "guest" -> ResourceType.VM.refuseName(id);
            case "cluster" ->
                unless(id.equals(ClusterOptions.EMPTY.id()), "the only such section is 'cluster: options'");
            case "node" -> unless(id.matches(NODE_NAME), "invalid node name '" + id + "'");
            case "device" ->
                unless(
                        id.matches(NODE_NAME + "\\." + PropertyValues.DEVICE_NAME),
                        "invalid device '" + id + "'; write NODE.NAME");
            default ->
                ResourceType.find(type)
                        .map(resource -> resource.refuseName(id))
                        .orElseGet(() -> unless(
                                CONFIGURATION_ID.matcher(id).matches(), "invalid configuration ID '" + id + "'"));
        };
    }

    private static Optional<String> unless(boolean isValid, String reason) {
        return isValid ? Optional.empty() : Optional.of(reason);
    }

    /** Returns the keys that a section of this type must have, sorted. */
    public static List<String> requiredKeys(String type) {
        return switch (type) {
            case "node-affinity" -> List.of("nodes", "resources");
            case "resource-affinity" -> List.of("affinity", "resources");
            case "group" -> List.of("nodes");
            case "node", "device" -> List.of("agent");
            default -> ResourceType.find(type).map(ResourceType::requiredKeys).orElse(List.of());
        };
    }

    /** Returns the other keys that a section of this type may have, sorted. */
    public static List<String> optionalKeys(String type) {
        return switch (type) {
            case "node-affinity" -> List.of("affinity", "comment", "disable", "strict");
            case "resource-affinity" -> List.of("comment", "disable");
            case "group" -> List.of("comment", "nofailback", "restricted");
            case "cluster" -> List.of("failover-time", "guest-order", "lease-in-vms", "lease-port");
            case "guest" -> ResourceType.guestKeys();
            case "node" -> List.of("delay", "params", "password");
            case "device" -> List.of("delay", "params", "password", "with");
            default -> ResourceType.find(type).map(ResourceType::optionalKeys).orElse(List.of());
        };
    }

    /**
     * Reads a file. Nothing in it is fatal.
     *
     * @param warnings receives a sentence for each line or section that cannot be read
     */
    public SectionFile parse(String text, Consumer<String> warnings) {
        return new SectionReader(this, warnings).read(text);
    }
}
