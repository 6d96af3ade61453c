package org.quorate.ha.lease;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The time that the failover of an unresponsive node with a lease really takes. The master must write its fence request before an expiry
 * counts, and nothing can be written until the ring has evicted the node. The ring's timeouts can therefore defeat the setting.
 *
 * @param setSeconds the option {@code failover-time}
 * @param tokenMillis the effective token timeout, with the part that grows with the number of nodes
 * @param silenceMillis {@code totem.silence_timeout}, or 0
 * @param deviceMillis the time after which qnetd evicts a silent node, or 0 without a QDevice
 */
public record FailoverTime(
        int setSeconds, int nodes, long tokenMillis, long consensusMillis, long silenceMillis, long deviceMillis) {
    /** After the eviction come a second each for the CRM's next round, for the proof and the recovery, and for the LRM's poll. */
    private static final long RECOVERY_MILLIS = 3_000;

    /** An idle ring holds its token for a fifth of the timeout, but only until the managers miss the node's guard and write. */
    private static final long LONGEST_HOLD_MILLIS = LeaseTimes.FRESHNESS + 1_000;

    /** An allowance for each node's share in forming the ring, synchronizing the files, and the writes that have waited. */
    private static final long PER_NODE_MILLIS = 40;

    /** The cure leaves room for the cluster to grow to this size. */
    private static final int CURED_NODES = 64;

    private static final long DEFAULT_DEVICE_TIMEOUT_MILLIS = 10_000;

    /** With a longer token timeout, the eviction of one node could reset others while they use locks. */
    public static final long LONGEST_TOKEN_MILLIS = 20_000;

    /** Returns the {@code deviceMillis} of a QDevice with this {@code quorum.device.timeout}, which is 0 if it is not set. */
    public static long deviceMillisOf(long timeoutMillis) {
        return (timeoutMillis == 0 ? DEFAULT_DEVICE_TIMEOUT_MILLIS : timeoutMillis) * 6 / 5;
    }

    /** Returns the time until the ring has evicted the node. */
    private long evictionMillis() {
        // The silence timeout works only if the other nodes are a majority by themselves.
        return silenceMillis > 0 && nodes > 2 && deviceMillis == 0
                ? Math.min(stallMillis(), silenceMillis * 107 / 100 + 800)
                : stallMillis();
    }

    private long stallMillis() {
        return tokenMillis + consensusMillis;
    }

    private boolean awaitsDevice() {
        return deviceMillis > 0 && !LeaseTimes.hasProxmoxTiming(setSeconds);
    }

    /** Returns the time within which the services are started elsewhere. */
    public long seconds() {
        long proofMillis = setSeconds * 1000L + (awaitsDevice() ? Math.max(deviceMillis, stallMillis()) : 0);
        long holdMillis = Math.min(tokenMillis / 5, LONGEST_HOLD_MILLIS);
        return Math.ceilDiv(Math.max(proofMillis, holdMillis + evictionMillis() + recoveryMillis(nodes)), 1000);
    }

    private static long recoveryMillis(int nodes) {
        return RECOVERY_MILLIS + nodes * PER_NODE_MILLIS;
    }

    /** Returns the time that the setting gives if the ring is fast enough. */
    private long intendedSeconds() {
        return setSeconds + (awaitsDevice() ? Math.ceilDiv(deviceAllowanceMillis(), 1000) : 0);
    }

    /** A short timeout of the QDevice is no reason to advise a token timeout that healthy nodes would miss. */
    private long deviceAllowanceMillis() {
        return Math.max(deviceMillis, deviceMillisOf(DEFAULT_DEVICE_TIMEOUT_MILLIS));
    }

    public boolean isMet() {
        return seconds() <= intendedSeconds();
    }

    /**
     * Returns the keys of the section {@code totem} with tolerant timeouts that meet the setting, also after more nodes have joined. The
     * key {@code consensus} must be absent, so that it follows this token timeout and any later one.
     */
    public SortedMap<String, Long> recommendedTimeouts() {
        // The consensus timeout is six fifths of the token timeout, and the hold is another fifth.
        long longest = awaitsDevice()
                ? deviceAllowanceMillis() * 5 / 11
                : (setSeconds * 1000L - recoveryMillis(Math.max(nodes, CURED_NODES))) * 5 / 12;
        long token = Math.min(LONGEST_TOKEN_MILLIS, longest / 100 * 100);
        SortedMap<String, Long> keys = new TreeMap<>();
        keys.put("token", token);
        keys.put("token_coefficient", 0L);
        return keys;
    }

    /** Returns the real time and the cure, in two sentences. */
    public String warning() {
        return "A " + describe() + ". " + advice();
    }

    /** Returns a clause that gives the real time. */
    public String describe() {
        long evictionSeconds = Math.ceilDiv(evictionMillis(), 1000);
        String reason = awaitsDevice()
                ? "with a QDevice the lease is longer by token + consensus, which is " + evictionSeconds + " s"
                : "the ring of " + nodes + " nodes needs " + evictionSeconds + " s to evict a node";
        return "failover takes up to " + seconds() + " s instead of " + intendedSeconds() + " s, because " + reason;
    }

    /** Returns a sentence that gives the cure. */
    public String advice() {
        return recommendedTimeouts().entrySet().stream()
                .map(key -> "'" + key.getKey() + ": " + key.getValue() + "'")
                .collect(
                        Collectors.joining(
                                ", ",
                                "Set ",
                                " in the totem section of /etc/pve/corosync.conf, remove any consensus line, and raise config_version."));
    }
}
