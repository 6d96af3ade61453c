package org.quorate.ha.config;

import org.quorate.ha.lease.LeaseTimes;

/**
 * The settings of leases and of the order of guests, which are the section {@code cluster: options} of quorate.cfg.
 *
 * @param usesLeases false if the failover time is {@code off}
 * @param leasesInVirtualMachines whether the operator has said that the nodes are never paused, so that their watchdogs count
 * @param guestOrderSeconds for how long a guest waits at most for its turn to start or stop; 0 if the guests have no order
 */
public record ClusterOptions(
        boolean usesLeases, int failoverSeconds, int port, boolean leasesInVirtualMachines, int guestOrderSeconds) {
    /** The first port above those of corosync's eight links. */
    public static final int DEFAULT_PORT = 5413;

    public static final Section EMPTY = Section.of("cluster", "options");
    public static final ClusterOptions DEFAULTS = of(EMPTY);

    public static ClusterOptions of(SectionFile file) {
        return of(file.get(EMPTY.id()).orElseGet(() -> readablePort(file)));
    }

    /** The defaults are the cautious meaning of a damaged section, but a guard on another port than its peers would not be heard. */
    private static Section readablePort(SectionFile file) {
        return file.blocks().stream()
                .flatMap(block -> block.sections().stream())
                .flatMap(section -> section.get("lease-port").stream())
                .findFirst()
                .map(port -> EMPTY.with("lease-port", port))
                .orElse(EMPTY);
    }

    private static ClusterOptions of(Section section) {
        boolean isOff = section.get("failover-time").filter("off"::equals).isPresent();
        return new ClusterOptions(
                !isOff,
                isOff
                        ? LeaseTimes.DEFAULT_FAILOVER_SECONDS
                        : section.number("failover-time", LeaseTimes.DEFAULT_FAILOVER_SECONDS),
                section.number("lease-port", DEFAULT_PORT),
                section.flag("lease-in-vms", false),
                section.number("guest-order", 0));
    }

    /** Returns whether the operator has asked for no failover time, so that nothing happens sooner than with Proxmox's manager. */
    public boolean hasProxmoxTiming() {
        return LeaseTimes.hasProxmoxTiming(failoverSeconds);
    }
}
