package org.quorate.simulation.scenario;

/** The kinds of faults that a random scenario injects. */
public enum FaultProfile {
    /** No faults. */
    NONE(false, false, false, false),
    /** Network faults: loss, bursts, delay, reordering, duplication, corruption, cuts, partitions and MTU changes. */
    NETWORK(true, false, false, false),
    /** Node faults: crashes, restarts, pauses, clean shutdowns, slow CPUs and clock drift. */
    NODES(false, true, false, false),
    /** Network and node faults, plus disks that lose, tear or reject writes. */
    ALL(true, true, true, false),
    /** All of the above on nodes with cluster file systems, plus kills, pauses and sick disks of those file systems. */
    FILES(true, true, true, true);

    private final boolean network;
    private final boolean nodes;
    private final boolean disks;
    private final boolean files;

    FaultProfile(boolean network, boolean nodes, boolean disks, boolean files) {
        this.network = network;
        this.nodes = nodes;
        this.disks = disks;
        this.files = files;
    }

    boolean hasNetwork() {
        return network;
    }

    boolean hasNodes() {
        return nodes;
    }

    boolean hasDisks() {
        return disks;
    }

    boolean hasFiles() {
        return files;
    }
}
