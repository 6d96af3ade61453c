package org.quorate.diagnosis.fact;

import java.util.List;

/**
 * What a node knows about the devices on which fencing rests.
 *
 * @param watchdog the device and driver that this node's guard uses; empty if it has none or has not said
 * @param refusedWatchdogs the devices and modules that the guard has passed over, each with the reason
 * @param fenceFaults the fence devices of all nodes that have failed their last test, or cannot be tested
 * @param unprovableOff the nodes of which no fence agent can tell whether they are off or suspended
 */
public record HaDeviceFacts(
        String watchdog, List<String> refusedWatchdogs, List<FenceFault> fenceFaults, List<String> unprovableOff) {
    /**
     * A fence device that does not work.
     *
     * @param name empty for the node's unnamed device
     * @param fault a predicate that can follow "The device"
     * @param trusted whether the master still uses the device
     */
    public record FenceFault(String node, String name, String fault, boolean trusted) {}
}
