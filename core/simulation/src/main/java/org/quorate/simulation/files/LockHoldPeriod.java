package org.quorate.simulation.files;

/**
 * The period in which a worker holds a lock, from the acknowledgement of its mkdir until the start of its rmdir.
 *
 * @param endNanos {@link Long#MAX_VALUE} if the worker never released the lock
 */
public record LockHoldPeriod(String lock, int nodeId, WriteAcknowledgement taken, long fromNanos, long endNanos) {}
