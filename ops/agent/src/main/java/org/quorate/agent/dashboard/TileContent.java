package org.quorate.agent.dashboard;

import java.util.List;
import org.quorate.diagnosis.fact.TextFormatting;

/**
 * The content of one of the summary tiles.
 *
 * @param atMs the time of the event that it describes, in ms since the epoch; 0 if it describes the present
 * @param finding the id of the finding or other element to which the tile links; empty if it links to its section
 */
record TileContent(StatusLevel level, String headline, String detail, long atMs, String finding) {
    private static final int MOST_NAMED = 3;

    TileContent(StatusLevel level, String headline, String detail) {
        this(level, headline, detail, 0, "");
    }

    TileContent linkedTo(String findingId) {
        return new TileContent(level, headline, detail, atMs, findingId);
    }

    /** Returns the tile with a mark that the verdict allows. If that is a warning or a failure, the tile links to a finding. */
    TileContent within(Verdict verdict) {
        StatusLevel shown = verdict.limit(level);
        String target = finding.isEmpty() && shown.isProblem()
                ? verdict.findings().getFirst().id()
                : finding;
        return new TileContent(shown, headline, detail, atMs, target);
    }

    /** Formats a list briefly enough for a tile, for example as {@code a, b and 5 more}. */
    static String some(List<String> things) {
        return things.size() <= MOST_NAMED
                ? TextFormatting.all(things)
                : String.join(", ", things.subList(0, MOST_NAMED - 1)) + " and " + (things.size() - MOST_NAMED + 1)
                        + " more";
    }
}
