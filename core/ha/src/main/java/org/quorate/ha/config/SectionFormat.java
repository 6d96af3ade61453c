package org.quorate.ha.config;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.ha.ServiceIds;

/** The configuration files of the HA manager, with the types and keys that each may have (spec 75 §2.2). */
public enum SectionFormat {
    /** Proxmox's guests. */
    RESOURCES("ha/resources.cfg", "vm", "ct"),
    /** Resources that only Quorate knows. They need a file of their own, because Proxmox deletes unknown sections. */
    UNITS("ha/quorate-resources.cfg", ServiceIds.UNIT_TYPE, ServiceIds.ADDRESS_TYPE, ServiceIds.OCF_TYPE),
    /** The settings of leases, and the options of guests that Proxmox would delete from its file. */
    OPTIONS("ha/quorate.cfg", "cluster", "guest"),
    /** The fence devices. Only root can read their passwords. */
    FENCE_DEVICES("priv/ha-fence-devices.cfg", "node"),
    RULES("ha/rules.cfg", "node-affinity", "resource-affinity"),
    GROUPS("ha/groups.cfg", "group");

    private static final Pattern GUEST_ID = Pattern.compile("[1-9][0-9]+");
    private static final Pattern CONFIGURATION_ID = Pattern.compile("[A-Za-z][A-Za-z0-9_-]+");

    /** The suffix is required so that one unit has one id. The first character keeps a name from being taken for an option. */
    private static final Pattern UNIT_NAME =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.:\\\\-]*(@[A-Za-z0-9_.:\\\\-]+)?\\.service");

    private static final int MAX_UNIT_NAME_LENGTH = 255;
    private static final Pattern OCF_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,63}");
    private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?");

    private static final List<String> HOST_SERVICE_KEYS = List.of(
            "after",
            "check",
            "check-failures",
            "check-timeout",
            "comment",
            "failback",
            "max_relocate",
            "max_restart",
            ServiceOptions.ON_ISOLATION,
            "ready-timeout",
            "state");

    private final String path;
    private final List<String> types;

    SectionFormat(String path, String... types) {
        this.path = path;
        this.types = List.of(types);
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

    /** Returns why a section of this type cannot have the id, or nothing if it can. */
    public static Optional<String> refuseId(String type, String id) {
        return switch (type) {
            case "vm", "ct", "guest" -> unless(GUEST_ID.matcher(id).matches(), "invalid VMID");
            case ServiceIds.UNIT_TYPE ->
                unless(
                        id.length() <= MAX_UNIT_NAME_LENGTH
                                && UNIT_NAME.matcher(id).matches(),
                        "invalid unit name '" + id + "'; give the full name of a service unit, such as nginx.service");
            case ServiceIds.ADDRESS_TYPE -> refuseAddress(id);
            case ServiceIds.OCF_TYPE ->
                unless(
                        OCF_NAME.matcher(id).matches(),
                        "invalid name '" + id
                                + "'; use a letter and up to 63 letters, digits, '_' and '-', and name the agent with --agent");
            case "cluster" ->
                unless(id.equals(ClusterOptions.EMPTY.id()), "the only such section is 'cluster: options'");
            case "node" -> unless(NODE_NAME.matcher(id).matches(), "invalid node name '" + id + "'");
            default -> unless(CONFIGURATION_ID.matcher(id).matches(), "invalid configuration ID '" + id + "'");
        };
    }

    /** Only one spelling is accepted, so that one address cannot be two resources. */
    private static Optional<String> refuseAddress(String id) {
        IpAddress address = id.matches("[0-9A-Fa-f:.]{2,45}") ? IpAddress.parse(id) : null;
        if (address == null) {
            return Optional.of("invalid address '" + id + "'; give an IPv4 or IPv6 address without a prefix length");
        }
        byte[] bytes = address.toBytes();
        int first = bytes[0] & 0xFF;
        boolean isSpecial = first == 0 || (address.isV6() ? first >= 0xFE : first == 127 || first >= 224);
        return unless(!isSpecial, "'" + id + "' is a loopback, link-local, multicast or reserved address")
                .or(() -> unless(address.toString().equals(id), "write the address as " + address));
    }

    private static Optional<String> unless(boolean isValid, String reason) {
        return isValid ? Optional.empty() : Optional.of(reason);
    }

    private static List<String> hostServiceKeysWith(String key) {
        return Stream.concat(HOST_SERVICE_KEYS.stream(), Stream.of(key))
                .sorted()
                .toList();
    }

    /** Returns the keys that a section of this type must have, sorted. */
    public static List<String> requiredKeys(String type) {
        return switch (type) {
            case "node-affinity" -> List.of("nodes", "resources");
            case "resource-affinity" -> List.of("affinity", "resources");
            case "group" -> List.of("nodes");
            case ServiceIds.OCF_TYPE, "node" -> List.of("agent");
            default -> List.of();
        };
    }

    /** Returns the other keys that a section of this type may have, sorted. */
    public static List<String> optionalKeys(String type) {
        return switch (type) {
            case "node-affinity" -> List.of("comment", "disable", "strict");
            case "resource-affinity" -> List.of("comment", "disable");
            case "group" -> List.of("comment", "nofailback", "restricted");
            case ServiceIds.UNIT_TYPE -> HOST_SERVICE_KEYS;
            case ServiceIds.ADDRESS_TYPE -> hostServiceKeysWith("interface");
            case ServiceIds.OCF_TYPE -> hostServiceKeysWith("params");
            case "cluster" -> List.of("failover-time", "lease-in-vms", "lease-port");
            case "guest" -> List.of(ServiceOptions.ON_ISOLATION);
            case "node" -> List.of("delay", "params", "password");
            default -> List.of("comment", "failback", "group", "max_relocate", "max_restart", "state");
        };
    }

    /**
     * Reads a file. Nothing in it is fatal.
     *
     * @param warnings receives a sentence for each line or section that is ignored
     */
    public SectionFile parse(String text, Consumer<String> warnings) {
        return new SectionReader(this, warnings).read(text);
    }
}
