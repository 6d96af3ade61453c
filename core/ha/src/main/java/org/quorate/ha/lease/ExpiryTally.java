package org.quorate.ha.lease;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the moments at which a majority had no lease granted to a node. The node had no lease then, because every blocking set has a
 * member in that majority. Only answers to one request are added up: at different moments, different guards may have kept the lease
 * alive.
 */
final class ExpiryTally {
    /** The number of requests whose answers are still awaited. */
    private static final int OPEN_REQUESTS = 8;

    /** The voters for each node, by the time of the request. */
    private final NavigableMap<Long, Map<Integer, Set<Integer>>> voters = new TreeMap<>();

    private final SortedMap<Integer, Long> expiredAt = new TreeMap<>();
    private final SortedMap<Integer, Long> removedExpiredAt = new TreeMap<>();

    /** Opens the tally for a request, with the nodes that have no lease from this guard itself. */
    void open(long sentAt, int self, Set<Integer> expired, Roster roster) {
        voters.putIfAbsent(sentAt, new HashMap<>());
        if (voters.size() > OPEN_REQUESTS) {
            voters.pollFirstEntry();
        }
        expired.forEach(node -> add(sentAt, self, node, roster));
    }

    void count(Heartbeat.Reply reply, Roster roster, long now) {
        long sentAt = reply.request().millis();
        reply.expired().forEach((node, millis) -> {
            // The voter's grant may have ended only while the request was on its way, when another voter had already
            // granted a new lease. The reply was made within the round trip, so only an expiry that is older than the
            // round trip covers the request's moment.
            if (millis >= LeaseTimes.withDrift(now - sentAt + 1)) {
                add(sentAt, reply.from(), node, roster);
            }
        });
    }

    private void add(long sentAt, int voter, int node, Roster roster) {
        Map<Integer, Set<Integer>> ofRequest = voters.get(sentAt);
        if (ofRequest != null && voter != node) {
            Set<Integer> ofNode = ofRequest.computeIfAbsent(node, _ -> new HashSet<>());
            if (ofNode.add(voter) && roster.isMajority(ofNode)) {
                expiredAt.merge(node, sentAt, Math::max);
            }
            // Node 4 of 4 is removed, and goes on counting by the old votes. Nodes 1 and 2 are now a majority, but
            // node 3 alone could keep its lease alive.
            if (!roster.has(node) && ofNode.size() == roster.members().size()) {
                removedExpiredAt.merge(node, sentAt, Math::max);
            }
        }
    }

    /** Drops what was counted under other votes. Such a majority need not meet a blocking set of the new ones. */
    void forgetRoster() {
        voters.clear();
        expiredAt.clear();
        removedExpiredAt.clear();
    }

    /** Returns the latest such moment for each node that has one. */
    SortedMap<Integer, Long> expiredAt() {
        return new TreeMap<>(expiredAt);
    }

    /** Returns for each former member the latest moment at which none of the present members had granted it a lease. */
    SortedMap<Integer, Long> removedExpiredAt() {
        return new TreeMap<>(removedExpiredAt);
    }
}
