package org.quorate.diagnosis.check.link;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** Reports a link that works in one direction only. */
public final class OneWay extends Check {

    public OneWay() {
        super("QR-LINK-011", Stage.SYMPTOM, "A link works in one direction only", """
                One node receives the other's knet pings, but gets no reply to its own. Packets are therefore lost
                in one direction. Typical causes are a firewall between the nodes, a wrong route, or a bond that is
                configured differently at its two ends.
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
                            node.name() + " receives pings from "
                                    + exam.cluster().title(link.node()) + ", but its own pings get no reply")));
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
                            "Check the route, the firewalls between the nodes, and the firewall on the node that receives nothing.",
                            exam.commands().on(way.from(), "ip route get to " + Words.quoted(address)));
        }
    }
}
