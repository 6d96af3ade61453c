package org.quorate.agent.dashboard;

import org.quorate.diagnosis.fact.RollingFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/**
 * The progress of {@code quorate rolling}.
 *
 * @param done how many of the nodes are finished
 */
record RollingBanner(StatusLevel level, String headline, String reason, int done, int nodes) {
    static RollingBanner of(RollingFacts rolling, long nowMs, Verdict verdict) {
        boolean advances = rolling.advancesAt(nowMs);
        String state = advances ? "in progress" : rolling.paused() ? "paused" : "overdue";
        // A state file that cannot be read has no position.
        String position = rolling.node().isEmpty() ? "" : " at " + rolling.position();
        return new RollingBanner(
                advances ? StatusLevel.NOTE : verdict.limit(StatusLevel.WARNING),
                TextFormatting.printable("A rolling " + rolling.action() + " is " + state + position),
                TextFormatting.printable(rolling.reason()),
                Math.max(0, rolling.turn() - 1),
                rolling.turns());
    }
}
