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
        return new RollingBanner(
                advances ? StatusLevel.NOTE : verdict.limit(StatusLevel.WARNING),
                TextFormatting.printable(
                        "A rolling " + rolling.action() + " is " + state + " at " + rolling.position()),
                TextFormatting.printable(rolling.reason()),
                rolling.turn() - 1,
                rolling.turns());
    }
}
