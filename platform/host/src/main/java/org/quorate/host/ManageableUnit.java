package org.quorate.host;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides by its name whether a systemd unit may be an HA resource. */
public final class ManageableUnit {
    /** The longest name, in characters. The directory of its drop-ins adds two, and must fit into a file name. */
    public static final int MAX_LENGTH = 253;

    private static final String SUFFIX = ".service";

    /** These are the characters of systemd.unit(5). None of them is special in a path, a pattern or a unit file. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9:_.\\\\-]*(@[A-Za-z0-9:_.@\\\\-]*)?");

    /** The HA manager cannot work on a node where one of these is blocked. */
    private static final Set<String> INFRASTRUCTURE = Set.of(
            "corosync",
            "corosync-qdevice",
            "pve-cluster",
            "quorate-api",
            "quorate-ha",
            "quorate-rolling",
            "watchdog-mux",
            "pve-ha-crm",
            "pve-ha-lrm",
            "dbus",
            "dbus-broker",
            "networking",
            "NetworkManager",
            "systemd-journald",
            "systemd-networkd",
            "systemd-udevd");

    /** Each recovery of one of these would take down another node. */
    private static final Pattern ENDS_THE_NODE = Pattern.compile(
            "systemd-(poweroff|halt|exit|kexec|(soft-)?reboot|suspend|(suspend-then-)?hibernate|hybrid-sleep)"
                    + "|quorate-(shutdown|power-cut)@.*");

    /** A token that may only change HA must not be able to start these. */
    private static final Set<String> RESCUE_SHELLS = Set.of("debug-shell", "rescue", "emergency");

    private ManageableUnit() {}

    /** Returns whether the HA manager needs this unit on every node. */
    public static boolean isInfrastructure(String unit) {
        return unit.endsWith(SUFFIX) && INFRASTRUCTURE.contains(unit.substring(0, unit.length() - SUFFIX.length()));
    }

    /** Returns why an operator cannot add a unit, or nothing if that is possible. The HA manager has further units of its own. */
    public static Optional<String> problemOfAdding(String unit) {
        return unit.startsWith("quorate-ocf@") || unit.equals("quorate-hold-corosync.service")
                ? Optional.of("'" + unit + "' cannot be an HA resource, because Quorate starts and stops it itself")
                : problem(unit);
    }

    /**
     * Returns why the HA manager cannot manage a unit, or nothing if it can.
     *
     * @param unit the unit's full name, such as {@code nginx.service}
     */
    public static Optional<String> problem(String unit) {
        if (unit.length() > MAX_LENGTH) {
            return Optional.of("the name of a unit may have at most " + MAX_LENGTH + " characters");
        }
        if (!NAME.matcher(unit).matches()) {
            return Optional.of("'" + unit + "' is not the name of a unit; a name begins with a letter, a digit or '_',"
                    + " and may also contain ':', '.', '-', '\\' and '@'");
        }
        if (!unit.endsWith(SUFFIX)) {
            return Optional.of("'" + unit + "' does not end in .service, and only services can be HA resources");
        }
        String stem = unit.substring(0, unit.length() - SUFFIX.length());
        if (stem.indexOf('@') == stem.length() - 1) {
            return Optional.of("'" + unit + "' is a template; name an instance, such as '" + stem + "main.service'");
        }
        // systemd applies the drop-ins of such a name to every unit that begins with it.
        if (stem.split("@", -1)[0].endsWith("-")) {
            return Optional.of("'" + unit + "' stands for all units that begin with its name; name one unit");
        }
        if (ENDS_THE_NODE.matcher(stem).matches()) {
            return Optional.of("'" + unit + "' cannot be an HA resource, because it shuts down or suspends its node");
        }
        if (RESCUE_SHELLS.contains(stem)) {
            return Optional.of("'" + unit + "' cannot be an HA resource, because it opens a root shell on the console");
        }
        if (isInfrastructure(unit)) {
            return Optional.of(
                    "'" + unit + "' cannot be an HA resource, because the HA manager needs it on every node");
        }
        return Optional.empty();
    }
}
