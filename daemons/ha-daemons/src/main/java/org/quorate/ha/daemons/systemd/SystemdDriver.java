package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.host.BlockedUnits;
import org.quorate.host.systemd.Systemctl;

/** Runs the resources of the type {@code systemd} on this machine. */
public final class SystemdDriver implements ResourceDriver {
    /** The directory of the start permits. systemd removes it whenever the manager's process ends. */
    public static final String PERMITS = "/run/quorate-ha/permits";

    /** The fencing tokens outlive the manager, as the units do. */
    private static final Path TOKENS = Path.of("/run/quorate/ha/tokens");

    private final ManagedUnits units;
    private volatile Resources resources = new Resources(new TreeMap<>(), "");

    public SystemdDriver(WorkFinder work) {
        units = new ManagedUnits(new UnitHost(
                Systemctl.LOCAL,
                Path.of("/"),
                new Permits(Path.of(PERMITS), TOKENS),
                UnitRecords.LOCAL,
                work,
                System::nanoTime));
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
    public void define(Collection<Resource> hostServices) {
        SortedMap<String, Resource> bySid = new TreeMap<>();
        hostServices.forEach(each -> bySid.put(each.sid(), each));
        resources = new Resources(bySid, "");
    }

    @Override
    public boolean isDegraded(String sid) {
        return units.isDegraded(ServiceIds.name(sid));
    }

    @Override
    public boolean isRestarting(String sid) {
        Resource resource = resources.bySid().get(sid);
        try {
            return resource != null
                    && units.isRestarting(
                            ServiceIds.name(sid),
                            Duration.ofSeconds(resource.options().readySeconds()));
        } catch (IOException e) {
            throw new HaException("cannot find out whether " + sid + " is being restarted - " + e.getMessage(), e);
        }
    }

    @Override
    public void retain(String sid) {
        try {
            units.retain(ServiceIds.name(sid));
        } catch (IOException e) {
            throw new HaException("cannot permit restarts of " + sid + " - " + e, e);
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
    public void block(Set<String> unitSids) {
        List<String> inStartOrder = unitSids.stream()
                .sorted(Comparator.comparingInt(resources.order()::depth).thenComparing(Comparator.naturalOrder()))
                .map(ServiceIds::name)
                .toList();
        Set<String> agentMounts = resources.bySid().values().stream()
                .map(each -> each.options()
                        .parameters()
                        .getOrDefault("directory", "")
                        .replaceFirst("/+$", ""))
                .filter(directory -> !directory.isEmpty())
                .collect(Collectors.toSet());
        try {
            units.blockExactly(inStartOrder, agentMounts);
        } catch (IOException e) {
            throw new HaException("cannot update the drop-ins in " + BlockedUnits.UNIT_DIRECTORY + " - " + e, e);
        }
    }

    private static Set<String> names(Collection<String> sids) {
        return sids.stream().map(ServiceIds::name).collect(Collectors.toCollection(TreeSet::new));
    }
}
