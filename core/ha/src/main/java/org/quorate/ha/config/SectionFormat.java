package org.quorate.ha.config;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.ha.ServiceIds;

/** The configuration files of the HA manager, with the types and keys that each may have (spec 75 §2.2). */
public enum SectionFormat {
    /** Proxmox's guests. */
    RESOURCES("ha/resources.cfg", "vm", "ct"),
    /** Resources that only Quorate knows. They need a file of their own, because Proxmox deletes unknown sections. */
    UNITS("ha/quorate-resources.cfg", ServiceIds.UNIT_TYPE),
    RULES("ha/rules.cfg", "node-affinity", "resource-affinity"),
    GROUPS("ha/groups.cfg", "group");

    private static final Pattern GUEST_ID = Pattern.compile("[1-9][0-9]+");
    private static final Pattern CONFIGURATION_ID = Pattern.compile("[A-Za-z][A-Za-z0-9_-]+");

    /** The suffix is required so that one unit has one id. The first character keeps a name from being taken for an option. */
    private static final Pattern UNIT_NAME =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.:\\\\-]*(@[A-Za-z0-9_.:\\\\-]+)?\\.service");

    private static final int MAX_UNIT_NAME_LENGTH = 255;

    private final String path;
    private final List<String> types;

    SectionFormat(String path, String... types) {
        this.path = path;
        this.types = List.of(types);
    }

    /** Returns the file that holds the resource with this service id. */
    public static SectionFormat ofService(String sid) {
        return ServiceIds.isUnit(sid) ? UNITS : RESOURCES;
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

    /** Returns why a section of this file cannot have the id, or nothing if it can. */
    public Optional<String> refuseId(String id) {
        boolean valid = switch (this) {
            case RESOURCES -> GUEST_ID.matcher(id).matches();
            case UNITS ->
                id.length() <= MAX_UNIT_NAME_LENGTH && UNIT_NAME.matcher(id).matches();
            case RULES, GROUPS -> CONFIGURATION_ID.matcher(id).matches();
        };
        return valid
                ? Optional.empty()
                : Optional.of(
                        switch (this) {
                            case RESOURCES -> "invalid VMID";
                            case UNITS ->
                                "invalid unit name '" + id
                                        + "'; give the full name of a service unit, such as nginx.service";
                            case RULES, GROUPS -> "invalid configuration ID '" + id + "'";
                        });
    }

    /** Returns the keys that a section of this type must have, sorted. */
    public static List<String> requiredKeys(String type) {
        return switch (type) {
            case "node-affinity" -> List.of("nodes", "resources");
            case "resource-affinity" -> List.of("affinity", "resources");
            case "group" -> List.of("nodes");
            default -> List.of();
        };
    }

    /** Returns the other keys that a section of this type may have, sorted. */
    public static List<String> optionalKeys(String type) {
        return switch (type) {
            case "node-affinity" -> List.of("comment", "disable", "strict");
            case "resource-affinity" -> List.of("comment", "disable");
            case "group" -> List.of("comment", "nofailback", "restricted");
            case ServiceIds.UNIT_TYPE -> List.of("comment", "failback", "max_relocate", "max_restart", "state");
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
