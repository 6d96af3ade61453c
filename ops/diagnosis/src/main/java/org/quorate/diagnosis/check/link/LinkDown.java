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

/** Reports a link that is down for no known reason. */
public final class LinkDown extends Check {

    public LinkDown() {
        super("QR-LINK-012", Stage.UNEXPLAINED, "A link is down", """
                The doctor found no cause on either node. If ping works over the link, a firewall between the nodes
                is dropping the link's UDP port. If ping fails, a cable, switch, VLAN or route is at fault. The
                cluster keeps working as long as another link is up.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.of(exam, ways(exam))) {
            Draft draft = trouble.report(exam, "is down");
            if (exam.cluster().practice() != null) {
                draft.remedy(
                        "If the partition is simulated, heal it.",
                        exam.commands().quorate("heal"));
            } else {
                draft.remedy(
                        "If ping works, open UDP port "
                                + exam.cluster().own().facts().settings().port(trouble.link())
                                + " in the firewalls between the nodes. Otherwise check cables, switches and routes.",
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
                            node.name() + " has had no reply from " + link.remote() + since + ping));
                }
            }
        }
        return ways;
    }
}
