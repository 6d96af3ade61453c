package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.ha.daemons.systemd.WorkFinder;
import org.quorate.host.BlockedUnits;
import org.quorate.host.KernelFiles;
import org.quorate.host.ManageableUnit;
import org.quorate.host.ProcStat;
import org.quorate.host.systemd.CgroupHierarchy;
import org.quorate.host.systemd.ContainerRuntime;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitProperties;

/**
 * Looks for work that a privileged unit may have started outside of its own cgroups. A container, a virtual machine, a transient unit
 * and a session of {@code su} each get a new cgroup. So every cgroup that is younger than the unit is suspect, unless its origin is known.
 *
 * @param root the root directory of the machine
 * @param guarded the cgroups that the guard contains anyway
 */
public record ForeignWork(Systemctl systemctl, Path root, Set<Path> guarded) implements WorkFinder {
    public static final ForeignWork LOCAL = new ForeignWork(Systemctl.LOCAL, Path.of("/"), Set.of());

    private static final long MICROS_PER_TICK = 1000L * ProcStat.TICK_MILLIS;

    /** What systemd starts on demand, and the processes of the HA manager's own jobs. */
    private static final Pattern SYSTEM_UNIT = Pattern.compile(
            "init\\.scope|.*\\.(mount|socket|swap)|(systemd-(?!nspawn)|quorate-|(serial-|container-)?getty@|user-runtime-dir@).*");

    /** These hold one cgroup for each unit or container. */
    private static final Pattern PARENT =
            Pattern.compile(".*\\.slice|user@.*|" + ContainerRuntime.any(runtime -> runtime.parentCgroups));

    private static final Pattern RUNTIME_UNIT =
            Pattern.compile(ContainerRuntime.any(runtime -> runtime.daemons) + "\\.service");
    private static final Pattern RUNTIME_WORK = Pattern.compile(ContainerRuntime.any(runtime -> runtime.workers));
    private static final Pattern SESSION = Pattern.compile("session-(\\w+)\\.scope");

    /** The monotonic clock is behind that of processes after a suspend, which only makes more of them suspect. */
    @Override
    public Optional<String> find(long sinceMicros) throws IOException {
        Path top = CgroupHierarchy.find(root)
                .orElseThrow(() -> new IOException("the search for work in other cgroups needs cgroups of version 2"));
        List<Path> young = new ArrayList<>();
        collect(top, sinceMicros / MICROS_PER_TICK, young);
        List<String> services = new ArrayList<>();
        for (Path group : young) {
            String name = group.getFileName().toString();
            if (!name.endsWith(".service")
                    || group.toString().contains("/user@")
                    || RUNTIME_UNIT.matcher(name).matches()) {
                return Optional.of(top.relativize(group).toString());
            }
            services.add(name);
        }
        return UnitProperties.query(
                        systemctl, Systemctl.ANSWER_TIME, "Transient,WantedBy,RequiredBy,TriggeredBy,BusName", services)
                .values()
                .stream()
                .filter(unit -> !isStartedBySystemd(unit))
                .map(UnitProperties::id)
                .findFirst();
    }

    private static boolean isStartedBySystemd(UnitProperties unit) {
        return !unit.get("Transient").equals("yes")
                && Stream.of("WantedBy", "RequiredBy", "TriggeredBy", "BusName")
                        .anyMatch(name -> !unit.get(name).isEmpty());
    }

    private void collect(Path directory, long sinceTicks, List<Path> young) throws IOException {
        for (ControlGroup group : new ControlGroup(directory).children()) {
            String name = group.directory().getFileName().toString();
            if (guarded.contains(group.directory()) || !group.isPopulated() || hasKnownOrigin(name)) {
                continue;
            }
            if (PARENT.matcher(name).matches()) {
                collect(group.directory(), sinceTicks, young);
            } else if (RUNTIME_UNIT.matcher(name).matches()
                    ? hasYoungWork(group, sinceTicks)
                    : isYoung(group, sinceTicks)) {
                young.add(group.directory());
            }
        }
    }

    private boolean hasKnownOrigin(String name) throws IOException {
        Matcher session = SESSION.matcher(name);
        if (session.matches()) {
            return KernelFiles.attribute(root.resolve("run/systemd/sessions/" + session.group(1)))
                    .lines()
                    .anyMatch(line -> line.matches("SERVICE=(sshd|login|cron)"));
        }
        return SYSTEM_UNIT.matcher(name).matches()
                || ManageableUnit.isInfrastructure(name)
                || Files.exists(BlockedUnits.dropIn(BlockedUnits.unitDirectory(root), name));
    }

    private boolean isYoung(ControlGroup group, long sinceTicks) throws IOException {
        for (String pid : group.pids()) {
            if (statOf(pid).filter(stat -> stat.startTicks() < sinceTicks).isPresent()) {
                return false;
            }
        }
        return group.isPopulated();
    }

    private boolean hasYoungWork(ControlGroup runtime, long sinceTicks) throws IOException {
        for (String pid : runtime.pids()) {
            if (statOf(pid)
                    .filter(stat -> RUNTIME_WORK.matcher(stat.name()).lookingAt() && stat.startTicks() >= sinceTicks)
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private Optional<ProcStat> statOf(String pid) throws IOException {
        return ProcStat.read(root.resolve("proc", pid));
    }
}
