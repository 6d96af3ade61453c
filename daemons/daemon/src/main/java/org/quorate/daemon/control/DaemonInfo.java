package org.quorate.daemon.control;

/**
 * Identifies a running daemon.
 *
 * @param product the product name and version
 * @param pid the process id
 * @param nodeId the unsigned node id
 * @param configurationFile the path that was passed to the daemon
 * @param simulatedFaults whether {@code --allow-simulated-faults} was given
 */
public record DaemonInfo(String product, long pid, int nodeId, String configurationFile, boolean simulatedFaults) {}
