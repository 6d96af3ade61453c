package org.quorate.diagnosis.preflight;

import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/**
 * The replica of one disk of a guest on a standby. A failover to that node loses the writes since the replica was made.
 *
 * @param seconds its age; empty if it is missing, or if its age is not known
 * @param obstacle empty if the replica is as recent as its schedule demands
 */
public record ReplicaAge(String node, String volume, OptionalLong seconds, Optional<Obstacle> obstacle) {
    /** @param nowMs the time on the standby */
    static ReplicaAge of(String node, PreflightFacts.Replica replica, long nowMs) {
        OptionalLong seconds = replica.snapshotMs() <= 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, nowMs - replica.snapshotMs()) / 1000);
        String fault = replica.risk().isEmpty() ? replica.doubt() : replica.risk();
        return new ReplicaAge(
                node,
                replica.volume(),
                seconds,
                fault.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Obstacle.on(
                                node,
                                replica.risk().isEmpty() ? Obstacle.Kind.UNKNOWN : Obstacle.Kind.REPLICA,
                                clause(replica.volume(), seconds) + (seconds.isEmpty() ? " " : ", and ") + fault)));
    }

    private static String clause(String volume, OptionalLong seconds) {
        return "the replica of " + volume
                + (seconds.isEmpty() ? "" : " is " + TextFormatting.duration(1000 * seconds.getAsLong()) + " old");
    }

    /** Returns the age as a clause, or nothing if an obstacle describes this replica. */
    public Optional<String> remark() {
        return obstacle.isPresent() ? Optional.empty() : Optional.of("on " + node + ", " + clause(volume, seconds));
    }
}
