package org.quorate.ha.daemons.guest;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.spi.ResourceContainment;

/** Tells the guard what belongs to a guest. It needs neither Perl nor {@code /etc/pve}, which may hang on an isolated node. */
public final class GuestContainment implements ResourceContainment.ByControlGroup {
    /** The guests of this machine. */
    public static final GuestContainment LOCAL = new GuestContainment(GuestProcesses.LOCAL);

    private final GuestProcesses processes;

    GuestContainment(GuestProcesses processes) {
        this.processes = processes;
    }

    @Override
    public List<String> controlGroups(String sid) {
        String id = ServiceIds.name(sid);
        return GuestDriver.isVm(sid)
                ? List.of("/qemu.slice/" + id + ".scope")
                : List.of("/lxc/" + id, "/lxc.monitor/" + id);
    }

    @Override
    public boolean hasProcess(String sid) throws IOException {
        String id = ServiceIds.name(sid);
        return GuestDriver.isVm(sid)
                ? processes.qemu(id).isPresent()
                : processes.containers().contains(id);
    }

    /** Returns the names, by process id, of all that could start a guest among these services or change its volumes, now or later. */
    public Map<Long, String> taskProcesses(Collection<String> sids) throws IOException {
        Set<String> ids = guestIds(sids);
        Map<Long, String> names = new LinkedHashMap<>();
        if (!ids.isEmpty()) {
            GuestTasks tasks = processes.tasks();
            tasks.replicationWorkers().forEach(each -> names.put(each.pid(), each.name()));
            tasks.actingOn(ids).forEach(each -> names.put(each.pid(), each.name()));
        }
        return names;
    }

    /** Returns the name of a task that works on a guest among these services. The scheduler's idle workers do not count. */
    public Optional<String> activeTask(Collection<String> sids) throws IOException {
        Set<String> ids = guestIds(sids);
        return ids.isEmpty()
                ? Optional.empty()
                : processes.tasks().actingOn(ids).stream().findFirst().map(HostProcess::name);
    }

    private static Set<String> guestIds(Collection<String> sids) {
        return sids.stream()
                .filter(sid -> !ServiceIds.isHostService(sid))
                .map(ServiceIds::name)
                .collect(Collectors.toSet());
    }
}
