package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.OnIsolation;

/**
 * The HA stack of a scenario.
 *
 * @param policy how the managers fence
 * @param wallClockLocks whether the file systems age locks by the wall clock, as Proxmox's pmxcfs does
 * @param shutdown the shutdown policy in datacenter.cfg
 * @param leases the guards, or null if no node has one
 */
public record HaSetup(
        HaPolicy policy,
        boolean wallClockLocks,
        Shutdown shutdown,
        List<Service> services,
        @Nullable LeaseSetup leases) {
    /** The policy and the guards of real nodes, without any service. */
    public static final HaSetup DEFAULT =
            new HaSetup(HaPolicy.SAFE, false, Shutdown.CONDITIONAL, List.of(), LeaseSetup.DEFAULT);

    /** The shutdown policies (spec 75 §7.4). */
    public enum Shutdown {
        CONDITIONAL,
        FAILOVER,
        FREEZE,
        MIGRATE
    }

    /**
     * A service, which runs from the beginning.
     *
     * @param id {@code vm:NUMBER}, {@code ct:NUMBER} or {@code systemd:NAME.service}
     * @param nodeId where it runs at first
     * @param isManaged whether it is added to HA as soon as the cluster can write
     * @param onIsolation what a guard does with it
     * @param isPausable whether the guard can show that nothing of a unit reaches shared storage while it is paused
     */
    public record Service(String id, int nodeId, boolean isManaged, OnIsolation onIsolation, boolean isPausable) {
        private static final Pattern ID =
                Pattern.compile("(vm|ct):[1-9][0-9]{2,8}|systemd:[a-z][a-z0-9-]{0,63}\\.service");

        /** Creates a service with the default containment. */
        public Service(String id, int nodeId, boolean isManaged) {
            this(id, nodeId, isManaged, OnIsolation.AUTO, true);
        }

        /** Returns whether a simulated service can have this id. */
        public static boolean isId(String text) {
            return ID.matcher(text).matches();
        }
    }

    public HaSetup {
        services = List.copyOf(services);
        leases = policy == HaPolicy.PROXMOX ? null : leases;
    }

    /** Returns a copy with a guest on each of the nodes, and a unit on the first. */
    public HaSetup withSampleServices(List<Integer> nodeIds) {
        HaSetup setup = this;
        for (int i = 0; i < nodeIds.size(); i++) {
            setup = setup.with(new Service("vm:" + (101 + i), nodeIds.get(i), true));
        }
        return setup.with(new Service("systemd:web.service", nodeIds.getFirst(), true));
    }

    public HaSetup with(Service service) {
        List<Service> more = new ArrayList<>(services);
        more.add(service);
        return withServices(more);
    }

    public HaSetup withServices(List<Service> newServices) {
        return new HaSetup(policy, wallClockLocks, shutdown, newServices, leases);
    }

    public HaSetup withPolicy(HaPolicy newPolicy) {
        return new HaSetup(newPolicy, wallClockLocks, shutdown, services, leases);
    }

    public HaSetup withWallClockLocks() {
        return new HaSetup(policy, true, shutdown, services, leases);
    }

    public HaSetup withShutdown(Shutdown newShutdown) {
        return new HaSetup(policy, wallClockLocks, newShutdown, services, leases);
    }

    public HaSetup withLeases(@Nullable LeaseSetup newLeases) {
        return new HaSetup(policy, wallClockLocks, shutdown, services, newLeases);
    }

    /** Returns a copy for a cluster without the nodes above {@code count}. Their services move to that node. */
    public HaSetup onNodesUpTo(int count) {
        List<Service> moved = services.stream()
                .map(each -> new Service(
                        each.id(),
                        Math.min(each.nodeId(), count),
                        each.isManaged(),
                        each.onIsolation(),
                        each.isPausable()))
                .toList();
        return new HaSetup(policy, wallClockLocks, shutdown, moved, leases == null ? null : leases.onNodesUpTo(count));
    }

    public boolean has(String serviceId) {
        return services.stream().anyMatch(service -> service.id().equals(serviceId));
    }
}
