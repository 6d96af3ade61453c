package org.quorate.ha.daemons.guest;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A snapshot of the processes that act on guests from outside of their cgroups: Proxmox's tasks, and both ends of a replication. */
final class GuestTasks {
    private static final String TITLE = "task UPID:";

    /** A line of the list of tasks. The groups are the id of its process and that process's start time. */
    private static final Pattern LISTED = Pattern.compile("UPID:[^:]+:(\\p{XDigit}{1,15}):(\\p{XDigit}{1,15}):\\S*");

    /** The commands of a replication. The group is the id of the guest, from the name of a volume or of a job. */
    private static final List<Pattern> RECEIVERS = List.of(
            Pattern.compile("(?:pvesm import|zfs recv|zfs receive) .*?\\b(?:vm|subvol)-([0-9]+)-"),
            Pattern.compile("pvesr \\w+-local-job ([0-9]+)-"));

    private static final List<Pattern> SENDERS =
            List.of(Pattern.compile("(?:pvesm export|zfs send) .*?\\b(?:vm|subvol)-([0-9]+)-"));

    /** A task of Proxmox's list, and the process that ran it when it was listed. */
    record Listed(ProxmoxTask task, long pid, long startTicks) {}

    private final List<HostProcess> processes;
    private final Map<HostProcess, ProxmoxTask> tasks = new HashMap<>();

    /**
     * Finds the tasks.
     *
     * @param activeList the text of {@code /var/log/pve/tasks/active}, which also knows a task that has lost its name
     */
    GuestTasks(List<HostProcess> processes, String activeList) {
        this.processes = processes;
        Map<List<Long>, ProxmoxTask> listed = new HashMap<>();
        listed(activeList).forEach(line -> listed.put(List.of(line.pid(), line.startTicks()), line.task()));
        for (HostProcess process : processes) {
            ProxmoxTask task = listed.get(List.of(process.pid(), process.startTicks()));
            if (task != null) {
                tasks.put(process, task);
            } else if (process.isPrivileged() && process.command().startsWith(TITLE)) {
                tasks.put(process, ProxmoxTask.parse(process.command()));
            }
        }
    }

    static List<Listed> listed(String activeList) {
        return LISTED.matcher(activeList)
                .results()
                .map(upid -> new Listed(
                        ProxmoxTask.parse(upid.group()),
                        Long.parseLong(upid.group(1), 16),
                        Long.parseLong(upid.group(2), 16)))
                .toList();
    }

    boolean has(Predicate<ProxmoxTask> condition) {
        return tasks.values().stream().anyMatch(condition);
    }

    /** Returns whether a process of an earlier snapshot has yet to exit. One that is exiting has no command line, but may still write. */
    boolean isAlive(HostProcess process) {
        return processes.stream()
                .anyMatch(each -> each.pid() == process.pid() && each.startTicks() == process.startTicks());
    }

    /** Returns the tasks and transfers that may act on these guests, with all that they have started. */
    List<HostProcess> actingOn(Set<String> ids) {
        return families(
                each -> isTaskOf(each, ids) || transfers(each, SENDERS, ids) || transfers(each, RECEIVERS, ids));
    }

    /** Returns the processes that run replication jobs. Nothing shows which guest they will turn to next. */
    List<HostProcess> replicationWorkers() {
        List<Long> schedulers = processes.stream()
                .filter(each -> each.isPrivileged() && each.command().startsWith("pvescheduler"))
                .map(HostProcess::pid)
                .toList();
        List<HostProcess> workers =
                families(each -> (schedulers.contains(each.pid()) && schedulers.contains(each.parent()))
                        || (each.isPrivileged() && each.command().startsWith("pvesr run")));
        // The scheduler also forks backups, which are judged by their own names.
        workers.removeAll(families(each -> tasks.containsKey(each) && workers.contains(each)));
        return workers;
    }

    /** Returns the processes that receive a volume of the guest from another node, parents first. */
    List<HostProcess> receiversOf(String id) {
        List<HostProcess> receivers = families(each -> transfers(each, RECEIVERS, Set.of(id)));
        receivers.removeAll(families(each -> isTaskOf(each, Set.of(id))));
        return receivers;
    }

    private boolean isTaskOf(HostProcess process, Set<String> ids) {
        ProxmoxTask task = tasks.get(process);
        return task != null && task.mayActOn(ids);
    }

    private static boolean transfers(HostProcess process, List<Pattern> commands, Set<String> ids) {
        return process.isPrivileged()
                && commands.stream()
                        .map(command -> command.matcher(process.command()))
                        .filter(Matcher::lookingAt)
                        .anyMatch(match -> ids.contains(match.group(1)));
    }

    /** Adds the descendants, and sorts by age. An orphan is known by the session or the process group that its ancestor leads. */
    private List<HostProcess> families(Predicate<HostProcess> isHead) {
        List<HostProcess> members = new ArrayList<>();
        Set<Long> pids = new HashSet<>();
        List<HostProcess> next = processes.stream().filter(isHead).toList();
        while (!next.isEmpty()) {
            members.addAll(next);
            next.forEach(each -> pids.add(each.pid()));
            next = processes.stream()
                    .filter(each -> !pids.contains(each.pid()))
                    .filter(each -> pids.contains(each.parent())
                            || pids.contains(each.group())
                            || pids.contains(each.session()))
                    .toList();
        }
        members.sort(Comparator.comparingLong(HostProcess::startTicks).thenComparingLong(HostProcess::pid));
        return members;
    }
}
