package org.quorate.diagnosis.preflight;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What happens if one node loses its power.
 *
 * @param seconds the estimated time until its services begin to start elsewhere; empty if it has none, or if an
 *     obstacle may prevent that
 * @param obstacles what stands against the recovery of any service
 */
public record NodeLoss(String node, OptionalInt seconds, List<Obstacle> obstacles, List<Failover> services) {
    /** Returns this forecast with a further obstacle, and therefore without a time. */
    public NodeLoss with(Obstacle obstacle) {
        return new NodeLoss(
                node,
                OptionalInt.empty(),
                Stream.concat(obstacles.stream(), Stream.of(obstacle)).toList(),
                services);
    }

    /** Returns whether the cluster keeps quorum, and each service of the node starts on its target. */
    public Readiness readiness() {
        return Readiness.of(
                Stream.concat(obstacles.stream(), services.stream().flatMap(each -> each.obstacles().stream())));
    }

    /** Returns whether one of the services would be recovered, and would start on its target. */
    public Readiness readinessOf(Failover service) {
        return Readiness.of(Stream.concat(obstacles.stream(), service.obstacles().stream()));
    }

    /** Returns the estimated seconds until one of the services runs again, or nothing if it may not. */
    public OptionalInt secondsOf(Failover service) {
        return seconds.isEmpty() || service.target().isEmpty() || service.readiness() == Readiness.AT_RISK
                ? OptionalInt.empty()
                : OptionalInt.of(seconds.getAsInt() + service.startSeconds());
    }
}
