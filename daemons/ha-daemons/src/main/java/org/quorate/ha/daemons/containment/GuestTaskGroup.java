package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.guest.GuestContainment;
import org.quorate.ha.lease.GuardedService;

/**
 * Gathers the tasks that act on guests in a cgroup, so that they are paused, examined and killed like a service. They come from the
 * cgroups of pvedaemon, sshd and login sessions, which must go on.
 */
final class GuestTaskGroup {
    private static final String PATH = "/quorate-guest-tasks";

    private GuestTaskGroup() {}

    /** Pauses the tasks of the guests among these services. Returns their cgroup, or nothing if there are none. */
    static List<ControlGroup> capture(List<GuardedService> services, Consumer<String> log) throws IOException {
        List<String> sids = services.stream().map(GuardedService::sid).toList();
        if (sids.stream().allMatch(ServiceIds::isHostService)) {
            return List.of();
        }
        ControlGroup group = ControlGroup.of(PATH);
        Set<String> captured = new HashSet<>(group.pids());
        // A task can fork until it is captured.
        for (int before = -1; before < captured.size(); ) {
            before = captured.size();
            for (Map.Entry<Long, String> process :
                    GuestContainment.LOCAL.taskProcesses(sids).entrySet()) {
                String pid = process.getKey().toString();
                if (captured.add(pid)) {
                    log.accept(
                            "killing process " + pid + " (" + process.getValue() + "), because it may act on a guest");
                    moveInto(group, pid);
                }
            }
        }
        return Files.exists(group.directory()) ? List.of(group) : List.of();
    }

    private static void moveInto(ControlGroup group, String pid) throws IOException {
        Files.createDirectories(group.directory());
        group.freeze();
        try {
            Files.writeString(group.directory().resolve("cgroup.procs"), pid, StandardOpenOption.WRITE);
        } catch (IOException e) {
            if (Files.exists(Path.of("/proc", pid))) {
                throw new IOException(
                        "cannot pause process " + pid + ", which may act on a guest: " + e.getMessage(), e);
            }
        }
    }

    /**
     * Kills what {@link #capture} has returned, and removes the cgroup.
     *
     * @throws IOException if a process has not exited yet
     */
    static void kill(List<ControlGroup> captured) throws IOException {
        for (ControlGroup group : captured) {
            group.kill();
            if (group.isPopulated()) {
                throw new IOException("a task of Proxmox VE that acts on a guest has not exited");
            }
            Files.deleteIfExists(group.directory());
        }
    }
}
