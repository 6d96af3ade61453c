package org.quorate.diagnosis.fact;

/**
 * The settings of leases and what follows from them for the master.
 *
 * @param port the UDP port of the guards
 * @param inVirtualMachines the option {@code lease-in-vms}
 * @param masterNeedsNoWatchdog whether the master has opened no watchdog, so that a successor need not wait for a reset
 * @param twoNode whether the master counts the votes with {@code two_node}
 */
public record HaLeaseFacts(
        int failoverSeconds, int port, boolean inVirtualMachines, boolean masterNeedsNoWatchdog, boolean twoNode) {}
