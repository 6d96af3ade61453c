package org.quorate.system.differential.checker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks that all clients see the same members for a ring. At the end of a phase, the clients on all members of a ring
 * must see that same ring and the same group. Nodes that do not answer then, because they are suspended, are skipped.
 */
final class EqualViews implements HistoryProperty {
    private record ReportedMembers(ClientName client, List<Integer> members) {}

    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        Map<ObservedRingId, ReportedMembers> rings = new HashMap<>();
        for (ClientHistory client : run.clients()) {
            for (Observation observation : client.observations()) {
                switch (observation) {
                    case Observation.Ring ring -> compare(rings, ring.ring(), ring.members(), client, wrong);
                    case Observation.Nodes ring -> compare(rings, ring.ring(), ring.members(), client, wrong);
                    case Observation.Quorum ring -> compare(rings, ring.ring(), ring.members(), client, wrong);
                    default -> {
                        // The other observations do not concern rings.
                    }
                }
            }
        }
        for (int phase = 0; phase < run.steps().size(); phase++) {
            checkEnd(run, phase, wrong);
        }
    }

    private static void compare(
            Map<ObservedRingId, ReportedMembers> rings,
            ObservedRingId ring,
            List<Integer> members,
            ClientHistory client,
            Consumer<String> wrong) {
        List<Integer> sorted = members.stream().sorted().toList();
        ReportedMembers first = rings.putIfAbsent(ring, new ReportedMembers(client.name(), sorted));
        if (first != null && !first.members.equals(sorted)) {
            wrong.accept("ring " + ring + " has members " + first.members + " for client " + first.client + " and "
                    + sorted + " for client " + client.name());
        }
    }

    private static void checkEnd(RunHistory run, int phase, Consumer<String> wrong) {
        List<PhaseEndState> ends = PhaseEndState.of(run, phase).stream()
                .filter(PhaseEndState::hasAnswered)
                .toList();
        for (PhaseEndState one : ends) {
            for (PhaseEndState other : ends) {
                if (one == other
                        || !one.members().contains(other.client().name().node())) {
                    continue;
                }
                if (!one.ring().equals(other.ring())) {
                    wrong.accept("at the end of " + run.phaseText(phase) + " client "
                            + one.client().name()
                            + " is in ring " + one.ring() + " with " + one.members() + ", but client "
                            + other.client().name() + " in ring " + other.ring());
                } else if (one.isInGroup() && other.isInGroup() && !one.group().equals(other.group())) {
                    wrong.accept("at the end of " + run.phaseText(phase) + " client "
                            + one.client().name()
                            + " sees the group " + one.group() + ", client "
                            + other.client().name() + " sees "
                            + other.group());
                }
            }
        }
    }
}
