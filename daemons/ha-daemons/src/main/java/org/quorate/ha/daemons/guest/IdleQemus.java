package org.quorate.ha.daemons.guest;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.ha.HaException;
import org.quorate.ha.daemons.guest.GuestProcesses.Qemu;

/**
 * Finds the QEMU processes of this node's VMs that do not execute their guest: that of a stopped VM's backup, and both ends of a
 * migration whose task has died. In doubt, a guest executes. Any thread may call it.
 */
final class IdleQemus {
    /** The target of a migration that has received everything is paused. A living task gives it the VM's file right after that. */
    private record PausedTarget(Qemu qemu, long sinceNanos) {}

    private final GuestFiles files;
    private final ProxmoxPerl perl;
    private final GuestProcesses processes;
    private final Consumer<String> log;

    /** The processes that have completed an incoming migration, by the id of their VM. This saves a start of Perl in every round. */
    private final Map<String, Qemu> arrived = new ConcurrentHashMap<>();

    private final Map<String, PausedTarget> pausedTargets = new ConcurrentHashMap<>();

    IdleQemus(GuestFiles files, ProxmoxPerl perl, GuestProcesses processes, Consumer<String> log) {
        this.files = files;
        this.perl = perl;
        this.processes = processes;
        this.log = log;
    }

    /**
     * Notes a paused target for which the master knows of no migration, and returns for how long it has been one. Once a recovery has
     * brought the VM's file here, nothing else tells this process from a VM that its user has paused.
     */
    Duration notePausedTarget(String id, Qemu qemu, long nowNanos) {
        PausedTarget target = pausedTargets.merge(
                id,
                new PausedTarget(qemu, nowNanos),
                (known, found) -> known.qemu().equals(qemu) ? known : found);
        return Duration.ofNanos(nowNanos - target.sinceNanos());
    }

    boolean wasPausedTarget(String id, Qemu qemu) {
        PausedTarget target = pausedTargets.get(id);
        return target != null && target.qemu().equals(qemu);
    }

    /** Returns the ids of those VMs whose process is idle. This starts Perl at most once. */
    Set<String> among(Map<String, Qemu> qemus) {
        Set<String> idle = new TreeSet<>();
        try {
            Map<String, String> suspected = new HashMap<>();
            for (Map.Entry<String, Qemu> each : qemus.entrySet()) {
                idleStatus(each.getKey(), each.getValue()).ifPresent(status -> suspected.put(each.getKey(), status));
            }
            Map<String, String> statuses = perl.qemuStatuses(suspected.keySet());
            qemus.forEach((id, qemu) -> {
                String status = statuses.get(id);
                if (status != null && status.equals(suspected.get(id))) {
                    idle.add(id);
                } else if (status != null && !status.equals("inmigrate")) {
                    arrived.put(id, qemu);
                }
            });
        } catch (IOException | HaException e) {
            log.accept("cannot find out whether the VMs " + qemus.keySet() + " execute - " + e.getMessage());
        }
        return idle;
    }

    /** Returns the status with which this process would be idle, or nothing if there is no reason to ask QEMU. */
    private Optional<String> idleStatus(String id, Qemu qemu) throws IOException {
        String lock = files.read("vm:" + id).map(GuestFiles::lockIn).orElse(null);
        if (lock == null) {
            return Optional.empty();
        }
        if (lock.equals("backup")) {
            return Optional.of("prelaunch");
        }
        // A live migration brings its lock to the target, whereas a recovery removes it.
        boolean isLocked = lock.equals("migrate");
        boolean isSuspect = isLocked || (qemu.isIncoming() && !qemu.equals(arrived.get(id)));
        String ofTarget = wasPausedTarget(id, qemu) ? "paused" : "inmigrate";
        return isSuspect && !processes.tasks().has(task -> task.mayHold(id, "migrate"))
                ? Optional.of(isLocked ? "postmigrate" : ofTarget)
                : Optional.empty();
    }
}
