package org.quorate.ha.daemons.containment;

import static org.quorate.ha.daemons.containment.ControlGroup.awaitFrozen;
import static org.quorate.ha.daemons.containment.ServiceProcesses.groupsOf;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ResourceType;
import org.quorate.ha.daemons.spi.ResourceContainment;
import org.quorate.ha.daemons.systemd.SystemdDriver;
import org.quorate.ha.daemons.systemd.UnitStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.host.HaAutostart;
import org.quorate.host.systemd.Systemctl;

/** One order to contain services. It is attempted again and again, until it is verified or the watchdog resets the node. */
final class Containment {
    private static final Path PERMITS = Path.of(SystemdDriver.PERMITS);
    private static final Duration STOP_TIME = Duration.ofSeconds(20);

    private final List<GuardedService> services;
    private final boolean canReset;
    private final Systemctl systemctl = Systemctl.LOCAL;
    private final HungExits exits;
    private final SharedStorage storage;
    private final ContainerRemains containers;
    private final EscapeCheck escapes = new EscapeCheck(systemctl, Path.of("/"));
    private final Consumer<String> progress;
    private final Consumer<String> log;
    private final boolean isIsolation;

    /** Whether each service that may be paused stays paused. A later attempt must not spare one that is half killed. */
    private final Map<String, Boolean> staysPaused = new HashMap<>();

    private final Set<String> haveRun = new HashSet<>();

    private List<ServiceProcesses> paused = List.of();
    private boolean mustKillManager;
    private String needsReset = "";

    /**
     * Prepares the order.
     *
     * @param isIsolation whether the lease is running out; otherwise paused services are killed after the node has returned
     * @param canReset whether the node has a watchdog, without which {@code reset} counts as {@code kill}
     * @param progress receives what is about to be awaited
     * @param log receives what happens to a paused service, and why
     */
    Containment(
            List<GuardedService> services,
            boolean isIsolation,
            boolean canReset,
            HungExits exits,
            Consumer<String> progress,
            Consumer<String> log) {
        this.services = services;
        this.canReset = canReset;
        this.exits = exits;
        storage = new SharedStorage(Path.of("/"), exits);
        containers = new ContainerRemains(Path.of("/"), storage);
        this.progress = progress;
        this.log = log;
        this.isIsolation = isIsolation;
        mustKillManager = isIsolation;
    }

    /**
     * Does whatever is left to do.
     *
     * @throws IOException with the reason, unless the containment is verified
     */
    void attempt() throws IOException {
        if (mustKillManager) {
            progress.accept("systemd does not answer");
            killManager();
            mustKillManager = false;
        }
        // What such a service has set going may outlive its processes.
        services.stream()
                .filter(service -> isIsolation && service.mayContinue())
                .forEach(this::noteKilled);
        for (GuardedService service : services) {
            if (ResourceContainments.of(service.sid()) instanceof ResourceContainment.ByRemoval type
                    && type.isPresent(service.sid())) {
                noteKilled(service);
                type.remove(service.sid());
            }
        }
        List<ControlGroup> tasks = isIsolation ? GuestTaskGroup.capture(services, log) : List.of();
        // All services are paused before the first is examined or killed. A stop command can take seconds, in which the
        // others would go on writing.
        List<ServiceProcesses> own = ServiceProcesses.of(services, systemctl);
        freeze(own);
        List<ServiceProcesses> all = withDependents(own, haveRun, systemctl);
        freeze(all);
        escapes.note(all.stream()
                .filter(each -> each.mayRun() || each.service().mayContinue())
                .toList());
        List<ServiceProcesses> running =
                all.stream().filter(ServiceProcesses::mayRun).toList();
        decide(running);
        paused = running.stream().filter(this::remainsPaused).toList();
        List<ServiceProcesses> toKill =
                running.stream().filter(each -> !remainsPaused(each)).toList();
        toKill.forEach(each -> noteKilled(each.service()));
        disconnect(toKill, tasks);
        park();
        stop(toKill);
        GuestTaskGroup.kill(tasks);
        verify(toKill);
        // The monitor of a killed container cannot remove its cgroups, and LXC refuses to start one that has them.
        for (ControlGroup group :
                groupsOf(own.stream().filter(ServiceProcesses::isContainer).toList())) {
            group.removeIfEmpty();
        }
        // A unit has started a container, which goes on writing after the unit's cgroup is empty. The check then fails
        // until the watchdog resets the node. Without a watchdog, only a fence device can end that work.
        if (isIsolation && canReset) {
            escapes.requireNone(groupsOf(all));
            containers.requireGone();
        }
        // A service that is paused, or has just died by itself, may have left mounts and writes behind as well.
        long others = services.stream()
                        .filter(each -> !ResourceType.Trait.STATELESS.appliesTo(each.sid()))
                        .count()
                - paused.stream()
                        .filter(each -> each.service().onIsolation() == OnIsolation.FREEZE)
                        .count();
        if (isIsolation && others > 0) {
            Connections.abortClosing();
            progress.accept("writes to shared storage have not ended");
            storage.settle();
        }
    }

