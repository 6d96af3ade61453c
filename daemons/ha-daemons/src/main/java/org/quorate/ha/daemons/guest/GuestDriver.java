package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.HealthCheck;
import org.quorate.ha.config.Resource;
import org.quorate.ha.daemons.guest.GuestProcesses.Qemu;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.GuestActivity;
import org.quorate.ha.spi.ResourceDriver;

/** Runs the resources of the types {@code vm} and {@code ct} on a node of Proxmox VE (spec 75 §11.2). */
public final class GuestDriver implements ResourceDriver {
    private static final int DEFAULT_STOP_SECONDS = 60;
    private static final Duration RECEIVER_EXIT_TIME = Duration.ofSeconds(30);
    private static final Duration VOLUME_READ_TIME = Duration.ofSeconds(20);
    private static final Duration POLL_TIME = Duration.ofMillis(50);

    /** How long the target of a migration that the master does not know of may wait for the VM's file, and then for its unlocking. */
    static final Duration HANDOVER_TIME = Duration.ofSeconds(60);

    /** The locks that a recovery removes too, without {@code mounted} and {@code suspended}, which are meant to outlast their task. */
    private static final Set<String> TASK_LOCKS =
            Set.of("backup", "clone", "migrate", "rollback", "snapshot", "snapshot-delete", "suspending");

    private static final Set<String> LASTING_LOCKS = Set.of("mounted", "suspended");

    private final String node;
    private final GuestFiles files;
    private final GuestIdentity identity;
    private final IdleQemus idleQemus;
    private final RestartBrakes brakes;
    private final GuestAgent agent = new GuestAgent();
    private final IncomingMigrations arrivals = new IncomingMigrations();
    private final ProxmoxPerl perl;
    private final GuestProcesses processes;
    private final LongSupplier nanoTime;
    private final Consumer<String> log;

    /**
     * Creates the driver for this machine.
     *
     * @param versions returns the version of pve-manager that a node has announced
     * @param log receives the progress of the guests' tasks
     */
    public GuestDriver(
            String node,
            ClusterFileSystem files,
            ProxmoxPerl perl,
            Function<String, Optional<String>> versions,
            Consumer<String> log) {
        this(node, files, perl, versions, GuestProcesses.LOCAL, System::nanoTime, log);
    }

    GuestDriver(
            String node,
            ClusterFileSystem files,
            ProxmoxPerl perl,
            Function<String, Optional<String>> versions,
            GuestProcesses processes,
            LongSupplier nanoTime,
            Consumer<String> log) {
        this.node = node;
        this.files = new GuestFiles(node, files);
        this.perl = perl;
        this.processes = processes;
        this.nanoTime = nanoTime;
        this.log = log;
        identity = new GuestIdentity(node, versions);
        idleQemus = new IdleQemus(this.files, perl, processes, log);
        brakes = new RestartBrakes(this.files, perl, processes, new GuestVolumes(perl, VOLUME_READ_TIME), Path.of("/"));
    }

    @Override
    public boolean supports(String type) {
        return switch (type) {
            case "vm" -> perl.has("PVE/API2/Qemu.pm");
            case "ct" -> perl.has("PVE/API2/LXC/Status.pm");
            default -> false;
        };
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        Set<String> running = new TreeSet<>();
        Map<String, Qemu> qemus = new TreeMap<>();
        try {
            Set<String> containers = sids.stream().allMatch(GuestDriver::isVm) ? Set.of() : processes.containers();
            for (String sid : sids) {
                if (isVm(sid)) {
                    processes.qemu(id(sid)).ifPresent(qemu -> qemus.put(id(sid), qemu));
                } else if (containers.contains(id(sid))) {
                    running.add(sid);
                }
            }
        } catch (IOException e) {
            throw new HaException("cannot find out which guests run - " + e, e);
        }
        qemus.keySet().removeAll(idleQemus.among(qemus));
        qemus.keySet().forEach(id -> running.add("vm:" + id));
        return running;
    }

    private boolean runs(String sid) {
        return !running(List.of(sid)).isEmpty();
    }

    @Override
    public void start(String sid) {
        try {
            killReceivers(sid);
            removeLeftovers(sid);
            task("start", sid);
        } catch (IOException e) {
            throw failure("start", sid, e);
        }
    }

    @Override
    public Optional<String> check(Resource resource) {
        String id = id(resource.sid());
        try {
            // A backup or a snapshot needs the agent itself, and no guest is restarted during one.
            return !asksAgent(resource)
                            || !GuestFiles.lockIn(files.read(resource.sid()).orElse(""))
                                    .isEmpty()
                            || processes.hasListedTask(id)
                    ? Optional.empty()
                    : agent.ping(
                            processes.agentSocket(id),
                            Duration.ofSeconds(resource.options().checkSeconds()));
        } catch (IOException e) {
            throw failure("check", resource.sid(), e);
        }
    }

    @Override
    public GuestActivity activity(Resource resource, long formerIo) {
        return brakes.examine(resource.sid(), asksAgent(resource), formerIo);
    }

