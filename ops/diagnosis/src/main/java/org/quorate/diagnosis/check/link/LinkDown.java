package org.quorate.diagnosis.check.link;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diagnosis.fact.Event;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** A link is down. */
public final class LinkDown extends Check {

    public LinkDown() {
        super("QR-LINK-012", Stage.UNEXPLAINED, "A link is down", """
                No cause was found at its ends. If ping works on it, a firewall between the nodes drops the ring's
                port. If not, a cable, a switch, a VLAN or a route is at fault. With another link the ring goes on.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.of(exam, ways(exam))) {
            Draft draft = trouble.report(exam, "is down");
            if (exam.cluster().practice() != null) {
                draft.remedy("If the cut is simulated, end it.", exam.commands().quorate("heal"));
            } else {
                draft.remedy(
                        "Where ping works, open UDP port "
                                + exam.cluster().own().facts().settings().port(trouble.link())
                                + " on the way. Else look at cables, switches and routes.",
                        trouble.look(exam));
            }
        }
    }

    private static List<Trouble.Way> ways(Examination exam) {
        List<Trouble.Way> ways = new ArrayList<>();
        for (Node node : exam.nodes()) {
            for (Link link : node.facts().links()) {
                if (!link.connected()) {
                    String since = node.facts().events().stream()
                            .filter(event -> event.kind() == Event.Kind.LINK_DOWN
                                    && event.node() == link.node()
                                    && event.link() == link.link())
                            .reduce((_, later) -> later)
                            .map(event -> " since " + exam.when(node, event.atMs()))
                            .orElse("");
                    String ping = node.facts()
                            .echo(link.node(), link.link())
                            .map(echo -> echo.answered() > 0 ? "; ping works" : "; ping does not work either")
                            .orElse("");
                    ways.add(new Trouble.Way(
                            node.id(),
                            link.node(),
                            link.link(),
                            node.name() + " gets no answer from " + link.remote() + since + ping));
                }
            }
        }
        return ways;
    }
}
