package org.quorate.agent.dashboard;

import java.time.Duration;
import java.util.List;
import org.quorate.diagnosis.Report;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.history.Story;

/** The five tiles at the top of the dashboard. The component names are the ids of the page's elements. */
record FiveAnswers(Verdict quorate, Verdict members, Verdict links, Verdict changed, Verdict next) {
    /** The age after which the last event is no longer highlighted as a problem. */
    private static final Duration NEWS = Duration.ofMinutes(15);

    static FiveAnswers of(ClusterFacts facts, Report report, List<Story.Entry> story) {
        List<LinkMatrix> links = LinkMatrix.all(facts);
        return new FiveAnswers(
                QuorumQuestion.answer(facts),
                MembersQuestion.answer(facts, NodeCard.all(facts, report)),
                LinksQuestion.answer(facts, links, report),
                changed(story, facts.nowMs()),
                NextQuestion.answer(facts, links, report));
    }

    private static Verdict changed(List<Story.Entry> story, long nowMs) {
        if (story.isEmpty()) {
            return new Verdict(Level.UNKNOWN, "Unknown", "No node has recorded any events.");
        }
        Story.Entry last = story.getLast();
        return new Verdict(
                nowMs - last.atMs() < NEWS.toMillis() ? Level.of(last.severity()) : Level.NOTE,
                last.text(),
                "",
                last.atMs());
    }
}
