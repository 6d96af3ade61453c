package org.quorate.diagnosis.preflight;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What happens to one service if its node is lost.
 *
 * @param target the node that the manager would choose; empty if there is none, or if it is unknown
 * @param startSeconds how long the last starts of the service and its prerequisites took; 0 if that is not known
 * @param obstacles what stands against its start on the target
 * @param elsewhere what stands against its start on the other nodes that may run it
 * @param replicas the replicas of its disks on all those nodes, beginning with the target
 */
public record Failover(
        String sid,
        String target,
        int startSeconds,
        List<Obstacle> obstacles,
        List<Obstacle> elsewhere,
        List<ReplicaAge> replicas) {
    /** Returns whether the service can start on its target. */
    public Readiness readiness() {
        return Readiness.of(obstacles.stream());
    }

    /** Returns the age of the oldest replica on the target, or nothing if there is none, or if one has no age. */
    public OptionalLong lostSeconds() {
        List<OptionalLong> ages = replicas.stream()
                .filter(each -> each.node().equals(target))
                .map(ReplicaAge::seconds)
                .toList();
        return ages.contains(OptionalLong.empty())
                ? OptionalLong.empty()
                : ages.stream().mapToLong(OptionalLong::orElseThrow).max();
    }

    /** Returns the ages of the replicas that no obstacle describes, as clauses. */
    public Stream<String> remarks() {
        return replicas.stream().flatMap(each -> each.remark().stream());
    }

    /** Returns the obstacles on all nodes, beginning with the target. */
    public Stream<Obstacle> allObstacles() {
        return Stream.concat(obstacles.stream(), elsewhere.stream());
    }
}
