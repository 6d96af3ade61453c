package org.quorate.clusterfs.node;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Tree;

/** Gives a cluster its ID, on the member with the lowest node ID (spec 60 §2.8). */
final class ClusterIdGenerator {
    private static final long RETRY_SECONDS = 10;

    private final Tree tree;
    private final LongSupplier random;
    private final Consumer<Operation> group;
    private final LogSink log;

    /** The ID that was sent. It is repeated, so that a late copy of the first attempt cannot change an ID that clients have seen. */
    private @Nullable ClusterId sent;

    private long sentAt;
    private String loggedObstacle = "";

    ClusterIdGenerator(Tree tree, LongSupplier random, Consumer<Operation> group, LogSink log) {
        this.tree = tree;
        this.random = random;
        this.group = group;
        this.log = log;
    }

    /**
     * Generates the ID if it is missing and may be generated. Only the lowest member calls this, while it is synced.
     *
     * @param isSettled whether a change would be sent at once and applied to the tree as it is now
     * @param elapsed seconds on a monotonic clock
     */
    void check(QuorumEventGate.Verdict verdict, List<CpgProcessId> members, boolean isSettled, long elapsed) {
        if (ClusterId.of(tree).isPresent()) {
            sent = null;
            loggedObstacle = "";
            return;
        }
        String obstacle = obstacle(verdict, members);
        if (!obstacle.isEmpty() && !obstacle.equals(loggedObstacle)) {
            loggedObstacle = obstacle;
            log.log(Domain.DCDB, Level.NOTICE, "not generating a cluster ID yet, " + obstacle);
        }
        if (obstacle.isEmpty() && isSettled && (sent == null || elapsed - sentAt >= RETRY_SECONDS)) {
            if (sent == null) {
                sent = ClusterId.random(random);
                log.log(Domain.DCDB, Level.NOTICE, "generating cluster ID " + sent.text());
            }
            sentAt = elapsed;
            sent.operationsFor(tree).forEach(group);
        }
    }

    /**
     * A and B are partitioned, and each has quorum by lowered votes or by {@code two_node}. If both generated an ID, the clients of one
     * would see it change. So nodes count here, not votes, and a node whose pmxcfs has yet to start may already have an ID.
     */
    private String obstacle(QuorumEventGate.Verdict verdict, List<CpgProcessId> members) {
        Entry entry = tree.find(ClusterId.PATH);
        Set<Integer> ring = verdict.rule().ring();
        Set<Integer> configured = verdict.rule().votes().keySet();
        if (entry != null && entry.isDirectory()) {
            return "'" + ClusterId.PATH + "' is a directory; remove it";
        }
        if (!verdict.quorate()) {
            return "this node has no quorum";
        }
        if (2 * ring.stream().filter(configured::contains).count() <= configured.size()) {
            return "at most half of the configured nodes are in the membership";
        }
        return members.stream().map(CpgProcessId::nodeId).toList().containsAll(ring)
                ? ""
                : "pmxcfs has not joined its group on every node of the membership";
    }
}
