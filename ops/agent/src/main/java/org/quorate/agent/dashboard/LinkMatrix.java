package org.quorate.agent.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.NodeFacts;

/**
 * One link between all nodes.
 *
 * @param rows by the node that tells, then by the one that it tells of, both in the order of the survey's answers
 */
record LinkMatrix(int link, List<List<Cell>> rows) {
    /** What a cluster's network should stay below. */
    private static final long SLOW_US = 5000;

    /** As the doctor has it: one or two may only be late. */
    private static final int LEAST_LOST = 3;

    /** Of one direction. */
    enum State {
        SELF,
        UP,
        UNKNOWN,
        SLOW,
        LOSSY,
        DOWN
    }

    /**
     * @param latencyUs of a round trip; -1 if it is not known, as the next
     * @param lossPercent of echo requests
     */
    record Cell(State state, long latencyUs, long lossPercent, long mtu, long downCount) {
        private static Cell bare(State state) {
            return new Cell(state, -1, -1, 0, 0);
        }
    }

    static List<LinkMatrix> all(ClusterFacts facts) {
        return facts.own().facts().settings().links().stream()
                .map(link -> new LinkMatrix(
                        link,
                        facts.answers().stream()
                                .map(from -> facts.answers().stream()
                                        .map(to -> cell(from, to.id(), link))
                                        .toList())
                                .toList()))
                .toList();
    }

    private static Cell cell(Answer from, long to, int number) {
        NodeFacts told = from.facts();
        Link link = told == null ? null : told.link(to, number).orElse(null);
        if (told == null || link == null) {
            return Cell.bare(from.id() == to ? State.SELF : State.UNKNOWN);
        }
        if (!link.connected()) {
            return new Cell(State.DOWN, -1, -1, 0, link.downCount());
        }
        // on a link that works, no echo at all means a filter for ICMP; knet's own latency includes the engines'
        // waiting
        Echo echo = told.echo(to, number).filter(each -> each.answered() > 0).orElse(null);
        if (echo == null) {
            return new Cell(State.UP, link.latencyUs(), -1, link.mtu(), link.downCount());
        }
        State state = echo.sent() - echo.answered() >= LEAST_LOST
                ? State.LOSSY
                : echo.medianUs() > SLOW_US ? State.SLOW : State.UP;
        return new Cell(state, echo.medianUs(), Math.round(100 * echo.loss()), link.mtu(), link.downCount());
    }

    /** The worse of what the two ends say; one end's word is enough. */
    State between(int one, int other) {
        return Stream.of(rows.get(one).get(other).state, rows.get(other).get(one).state)
                .filter(state -> state != State.UNKNOWN)
                .max(Comparator.naturalOrder())
                .orElse(State.UNKNOWN);
    }
}