    private static void freeze(List<ServiceProcesses> some) throws IOException {
        for (ControlGroup group :
                groupsOf(some.stream().filter(ServiceProcesses::mayRun).toList())) {
            group.freeze();
        }
    }

    /**
     * Adds the dependents of the services that have run here. An exporter with PartOf= may run beside a resource that is stopped, and must
     * neither be killed for it nor cause a reset.
     *
     * @param haveRun collects these services, because a later attempt may find only a dependent alive
     */
    static List<ServiceProcesses> withDependents(List<ServiceProcesses> own, Set<String> haveRun, Systemctl systemctl)
            throws IOException {
        List<ServiceProcesses> all = new ArrayList<>();
        for (ServiceProcesses each : own) {
            if (each.mayRun() || each.service().mayContinue()) {
                haveRun.add(each.service().sid());
            }
            all.add(haveRun.contains(each.service().sid()) ? each.withExaminedDependents(systemctl) : each);
        }
        return all;
    }

    /** Returns the ids of the services that the last attempt has left paused. */
    Set<String> leftPaused() {
        return paused.stream().map(each -> each.service().sid()).collect(Collectors.toSet());
    }

    private void decide(List<ServiceProcesses> running) {
        List<ServiceProcesses> undecided = running.stream()
                .filter(each -> !isIsolation || each.service().onIsolation().mayPause())
                .filter(each -> !staysPaused.containsKey(each.service().sid()))
                .toList();
        if (!isIsolation) {
            // The node is back, but these services may not continue, usually because another node has started them
            // since. A resumed process would write from its old state.
            undecided.forEach(each -> markForKill(each.service(), "it may have run elsewhere"));
            return;
        }
        Map<String, String> obstacles = new PauseCheck(systemctl, storage).obstacles(undecided);
        List<GuardedService> candidates =
                undecided.stream().map(ServiceProcesses::service).toList();
        for (GuardedService service : candidates) {
            // An application that stayed paused would later continue without its database. The prerequisites of a
            // service with 'freeze' have that value too.
            Optional<GuardedService> firstKilled = candidates.stream()
                    .filter(each -> obstacles.containsKey(each.sid()))
                    .filter(each ->
                            service.onIsolation() == OnIsolation.AUTO || each.onIsolation() == OnIsolation.FREEZE)
                    .min(Comparator.comparingInt(GuardedService::depth));
            String obstacle = obstacles.get(service.sid());
            if (obstacle != null) {
                markForKill(service, obstacle);
            } else if (firstKilled.isPresent()
                    && service.depth() > firstKilled.get().depth()) {
                markForKill(service, "it may depend on " + firstKilled.get().sid());
            } else {
                staysPaused.put(service.sid(), true);
                log.accept("pausing " + service.sid());
            }
        }
    }

    private void markForKill(GuardedService service, String reason) {
        staysPaused.put(service.sid(), false);
        log.accept("killing the paused " + service.sid() + ", because " + reason);
    }

    /** systemd would give up a unit that is paused halfway through its start. */
    private boolean remainsPaused(ServiceProcesses each) {
        return each.isSettled()
                && each.delegation().isEmpty()
                && staysPaused.getOrDefault(each.service().sid(), false);
    }

    private void noteKilled(GuardedService service) {
        // This is remembered, because the next attempt finds the service dead, and would report a containment that the
        // operator does not trust.
        if (service.onIsolation() == OnIsolation.RESET && canReset) {
            needsReset = service.sid();
        }
    }

    /** A manager that is paused halfway through a start would otherwise finish it later. systemd restarts it. */
    private void killManager() throws IOException {
        UnitStatus manager = Objects.requireNonNull(
                UnitStatus.query(systemctl, List.of(HaAutostart.UNIT)).get(HaAutostart.UNIT));
        if (!manager.controlGroup().isEmpty()) {
            ControlGroup.of(manager.controlGroup()).kill();
        }
        try (DirectoryStream<Path> permits = Files.newDirectoryStream(PERMITS)) {
            for (Path permit : permits) {
                Files.deleteIfExists(permit);
            }
        } catch (NoSuchFileException removedWithTheManager) {
            progress.accept("the services are being paused");
        }
    }

