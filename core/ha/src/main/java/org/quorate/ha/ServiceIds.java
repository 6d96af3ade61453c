package org.quorate.ha;

import java.util.Optional;
import org.quorate.ha.ResourceType.Trait;

/** Interprets service ids, which have the form {@code TYPE:NAME}, such as {@code vm:100} or {@code systemd:nginx.service}. */
public final class ServiceIds {
    /** The type of services that are systemd units. */
    public static final String UNIT_TYPE = "systemd";

    /** The type of floating addresses, whose name is the address. */
    public static final String ADDRESS_TYPE = "ip";

    /** The type of services that an OCF resource agent runs. */
    public static final String OCF_TYPE = "ocf";

    private ServiceIds() {}

    public static String type(String sid) {
        return sid.substring(0, Math.max(0, sid.indexOf(':')));
    }

    public static String name(String sid) {
        return sid.substring(sid.indexOf(':') + 1);
    }

    /** Returns whether the service runs on the host itself. Unlike a guest, it has no file that ties it to one node. */
    public static boolean isHostService(String sid) {
        return Trait.HOST_SERVICE.appliesTo(sid);
    }

    public static boolean isUnit(String sid) {
        return sid.startsWith(UNIT_TYPE + ":");
    }

    public static boolean isAddress(String sid) {
        return sid.startsWith(ADDRESS_TYPE + ":");
    }

    /** Returns whether the service can move while it runs. */
    public static boolean migratesLive(String sid) {
        return Trait.MIGRATES_LIVE.appliesTo(sid);
    }

    /** Returns the systemd unit in which a unit or an OCF resource runs. */
    public static Optional<String> unitOf(String sid) {
        return switch (type(sid)) {
            case UNIT_TYPE -> Optional.of(name(sid));
            case OCF_TYPE -> Optional.of("quorate-ocf@" + name(sid) + ".service");
            default -> Optional.empty();
        };
    }
}
