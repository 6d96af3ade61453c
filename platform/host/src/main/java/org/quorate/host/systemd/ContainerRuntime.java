package org.quorate.host.systemd;

import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runtimes to which a unit can hand a container or a guest, which then runs outside the unit's cgroup. If HA missed one, it would take
 * the empty cgroup for a stopped service, and start a second copy on another node. Each column is a regular expression, or empty.
 */
public enum ContainerRuntime {
    DOCKER("docker|docker-compose", "docker|docker-compose", "docker", "docker", "docker", ""),
    PODMAN("podman|podman-compose", "podman", "", "libpod_parent", "", ""),
    CONTAINERD("nerdctl|ctr", "nerdctl|ctr", "", "", "containerd", "containerd-shim"),
    LXC("lxc|incus|pct", "", "lxd|incus|incus-admin", "lxc|lxc\\.monitor", "", ""),
    MACHINED("machinectl", "", "", "", "", ""),
    QEMU("virsh|qm", "", "libvirt", "machine", "libvirtd|virtqemud", "qemu-system-|kvm$");

    /** Matches the programs that have Docker's command line. */
    public static final String DOCKER_LIKE = "(?:docker|podman)";

    /** The programs that start work with a verb such as {@code run} or {@code start}. */
    final String clients;

    /** The process names of those clients that wait for the work. */
    final String waitingClients;

    /** The user groups whose members may use the runtime's daemon, which runs as root. */
    final String groups;

    /** The cgroups, other than slices, that hold one cgroup for each container or guest. */
    public final String parentCgroups;

    /** The services in whose cgroups the work stays if the runtime creates none, as on a machine that is itself a container. */
    public final String daemons;

    /** The beginning of the name of a process that exists once for each container or guest. */
    public final String workers;

    ContainerRuntime(
            String clients,
            String waitingClients,
            String groups,
            String parentCgroups,
            String daemons,
            String workers) {
        this.clients = clients;
        this.waitingClients = waitingClients;
        this.groups = groups;
        this.parentCgroups = parentCgroups;
        this.daemons = daemons;
        this.workers = workers;
    }

    /** Returns a regular expression without capturing groups that matches a column of any runtime. */
    public static String any(Function<ContainerRuntime, String> column) {
        return Stream.of(values())
                .map(column)
                .filter(cell -> !cell.isEmpty())
                .collect(Collectors.joining("|", "(?:", ")"));
    }
}
