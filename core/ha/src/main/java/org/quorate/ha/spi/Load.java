package org.quorate.ha.spi;

/** The use and the size of a node or a service, in cores and in bytes. A service with a {@code maxCpu} of 0 may use its whole node. */
public record Load(double cpu, double maxCpu, double memory, double maxMemory) {}
