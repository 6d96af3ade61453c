package org.quorate.ha.daemons.address;

import java.io.IOException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.spi.ResourceContainment;

/** Contains a floating address by removing it from every interface. */
public final class AddressContainment implements ResourceContainment.ByRemoval {
    @Override
    public boolean isPresent(String sid) throws IOException {
        return FloatingAddresses.isPresent(ServiceIds.name(sid));
    }

    @Override
    public void remove(String sid) throws IOException {
        FloatingAddresses.remove(ServiceIds.name(sid));
    }
}