    private static boolean asksAgent(Resource resource) {
        return resource.options().check() instanceof HealthCheck.GuestAgent;
    }

    /** Finishes a migration whose source has died after it moved the VM's file here. Nothing else would resume or unlock the VM. */
    @Override
    public void retain(String sid) {
        String id = id(sid);
        try {
            Qemu target = isVm(sid) ? arriving(id).orElse(null) : null;
            if (target == null) {
                return;
            }
            if (!files.read(sid).map(GuestFiles::lockIn).orElse("").equals("migrate")) {
                arrivals.noteComplete(id, target);
            } else if (arrivals.noteLocked(id, target, nanoTime.getAsLong()).compareTo(HANDOVER_TIME) >= 0
                    && !processes.tasks().has(task -> task.mayHold(id, "migrate"))) {
                finishMigration(sid, target);
            }
        } catch (IOException | HaException e) {
            // The VM is no worse off than before, so the job must not fail. The next one tries again.
            log.accept("cannot check or finish the migration of " + sid + " - " + e.getMessage());
        }
    }

    @Override
    public Optional<String> inspectLock(String sid) {
        try {
            removeMigrationLock(sid);
            String file = files.read(sid).orElse("");
            // A task that has just ended has removed its lock since the first reading.
            return isStale(sid, GuestFiles.lockIn(file)) && files.read(sid).equals(Optional.of(file))
                    ? Optional.of(GuestFiles.lockIn(file))
                    : Optional.empty();
        } catch (IOException | HaException e) {
            // The next job tries again, which is how a lock goes once the quorum is back.
            log.accept("cannot check or remove the lock of " + sid + " - " + e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * The lock stays while QEMU is the source of a migration, which goes on after its task was killed. When that completes, nothing but
     * the lock marks the process as one that no longer executes the guest.
     */
    private void removeMigrationLock(String sid) throws IOException {
        String file = files.read(sid).orElse("");
        if (GuestFiles.lockIn(file).equals("migrate")
                && isStale(sid, "migrate")
                && !(isVm(sid) && processes.qemu(id(sid)).isPresent() && perl.isMigrationSource(id(sid)))) {
            unlock(sid, file);
        }
    }

    /** Returns whether no task can hold this lock. The task that has just migrated a running VM here is on another node. */
    private boolean isStale(String sid, String lock) throws IOException {
        String id = id(sid);
        return !lock.isEmpty()
                && !LASTING_LOCKS.contains(lock)
                && !(lock.equals("migrate") && arriving(id).isPresent())
                && !processes.tasks().has(task -> task.mayHold(id, lock));
    }

    private void unlock(String sid, String file) {
        if (files.unlock(sid, file)) {
            log.accept("removed the stale lock '" + GuestFiles.lockIn(file) + "' from " + sid);
        }
    }

    private void finishMigration(String sid, Qemu target) throws IOException {
        String id = id(sid);
        String status = perl.qemuStatuses(Set.of(id)).get(id);
        if (status == null) {
            throw new IOException("QEMU does not answer");
        }
        boolean isPaused = status.equals("paused");
        // The memory of a former second copy may no longer fit the disks.
        if (isPaused && idleQemus.wasPausedTarget(id, target)) {
            log.accept("stopping the QEMU that an interrupted migration has left of " + sid);
            task("kill", sid);
        } else if (isPaused) {
            log.accept("resuming " + sid + ", which an interrupted migration has left paused");
            perl.resume(id);
        }
        arrivals.noteComplete(id, target);
        removeMigrationLock(sid);
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        try {
            if (files.read(sid).isEmpty()) {
                killSecondCopy(sid);
            } else {
                removeLeftovers(sid);
                task("stop", sid, Integer.toString(timeoutSeconds.orElse(DEFAULT_STOP_SECONDS)));
            }
        } catch (IOException e) {
            if (runs(sid)) {
                throw failure("stop", sid, e);
            }
            log.accept(sid + " has stopped, but with an error - " + e.getMessage());
        }
    }

    @Override
    public Optional<String> moveRefusal(String sid, String target, boolean live) {
        return identity.refusal(files.read(sid).orElse(""), target, !(live && isVm(sid)) && runs(sid));
    }

    @Override
    public boolean move(String sid, String target, boolean live, Map<String, String> options) {
        boolean isOnline = live && isVm(sid);
        List<String> details = new ArrayList<>(List.of(target, isOnline ? "1" : "0"));
        options.forEach(
                (name, value) -> details.add(URLEncoder.encode(name, UTF_8) + '=' + URLEncoder.encode(value, UTF_8)));
        try {
            if (!runs(sid)) {
                removeLeftovers(sid);
            } else if (!isOnline) {
                stop(sid, OptionalInt.empty());
            } else {
                // If the VM has only just arrived, the lock of this migration must not be taken for that of its
                // arrival.
                retain(sid);
                removeMigrationLock(sid);
            }
            task("migrate", sid, details.toArray(String[]::new));
        } catch (IOException e) {
            if (files.read(sid).isPresent()) {
                throw failure("migrate", sid, e);
            }
            log.accept(sid + " has moved, but with an error - " + e.getMessage());
        }
        return files.read(sid).isEmpty();
    }

    /**
     * A replication from the guest's former node can hang here long after that node was fenced. Whether it then completes or fails, it
     * rolls the volume back. The parent is killed first, because it answers the death of its child with that rollback.
     */
    private void killReceivers(String sid) throws IOException {
        long began = nanoTime.getAsLong();
        List<HostProcess> killed = new ArrayList<>();
        while (true) {
            GuestTasks tasks = processes.tasks();
            for (HostProcess receiver : tasks.receiversOf(id(sid))) {
                if (!killed.contains(receiver)) {
                    log.accept("killing '" + receiver.name() + "', which could roll a volume of " + sid + " back");
                    ProcessHandle.of(receiver.pid()).ifPresent(ProcessHandle::destroyForcibly);
                    killed.add(receiver);
                }
            }
            killed.removeIf(each -> !tasks.isAlive(each));
            if (killed.isEmpty()) {
                return;
            }
            if (nanoTime.getAsLong() - began > RECEIVER_EXIT_TIME.toNanos()) {
                throw new IOException(
                        "process " + killed.getFirst().pid() + " receives one of its volumes, and has not exited "
                                + RECEIVER_EXIT_TIME.toSeconds() + " s after SIGKILL");
            }
            LockSupport.parkNanos(POLL_TIME.toNanos());
        }
    }

    /** Removes the idle QEMU and the lock that a dead task has left. The lock is read first, so its task cannot have begun unseen. */
    private void removeLeftovers(String sid) throws IOException {
        String id = id(sid);
        String file = files.read(sid).orElse("");
        String lock = GuestFiles.lockIn(file);
        boolean hasIdleQemu = isVm(sid) && processes.qemu(id).isPresent() && !runs(sid);
        if ((!hasIdleQemu && !TASK_LOCKS.contains(lock)) || processes.tasks().has(task -> task.mayHold(id, lock))) {
            return;
        }
        if (hasIdleQemu) {
            log.accept("stopping the QEMU that an interrupted task has left of " + sid);
            task("kill", sid);
        }
        if (TASK_LOCKS.contains(lock) && isStale(sid, lock)) {
            unlock(sid, file);
        }
    }

    /** Proxmox's handlers refuse a guest whose file is elsewhere. A clean shutdown would also write to the disks of the real one. */
    private void killSecondCopy(String sid) throws IOException {
        String id = id(sid);
        if (isVm(sid)
                && files.readAnywhere(sid).map(GuestFiles::lockIn).orElse("").equals("migrate")
                && mayBeMigrating(id)) {
            throw new IOException("it takes part in a live migration. If that has died, run 'qm unlock " + id
                    + "' on the node that has the VM's file");
        }
        if (files.read(sid).isPresent()) {
            throw new IOException("it has just migrated to this node");
        }
        log.accept("killing the second copy of " + sid + ", whose file is not on this node");
        task("kill", sid);
    }

    /** Either end of a migration is without the file for a while, but never executes the guest then. */
    private boolean mayBeMigrating(String id) throws IOException {
        Optional<Qemu> target = incoming(id);
        String status = perl.qemuStatuses(Set.of(id)).getOrDefault(id, "");
        if (target.isPresent() && status.equals("paused")) {
            // A stale lock may stay for good, because the start that removes it can be waiting for this copy to go.
            return idleQemus
                            .notePausedTarget(id, target.get(), nanoTime.getAsLong())
                            .compareTo(HANDOVER_TIME)
                    < 0;
        }
        return status.equals("postmigrate") || (target.isPresent() && !status.equals("running"));
    }

    private Optional<Qemu> arriving(String id) throws IOException {
        return incoming(id).filter(qemu -> !arrivals.isComplete(id, qemu));
    }

    private Optional<Qemu> incoming(String id) throws IOException {
        return processes.qemu(id).filter(Qemu::isIncoming);
    }

    /** Guests need no block, because Proxmox's own commands hand a managed guest to the manager. */
    @Override
    public void block(Set<String> unitSids) {}

    private void task(String operation, String sid, String... details) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(operation, ServiceIds.type(sid), node, id(sid)));
        arguments.addAll(List.of(details));
        perl.runTask(arguments, log);
    }

    private static HaException failure(String operation, String sid, IOException cause) {
        return new HaException("cannot " + operation + " " + sid + " - " + cause.getMessage(), cause);
    }

    static boolean isVm(String sid) {
        return ServiceIds.type(sid).equals("vm");
    }

    private static String id(String sid) {
        String id = ServiceIds.name(sid);
        if (!id.matches("[0-9]{1,9}")) {
            throw new HaException("'" + sid + "' does not name a guest by its number");
        }
        return id;
    }
}
