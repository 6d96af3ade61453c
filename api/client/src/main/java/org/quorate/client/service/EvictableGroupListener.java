package org.quorate.client.service;

import org.quorate.client.GroupListener;

/**
 * The listener of pmxcfs, whose join lets the daemon evict it if it does not answer a probe (spec 30 §3.9).
 *
 * <p>As with libcpg, its join returns as soon as the daemon has accepted it. The membership begins with the first change that lists the
 * process, which takes as long as the ring stalls.
 */
public interface EvictableGroupListener extends GroupListener {
    /**
     * Supplies the means to leave in place of an eviction. It is called before the join.
     *
     * @param leave asks the daemon for the leave, from any thread, and throws a {@link org.quorate.client.ClusterException}
     *     if that fails. It does not wait for the listener, which still receives all events, and the group must still be
     *     closed.
     */
    void onJoining(Runnable leave);

    /** Signals, before the first membership change, that the daemon evicts. corosync does not. */
    void onEvictionEnabled();
}
