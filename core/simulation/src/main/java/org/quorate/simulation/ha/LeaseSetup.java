package org.quorate.simulation.ha;

import java.util.List;
import java.util.stream.Stream;

/**
 * The guards of a scenario whose nodes can use leases.
 *
 * @param unguarded the nodes that begin with a watchdog-mux that has no guard
 * @param hasFenceDevices whether each node has a device that can switch it off
 * @param isVirtual whether the nodes tell their daemons that they are virtual machines
 * @param isNeverPaused whether the operator has set {@code lease-in-vms}
 */
public record LeaseSetup(List<Integer> unguarded, boolean hasFenceDevices, boolean isVirtual, boolean isNeverPaused) {
    public static final LeaseSetup DEFAULT = new LeaseSetup(List.of(), false, false, false);

    public LeaseSetup {
        unguarded = unguarded.stream().distinct().sorted().toList();
    }

    public LeaseSetup withoutGuardOn(int nodeId) {
        return new LeaseSetup(
                Stream.concat(unguarded.stream(), Stream.of(nodeId)).toList(),
                hasFenceDevices,
                isVirtual,
                isNeverPaused);
    }

    public LeaseSetup withFenceDevices() {
        return new LeaseSetup(unguarded, true, isVirtual, isNeverPaused);
    }

    public LeaseSetup onVirtualMachines() {
        return new LeaseSetup(unguarded, hasFenceDevices, true, isNeverPaused);
    }

    public LeaseSetup neverPaused() {
        return new LeaseSetup(unguarded, hasFenceDevices, isVirtual, true);
    }

    LeaseSetup onNodesUpTo(int count) {
        return new LeaseSetup(
                unguarded.stream().filter(id -> id <= count).toList(), hasFenceDevices, isVirtual, isNeverPaused);
    }
}
