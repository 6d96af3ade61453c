package org.quorate.diagnosis.preflight;

import java.util.List;
import java.util.stream.Stream;

/**
 * What happens to one service if its node is lost.
 *
 * @param target the node that the manager would choose; empty if there is none, or if it is unknown
 * @param startSeconds how long the last starts of the service and its prerequisites took; 0 if that is not known
 * @param obstacles what stands against its start on the target
 * @param elsewhere what stands against its start on the other nodes that may run it
 */
public record Failover(
        String sid, String target, int startSeconds, List<Obstacle> obstacles, List<Obstacle> elsewhere) {
    /** Returns whether the service can start on its target. */
    public Readiness readiness() {
        return Readiness.of(obstacles.stream());
    }

    /** Returns the obstacles on all nodes, beginning with the target. */
    public Stream<Obstacle> allObstacles() {
        return Stream.concat(obstacles.stream(), elsewhere.stream());
    }
}
