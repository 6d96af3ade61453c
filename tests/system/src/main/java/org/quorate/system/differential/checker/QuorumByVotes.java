package org.quorate.system.differential.checker;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks that nodes are quorate only with the votes that the configuration requires. Unless all nodes are present,
 * {@code wait_for_all} requires that one of them comes from a quorate ring, and a tie breaker requires that one of them
 * has been quorate at some time.
 */
final class QuorumByVotes implements HistoryProperty {
    @Override
    public void check(RunHistory run, Consumer<String> wrong) {
        Map<ObservedRingId, QuorumHistory> pasts = pasts(run);
        for (ClientHistory client : run.clients()) {
            int phase = 0;
            int expected = run.rules().total();
            Optional<Observation.Quorum> before = Optional.empty();
            for (Observation observation : client.observations()) {
                switch (observation) {
                    case Observation.Phase next -> {
                        phase = next.number();
                        if (run.rules().lastManStanding()
                                && before.isPresent()
                                && before.get().quorate()) {
                            // The last_man_standing window has expired by the end of a phase.
                            expected = Math.min(
                                    expected, run.rules().votesOf(before.get().members()));
                        }
                    }
                    case Observation.Quorum now -> {
                        String reason = now.quorate() ? refusal(run.rules(), now, expected, pasts) : "";
                        if (!reason.isEmpty()) {
                            wrong.accept("client " + client.name() + " is told in " + run.phaseText(phase)
                                    + " that ring " + now.ring() + " of " + now.members() + " is quorate, but "
                                    + reason);
                        }
                        expected = Math.max(expected, run.rules().votesOf(now.members()));
                        before = Optional.of(now);
                    }
                    default -> {
                        // The other observations do not affect quorum.
                    }
                }
            }
        }
    }

    private static String refusal(
            VotingRules rules, Observation.Quorum now, int expected, Map<ObservedRingId, QuorumHistory> pasts) {
        if (!rules.isEnough(now.members(), expected)) {
            return "they have " + rules.votesOf(now.members()) + " of " + expected + " expected votes";
        }
        if (rules.isAll(now.members())) {
            return "";
        }
        QuorumHistory quorumHistory = pasts.getOrDefault(now.ring(), new QuorumHistory());
        if (rules.waitForAll() && !quorumHistory.isContinued) {
            return "none of them comes from a quorate ring, and not all nodes are present";
        }
        boolean isTie = 2 * rules.votesOf(now.members()) <= expected && !rules.twoNode();
        return isTie && !quorumHistory.isRemembered
                ? "none of them was ever quorate, so that a tie decides nothing"
                : "";
    }

    /** The quorum history of the members of a ring. */
    private static final class QuorumHistory {
        /** Whether one of the members was quorate in its previous ring. */
        private boolean isContinued;
        /** Whether one of the members was quorate in any earlier ring, even if it has lost quorum since. */
        private boolean isRemembered;
    }

    private static Map<ObservedRingId, QuorumHistory> pasts(RunHistory run) {
        Map<ObservedRingId, QuorumHistory> pasts = new HashMap<>();
        for (ClientHistory client : run.clients()) {
            boolean wasQuorate = false;
            boolean wasEver = false;
            // The first notification of a client gives the state at the time it connected.
            for (Observation.Quorum now : client.all(Observation.Quorum.class)) {
                QuorumHistory quorumHistory = pasts.computeIfAbsent(now.ring(), key -> new QuorumHistory());
                quorumHistory.isContinued |= wasQuorate;
                quorumHistory.isRemembered |= wasEver;
                wasQuorate = now.quorate();
                wasEver |= now.quorate();
            }
        }
        return pasts;
    }
}
