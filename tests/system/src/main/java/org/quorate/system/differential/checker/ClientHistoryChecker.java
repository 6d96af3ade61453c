package org.quorate.system.differential.checker;

import java.util.ArrayList;
import java.util.List;

/** Checks the client histories of a run, and compares the runs of a script. */
public final class ClientHistoryChecker {
    private static final List<HistoryProperty> PROPERTIES = List.of(
            new NoCreation(),
            new NoDuplicates(),
            new SelfDelivery(),
            new SenderOrder(),
            new NoGaps(),
            new TotalOrder(),
            new DeliveredTogether(),
            new EqualViews(),
            new ChangesAddUp(),
            new RingSequence(),
            new QuorumByVotes());

    private ClientHistoryChecker() {}

    /** Returns the violations within one run. */
    public static List<PropertyViolation> check(RunHistory run) {
        List<PropertyViolation> findings = new ArrayList<>();
        for (HistoryProperty property : PROPERTIES) {
            property.check(
                    run,
                    text -> findings.add(
                            new PropertyViolation(property.getClass().getSimpleName(), run.ring() + ": " + text)));
        }
        return findings;
    }

    /** Returns the differences between runs of one script. */
    public static List<PropertyViolation> compare(List<RunHistory> runs) {
        List<PropertyViolation> findings = new ArrayList<>();
        for (RunHistory other : runs.subList(1, runs.size())) {
            new RunComparison(runs.getFirst(), other, findings).compare();
        }
        return findings;
    }
}
