package org.quorate.ha.lrm;

import java.util.OptionalLong;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.status.ShutdownOrder;

/**
 * This LRM's part in a shutdown of the whole cluster. The machine does the rest: when the manager has ended, it stays up until all nodes
 * have stopped their services, because the slowest would otherwise lose quorum and have them killed.
 */
final class ClusterShutdown {
    private static final long HEAD_START_MILLIS = 25_000;

    private final HaEnvironment env;
    private boolean isUnderWay;
    private long timeoutMillis;
    private long beganAtMillis;

    ClusterShutdown(HaEnvironment env) {
        this.env = env;
    }

    /**
     * Looks for an order, and returns whether there is one.
     *
     * @param hasCurrentFiles whether the order may come from /etc/pve, and not only from the machine
     */
    boolean begins(boolean hasCurrentFiles) {
        try {
            env.machine().shutdownTimeout().ifPresent(this::begin);
            if (!isUnderWay && hasCurrentFiles) {
                ShutdownOrder order = env.store().readShutdownOrder();
                if (order.concerns(
                        env.node(), env.machine().bootId(), env.clock().epochSeconds())) {
                    env.machine().joinShutdown(order.timeoutSeconds(), order.deadlineSeconds());
                    begin(order.timeoutSeconds());
                }
            }
        } catch (HaException failure) {
            env.log().warn("unable to follow an order to shut the cluster down - " + failure.getMessage());
        }
        return isUnderWay;
    }

    private void begin(int timeoutSeconds) {
        isUnderWay = true;
        timeoutMillis = timeoutSeconds * 1000L;
        beganAtMillis = env.clock().monotonicMillis();
        env.event(HaEvent.Kind.CLUSTER_SHUTDOWN, "", env.node(), "The whole cluster shuts down.");
    }

    boolean isUnderWay() {
        return isUnderWay;
    }

    /** Returns how long the stops of the guests may take from now on, or nothing without an order. The rest is for the release. */
    OptionalLong stopMillis() {
        return isUnderWay
                ? OptionalLong.of(beganAtMillis + withHeadStart() - env.clock().monotonicMillis())
                : OptionalLong.empty();
    }

    private long withHeadStart() {
        return Math.max(timeoutMillis - HEAD_START_MILLIS, timeoutMillis / 2);
    }

    private boolean hasLasted(long millis) {
        return isUnderWay && env.clock().monotonicMillis() - beganAtMillis >= millis;
    }

    boolean isOverdue() {
        return hasLasted(timeoutMillis);
    }

    /** Returns whether the other nodes, which may have begun a round earlier, are about to power off and to take the quorum with them. */
    boolean isNearlyOverdue() {
        return hasLasted(withHeadStart());
    }
}