    private void disconnect(List<ServiceProcesses> toKill, List<ControlGroup> tasks) throws IOException {
        List<ControlGroup> groups =
                Stream.concat(groupsOf(toKill).stream(), tasks.stream()).toList();
        // QEMU acts only on files that it has open. It may be waiting for a read of its ISO image.
        Set<ControlGroup> vms = Set.copyOf(
                groupsOf(toKill.stream().filter(ServiceProcesses::isVm).toList()));
        // A process that hangs in the kernel is killed all the same. It keeps its cgroup from becoming empty.
        boolean _ = awaitFrozen(groups);
        List<ControlGroup> all = new ArrayList<>();
        for (ControlGroup group : groups) {
            storage.noteOpenFiles(group, !vms.contains(group) && !group.isFrozen());
            all.addAll(group.tree());
        }
        progress.accept("the connections of the services are being aborted");
        // After a plain kill, the kernel would deliver a service's unsent data when the network returns, to a server
        // that its successor uses by then.
        Connections.abort(all);
        for (ServiceProcesses each : toKill) {
            if (each.isContainer()) {
                containers.detach(each.service().sid(), each.pids());
            }
        }
    }

    private void park() throws IOException {
        // A process that waits for an NFS server would complete its write when the network returns, possibly after the
        // takeover.
        if (!awaitFrozen(groupsOf(paused))) {
            throw new IOException("a process that is to be paused hangs in the kernel");
        }
        for (ControlGroup group : groupsOf(paused)) {
            group.park();
        }
    }

    /** Kills the services in the reverse of the start order, because systemd then runs their stop commands, which unmount file systems. */
    private void stop(List<ServiceProcesses> toKill) throws IOException {
        for (ServiceProcesses each : toKill) {
            if (ResourceContainments.of(each.service().sid()) instanceof ResourceContainment.ByUnit type) {
                type.beforeKill(each.service().sid());
            }
        }
        List<Integer> depths = toKill.stream()
                .map(each -> each.service().depth())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        for (int depth : depths) {
            for (ControlGroup group : groupsOf(toKill.stream()
                    .filter(each -> each.service().depth() == depth)
                    .toList())) {
                group.kill();
                // The unit's stop commands run in the same cgroup.
                group.thaw();
            }
            List<ServiceProcesses> level = toKill.stream()
                    .filter(each ->
                            each.service().depth() == depth && !each.units().isEmpty())
                    .toList();
            int mostUnits =
                    level.stream().mapToInt(each -> each.units().size()).max().orElse(0);
            for (int position = 0; position < mostUnits; position++) {
                stopUnitsAt(position, level);
            }
            for (ServiceProcesses each : level) {
                if (ResourceContainments.of(each.service().sid()) instanceof ResourceContainment.ByUnit type) {
                    type.finishStop(each.service().sid(), STOP_TIME);
                }
            }
        }
    }

    /** Stops one unit of each service. systemd does not order these jobs, so the parts of one service go one after the other. */
    private void stopUnitsAt(int position, List<ServiceProcesses> level) throws IOException {
        List<String> units = level.stream()
                .flatMap(each -> each.units().stream().skip(position).limit(1))
                .toList();
        progress.accept("the stop commands of " + String.join(", ", units) + " have not ended");
        List<String> words = new ArrayList<>(List.of("stop", "--job-mode=ignore-dependencies", "--"));
        words.addAll(units);
        systemctl.run(STOP_TIME, words);
    }

    private void verify(List<ServiceProcesses> toKill) throws IOException {
        for (ServiceProcesses each : ServiceProcesses.withDependents(
                toKill.stream().map(ServiceProcesses::service).toList(), systemctl)) {
            // SIGKILL does not end a process that waits in the kernel, and its write can still arrive. Unless it exits,
            // the node is reset.
            if (each.mayRun() && !hangsHarmlessly(each)) {
                throw new IOException("processes of " + each.service().sid() + " have not exited");
            }
        }
        if (!needsReset.isEmpty()) {
            throw new IOException(needsReset + " has on-isolation reset");
        }
    }

    /** The exit of a unit could also hold up its stop commands. That of a container lasts until its file systems are unmounted. */
    private boolean hangsHarmlessly(ServiceProcesses each) throws IOException {
        if (each.isContainer() && containers.isLocal(each.service().sid())) {
            return !each.runs() && !ContainmentCheck.hasUnfrozenProcess(each.groups(), true, Path.of("/proc"));
        }
        return each.isVm() && !each.runs() && exits.areHarmless(each.groups().getFirst());
    }

    /** Resumes services. */
    static void resume(List<GuardedService> services) throws IOException {
        for (ControlGroup group : groupsOf(ServiceProcesses.withDependents(services, Systemctl.LOCAL))) {
            group.thaw();
        }
    }
}
