package org.quorate.knet;

import org.quorate.base.IpAddress;
import org.quorate.config.LinkParameters;
import org.quorate.knet.crypto.CryptoOverhead;
import org.quorate.knet.packet.KnetConstants;

/**
 * Holds the state of one link to one host (spec 10 §8.1). {@link LinkHeartbeat} and {@link PathMtuDiscovery} each update
 * the fields that concern them.
 */
public final class Link {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final long NANOS_PER_MICRO = 1_000L;

    final KnetHost host;
    final int id;
    final boolean loopback;
    final IpAddress source;
    final IpAddress peer;
    final int port;
    final LinkStatistics statistics = new LinkStatistics();
    final LinkProbeState linkProbeState = new LinkProbeState();

    int priority;
    long pingIntervalNanos;
    long pongTimeoutNanos;
    int precision;
    int pongCount;

    boolean enabled;
    boolean connected;
    boolean wasEverUp;
    /** This is false from an ICMP error until the link has been taken down because of it (spec 10 §11.2). */
    boolean transportConnected = true;

    int backoff = KnetConstants.MAX_BACKOFF;
    long adjustedTimeoutNanos;
    long latencyMicros;
    int samples;
    int receivedPongs;
    boolean pongSeen;
    long lastPongNanos;

    /** The sequence number in the peer's last timed ping on this link, or that of a later message which has arrived on it since. */
    int newestSeq;

    boolean pingSent;
    long lastPingNanos;
    /** The size of the last ping on the wire, in bytes, or 0 before the first. */
    int lastPingBytes;

    /** The last time at which the peer's machine was known to be up, or a negative value before the first ping. */
    long heardNanos = -1;

    boolean silenceTold;

    int mtu;
    boolean validMtu = true;
    /** The number of consecutive path MTU searches that have failed. */
    int failedMtuSearches;

    boolean mtuRunDue = true;
    long lastMtuRunNanos;
    int cryptoTimeoutMultiplier = KnetConstants.MIN_CRYPTO_TIMEOUT_MULTIPLIER;

    Link(KnetHost host, int id, boolean loopback, IpAddress source, IpAddress peer, int port, CryptoOverhead sizes) {
        this.host = host;
        this.id = id;
        this.loopback = loopback;
        this.source = source;
        this.peer = peer;
        this.port = port;
        int minimum = peer.isV6() ? KnetConstants.IPV6_MIN_MTU : KnetConstants.IPV4_MIN_MTU;
        this.mtu = loopback ? KnetConstants.LOOPBACK_MTU : sizes.maxUserData(minimum - overhead());
    }

    /** Applies the ping settings and returns whether any of them changed. */
    boolean setTimers(LinkParameters parameters) {
        long interval = parameters.pingIntervalMs() * NANOS_PER_MILLI;
        long timeout = parameters.pingTimeoutMs() * NANOS_PER_MILLI;
        int newPrecision = Math.max(1, parameters.pingPrecision());
        boolean changed = interval != pingIntervalNanos || timeout != pongTimeoutNanos || newPrecision != precision;
        pingIntervalNanos = interval;
        pongTimeoutNanos = timeout;
        precision = newPrecision;
        adjustTimeout();
        return changed;
    }

    /** Returns the size of the IP and UDP headers, in bytes. */
    int overhead() {
        return (peer.isV6() ? KnetConstants.IPV6_OVERHEAD : KnetConstants.IPV4_OVERHEAD) + KnetConstants.UDP_OVERHEAD;
    }

    public KnetHost host() {
        return host;
    }

    public boolean isUp() {
        return enabled && connected;
    }

    /** Returns whether the link may carry data. */
    boolean isActive() {
        return isUp() && validMtu;
    }

    void adjustTimeout() {
        adjustedTimeoutNanos = timeoutNanos(backoff);
    }

    /**
     * Returns how long the link may go without a pong at this backoff factor. The factor falls from 10 to 1 during the
     * first seconds of a link.
     */
    long timeoutNanos(int factor) {
        return pongTimeoutNanos * factor + KnetConstants.LATENCY_MULTIPLIER * latencyMicros * NANOS_PER_MICRO;
    }

    public LinkStatus status() {
        return new LinkStatus(host.id, id, loopback, source, peer, port, enabled, connected, mtu);
    }
}
