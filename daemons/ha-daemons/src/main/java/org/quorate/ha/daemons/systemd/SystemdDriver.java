package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.host.BlockedUnits;

/** Runs the resources of the type {@code systemd} on this machine. */
public final class SystemdDriver implements ResourceDriver {
    /** The fencing tokens outlive the manager, as the units do. */
    private static final Path TOKENS = Path.of("/run/quorate/ha/tokens");

    private final ManagedUnits units;

    /**
     * Creates the driver.
     *
     * @param permits a directory that is emptied whenever the manager's process ends
     */
    public SystemdDriver(Path permits) {
        units = new ManagedUnits(
                Systemctl.LOCAL, BlockedUnits.UNIT_DIRECTORY, permits, TOKENS, Path.of("/sys/fs/cgroup"));
    }

    @Override
    public boolean supports(String type) {
        return type.equals(ServiceIds.UNIT_TYPE);
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        try {
            return units.running(names(sids)).stream()
                    .map(unit -> ServiceIds.UNIT_TYPE + ':' + unit)
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (IOException e) {
            throw new HaException("cannot find out which units run - " + e.getMessage(), e);
        }
    }

    @Override
    public void start(String sid) {
        start(sid, 0);
    }

    @Override
    public void start(String sid, long token) {
        try {
            units.start(ServiceIds.name(sid), token);
        } catch (IOException e) {
            throw new HaException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        try {
            units.stop(
                    ServiceIds.name(sid),
                    timeoutSeconds.isPresent()
                            ? Optional.of(Duration.ofSeconds(timeoutSeconds.getAsInt()))
                            : Optional.empty());
        } catch (IOException e) {
            throw new HaException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public boolean move(String sid, String target, boolean live) {
        throw new HaException(sid + " has no configuration file to move; it is stopped here and started on " + target);
    }

    @Override
    public void block(Set<String> unitSids) {
        try {
            units.blockExactly(names(unitSids));
        } catch (IOException e) {
            throw new HaException("cannot update the drop-ins in " + BlockedUnits.UNIT_DIRECTORY + " - " + e, e);
        }
    }

    private static Set<String> names(Collection<String> sids) {
        return sids.stream().map(ServiceIds::name).collect(Collectors.toCollection(TreeSet::new));
    }
}
