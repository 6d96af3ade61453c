package org.quorate.ha.daemons.systemd;

import java.util.Optional;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.spi.ResourceContainment;
import org.quorate.host.ManageableUnit;

/** Contains a {@code systemd} resource through its unit, unless the manager refuses that name. */
public final class UnitContainment implements ResourceContainment.ByUnit {
    @Override
    public Optional<String> unit(String sid) {
        return Optional.of(ServiceIds.name(sid))
                .filter(name -> ManageableUnit.problem(name).isEmpty());
    }
}
