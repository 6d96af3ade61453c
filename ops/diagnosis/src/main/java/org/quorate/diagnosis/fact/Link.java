package org.quorate.diagnosis.fact;

import org.jspecify.annotations.Nullable;

/**
 * One link to another node, as knet counts since the engine's start.
 *
 * @param local numeric address
 * @param mtu data bytes of a packet
 * @param latencyUs running average of round trips, with the time that both engines take
 * @param heard of a link that is down: whether the other's pings arrive; {@code null} if there was no time to tell
 */
public record Link(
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
