package org.quorate.diagnosis.check.link;

import java.util.List;
import org.quorate.diagnosis.fact.Adapter;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a traffic-shaping qdisc on the interface of a slow or lossy link. */
public final class Shaped extends Check {

    public Shaped() {
        super("QR-LINK-005", Stage.NETWORK, "Traffic shaping on a node delays a link", """
                A link is slow or loses packets, and its interface has a qdisc that limits or delays traffic: tbf,
                htb or netem.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            for (int link : node.facts().settings().links()) {
                Adapter adapter = node.facts()
                        .adapter(link)
                        .filter(each -> !each.shaper().isEmpty())
                        .orElse(null);
                List<Echo> bad = node.facts().echoes().stream()
                        .filter(echo -> echo.link() == link
                                && (Lossy.isLossy(echo) || Slow.isSlow(echo) || Jittery.isJittery(echo)))
                        .toList();
                if (adapter != null && !bad.isEmpty() && !exam.isExplained(Subject.link(node.id(), link))) {
                    Echo echo = bad.getFirst();
                    exam.reportCause(
                                    node,
                                    "traffic shaping on " + adapter.name() + " of " + node + " delays link " + link)
                            .because("the interface's root qdisc is " + adapter.shaper())
                            .because(echo.answered() + " of " + echo.sent() + " pings got a reply from "
                                    + exam.cluster().title(echo.node()) + ", with a median round trip of "
                                    + Words.micros(echo.medianUs()))
                            .explains(Subject.link(node.id(), link))
                            .remedy(
                                    "Remove the qdisc, or give cluster traffic its own traffic class.",
                                    exam.commands()
                                            .on(
                                                    node.id(),
                                                    "tc qdisc del dev " + Words.quoted(adapter.name()) + " root"));
                }
            }
        }
    }
}
