package org.quorate.system.differential.checker;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares two runs of one script phase by phase, as each client sees them when the phase has settled. It ignores what
 * differs between any two runs:
 *
 * <ul>
 *   <li>Times and process ids. Clients are identified by their names instead.
 *   <li>The order of messages from different senders. Each run has its own order, which is checked within that run.
 *   <li>The number of intermediate rings, and therefore the ring sequence number and who left and rejoined meanwhile,
 *       because links come up one by one. A member's leave or join counts only if it lasted.
 *   <li>The ring in which a message was delivered if it was sent during a membership change. The checks within a run
 *       cover it.
 *   <li>What a client saw in the phase in which it or its node ended, because that depends on timing.
 * </ul>
 */
final class RunComparison {
    private final RunHistory reference;
    private final RunHistory other;
    private final List<PropertyViolation> findings;

    RunComparison(RunHistory reference, RunHistory other, List<PropertyViolation> findings) {
        this.reference = reference;
        this.other = other;
        this.findings = findings;
    }

    void compare() {
        if (!reference.steps().equals(other.steps())) {
            throw new IllegalArgumentException("these are runs of two scripts");
        }
        for (int phase = 0; phase < reference.steps().size(); phase++) {
            SortedMap<ClientName, PhaseEndState> ends = byName(reference, phase);
            SortedMap<ClientName, PhaseEndState> otherEnds = byName(other, phase);
            if (!ends.keySet().equals(otherEnds.keySet())) {
                find("SameClients", phase, "there are clients " + ends.keySet(), "there are " + otherEnds.keySet());
                continue;
            }
            int current = phase;
            ends.forEach((name, end) -> compareEnds(current, end, otherEnds.getOrDefault(name, end)));
        }
    }

    private static SortedMap<ClientName, PhaseEndState> byName(RunHistory run, int phase) {
        return PhaseEndState.of(run, phase).stream()
                .collect(Collectors.toMap(end -> end.client().name(), Function.identity(), (a, b) -> a, TreeMap::new));
    }

    private void compareEnds(int phase, PhaseEndState end, PhaseEndState otherEnd) {
        if (end.isEnded() || otherEnd.isEnded()) {
            if (end.isEnded() != otherEnd.isEnded()) {
                find("SameClients", phase, ended(end), ended(otherEnd));
            }
            return;
        }
        demand("SameMembership", phase, end, otherEnd, RunComparison::membership);
        demand("SameQuorum", phase, end, otherEnd, each -> each.isQuorate() ? "quorate" : "not quorate");
        demand("SameVotes", phase, end, otherEnd, PhaseEndState::votes);
        demand("SameGroup", phase, end, otherEnd, each -> "in the group " + each.group());
        demand(
                "SameReasons",
                phase,
                end,
                otherEnd,
                each -> "told who left " + reasons(each.left()) + " and who joined " + reasons(each.joined()));
        compareMessages(phase, end, otherEnd);
    }

    private static String ended(PhaseEndState end) {
        return "client " + end.client().name() + (end.isEnded() ? " ended" : " lived on");
    }

    private static String membership(PhaseEndState end) {
        return "in a ring of " + end.members()
                + end.ring().map(ring -> " named by " + ring.representative()).orElse("");
    }

    private static String reasons(Map<String, Integer> changes) {
        return changes.entrySet().stream()
                .map(change -> change.getKey() + " " + word(change.getValue()))
                .toList()
                .toString();
    }

    /** Returns the name that cpg.h gives to a reason. */
    private static String word(int reason) {
        return switch (reason) {
            case 0 -> "(already there)";
            case 1 -> "JOIN";
            case 2 -> "LEAVE";
            case 3 -> "NODEDOWN";
            case 4 -> "NODEUP";
            case 5 -> "PROCDOWN";
            default -> "reason " + reason;
        };
    }

    private void demand(
            String property,
            int phase,
            PhaseEndState end,
            PhaseEndState otherEnd,
            Function<PhaseEndState, String> words) {
        String expected = words.apply(end);
        String actual = words.apply(otherEnd);
        if (!expected.equals(actual)) {
            find(property, phase, "client " + end.client().name() + " is " + expected, actual);
        }
    }

    private void compareMessages(int phase, PhaseEndState end, PhaseEndState otherEnd) {
        if (!end.calmMessages().equals(otherEnd.calmMessages())) {
            find(
                    "SameMessages",
                    phase,
                    "client " + end.client().name() + " got " + counts(end) + missing(end, otherEnd),
                    counts(otherEnd) + missing(otherEnd, end));
        }
    }

    private static String counts(PhaseEndState end) {
        return end.calmMessages().entrySet().stream()
                .map(sender -> sender.getValue().size() + " from " + sender.getKey())
                .toList()
                .toString();
    }

    /** Names the first message that one run delivered at this point and the other did not. */
    private static String missing(PhaseEndState end, PhaseEndState otherEnd) {
        return end.calmMessages().entrySet().stream()
                .flatMap(sender -> sender.getValue().stream()
                        .filter(id -> !otherEnd.calmMessages()
                                .getOrDefault(sender.getKey(), new TreeSet<>())
                                .contains(id)))
                .findFirst()
                .map(id -> " with " + id)
                .orElse("");
    }

    private void find(String property, int phase, String expected, String actual) {
        findings.add(new PropertyViolation(
                property,
                "at the end of " + reference.phaseText(phase) + " with " + reference.ring() + " " + expected + ", with "
                        + other.ring() + " " + actual));
    }
}
