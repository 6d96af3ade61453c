package org.quorate.clusterfs.replication;

/**
 * The time of an input, by two clocks.
 *
 * @param clock seconds since 1970 by this node's clock, unsigned; it is only sent and stored, and no decision depends
 *     on it
 * @param elapsed seconds on a monotonic clock with an arbitrary origin
 */
public record ClockReading(int clock, long elapsed) {}
