package org.quorate.diagnosis.fact;

import org.jspecify.annotations.Nullable;

/**
 * The state of one link to another node, with knet's counters since corosync started.
 *
 * @param local the local numeric address
 * @param mtu the data MTU, in bytes
 * @param latencyUs the running average of the round-trip time, including the processing time of both daemons
 * @param heard for a link that is down, whether the other node's pings arrive; {@code null} if there was no time to
 *     find out
 */
public record LinkFacts(
        long node,
        int link,
        String local,
        String remote,
        boolean connected,
        long mtu,
        long latencyUs,
        long downCount,
        long pingsSent,
        long pongsReceived,
        long pingsReceived,
        @Nullable Boolean heard) {}
