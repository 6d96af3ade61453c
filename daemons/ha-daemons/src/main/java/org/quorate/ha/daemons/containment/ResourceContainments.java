package org.quorate.ha.daemons.containment;

import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.address.AddressContainment;
import org.quorate.ha.daemons.guest.GuestContainment;
import org.quorate.ha.daemons.ocf.OcfContainment;
import org.quorate.ha.daemons.spi.ResourceContainment;
import org.quorate.ha.daemons.systemd.UnitContainment;

/** Finds the containment of a service's type. The compiler demands one for each new type. */
final class ResourceContainments {
    private ResourceContainments() {}

    /** A type that only Proxmox's master knows is taken for a guest, as its driver does. */
    static ResourceContainment of(String sid) {
        return switch (ResourceType.find(ServiceIds.type(sid)).orElse(ResourceType.CT)) {
            case UNIT -> new UnitContainment();
            case ADDRESS -> new AddressContainment();
            case OCF -> new OcfContainment();
            case VM, CT -> GuestContainment.LOCAL;
        };
    }
}
