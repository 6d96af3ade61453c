package org.quorate.diagnosis.check.link;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** A link works in one direction only. */
public final class OneWay extends Check {

    public OneWay() {
        super("QR-LINK-011", Stage.SYMPTOM, "A link works in one direction only", """
                One end gets the other's pings, and no answer to its own. So packets are lost in one direction: by a
                firewall between them, a wrong route, or a bond whose ends disagree.
                """);
    }

    @Override
    public void examine(Examination exam) {
        List<Trouble.Way> ways = new ArrayList<>();
        for (Node node : exam.nodes()) {
            node.facts().links().stream()
                    .filter(link -> !link.connected() && Boolean.TRUE.equals(link.heard()))
                    .forEach(link -> ways.add(new Trouble.Way(
                            node.id(),
                            link.node(),
                            link.link(),
                            node.name() + " hears " + exam.cluster().title(link.node()) + ", and is not heard there")));
        }
        for (Trouble trouble : Trouble.of(exam, ways)) {
            Trouble.Way way = ways.stream()
                    .filter(each -> each.link() == trouble.link()
                            && (each.from() == trouble.node() || each.to() == trouble.node()))
                    .findFirst()
                    .orElseThrow();
            String address =
                    exam.cluster().node(way.from()).orElseThrow().facts().addressOf(way.to(), way.link());
            trouble.report(exam, "works in one direction only")
                    .remedy(
                            "Look at the route, and at firewalls on the way and at the end that hears nothing.",
                            exam.commands().on(way.from(), "ip route get to " + Words.quoted(address)));
        }
    }
}
