package org.quorate.ha.lrm;

import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ShutdownOrder;

/**
 * This node's part in a shutdown of the whole cluster. It stays up until all nodes have stopped their services, because the slowest
 * would otherwise lose quorum and have them killed.
 */
final class ClusterShutdown {
    private static final long HEAD_START_MILLIS = 25_000;

    private final HaEnvironment env;
    private @Nullable ShutdownOrder order;
    private long beganAtMillis;

    ClusterShutdown(HaEnvironment env) {
        this.env = env;
    }

    /** Looks for an order, and returns whether this call has found one. */
    boolean begins() {
        if (order != null || env.machine().bootId().isEmpty()) {
            return false;
        }
        try {
            ShutdownOrder found = env.store().readShutdownOrder();
            if (found.concerns(env.node(), env.machine().bootId(), env.clock().epochSeconds())) {
                order = found;
                beganAtMillis = env.clock().monotonicMillis();
                env.event(HaEvent.Kind.CLUSTER_SHUTDOWN, "", env.node(), "The whole cluster shuts down.");
            }
        } catch (HaException failure) {
            env.log().warn("unable to read whether the cluster is to shut down - " + failure.getMessage());
        }
        return order != null;
    }

    boolean isUnderWay() {
        return order != null;
    }

    boolean isOverdue() {
        return order != null && env.clock().monotonicMillis() - beganAtMillis >= order.timeoutSeconds() * 1000L;
    }

    /** Returns whether the other nodes, which may have begun a round earlier, are about to power off and to take the quorum with them. */
    boolean isNearlyOverdue() {
        return order != null
                && env.clock().monotonicMillis() - beganAtMillis
                        >= Math.max(order.timeoutSeconds() * 1000L - HEAD_START_MILLIS, order.timeoutSeconds() * 500L);
    }

    /** Returns whether no other node needs this one any more. */
    boolean areOthersDone() {
        return order == null || order.boots().keySet().stream().allMatch(this::isDone);
    }

    private boolean isDone(String node) {
        if (node.equals(env.node()) || !env.view().isPresent(node)) {
            return true;
        }
        try {
            LrmStatus status = env.store().readLrmStatus(node);
            GuardReport guard = status.guard();
            return status.mode() == LrmMode.RESTART
                    && guard != null
                    && guard.state() == GuardState.RELEASED
                    && guard.running().isEmpty();
        } catch (HaException failure) {
            env.log()
                    .warn("unable to read whether node '" + node + "' has stopped its services - "
                            + failure.getMessage());
            return false;
        }
    }

    /** Returns whether the machine has begun to power off. */
    boolean powerOff() {
        env.log()
                .notice(
                        isOverdue()
                                ? "the time for the shutdown is up, powering off"
                                : "all nodes are ready, powering off");
        try {
            env.machine().powerOff();
            return true;
        } catch (HaException failure) {
            env.log().error("unable to power off - " + failure.getMessage());
            return false;
        }
    }
}
