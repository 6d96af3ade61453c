package org.quorate.diagnosis.check.link;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Dissent;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Trouble;

/** Reports a link whose path MTU is smaller than the MTU of its interface. */
public final class NarrowPath extends Check {

    /**
     * The smallest MTU that is ever advised. Below it an interface loses its IPv6 addresses, and the more likely cause
     * is a filter that drops large pings.
     */
    private static final int LEAST_MTU = 1280;

    public NarrowPath() {
        super("QR-LINK-004", Stage.NETWORK, "A link's path MTU is smaller than its interface MTU", """
                Small pings get a reply over the link, but pings as large as the interface's MTU do not. A switch or
                the other node has a smaller MTU. Heartbeats work, but large messages are delayed until knet has
                discovered the path MTU. With udpu they never arrive.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.ofEchoes(
                exam,
                NarrowPath::isNarrow,
                echo -> "the interface has an MTU of " + echo.claimedMtu() + ", but only "
                        + (echo.passingMtu() == 0
                                ? "small packets"
                                : "packets of up to " + echo.passingMtu() + " bytes")
                        + " get through")) {
            Draft draft = trouble.report(exam, "drops packets of the interface's MTU");
            List<Dissent> odd = Dissent.among(
                    exam.nodes(),
                    node -> node.facts()
                            .adapter(trouble.link())
                            .map(each -> Integer.toString(each.mtu()))
                            .orElse(""));
            if (odd.isEmpty()) {
                int passing = exam.nodes().stream()
                        .flatMap(node -> node.facts().echoes().stream())
                        .filter(echo -> echo.link() == trouble.link() && isNarrow(echo))
                        .mapToInt(Echo::passingMtu)
                        .min()
                        .orElse(0);
                draft.remedy(
                        "Raise the MTU of the switch between the nodes."
                                + " Or lower the MTU on all nodes, also in their persistent network configuration.",
                        exam.nodes().stream()
                                .filter(_ -> passing >= LEAST_MTU)
                                .flatMap(node -> setMtu(exam, node, trouble.link(), Integer.toString(passing)))
                                .toArray(String[]::new));
            } else {
                odd.forEach(each -> draft.because(each.node().name() + " has an MTU of " + each.value()
                        + " on this link, but " + each.model().name() + " has " + each.modelValue()));
                draft.remedy(
                        "Set the same MTU on all nodes, also in their persistent network configuration.",
                        odd.stream()
                                .flatMap(each -> setMtu(exam, each.node(), trouble.link(), each.modelValue()))
                                .toArray(String[]::new));
            }
        }
    }

    /**
     * Returns whether only large pings were lost. On a lossy link, all large pings may have been lost by chance, so
     * such a link does not count.
     */
    private static boolean isNarrow(Echo echo) {
        return echo.sent() >= 40 && echo.answered() == echo.sent() && echo.passingMtu() < echo.claimedMtu();
    }

    private static Stream<String> setMtu(Examination exam, Node node, int link, String mtu) {
        return node
                .facts()
                .adapter(link)
                .map(each ->
                        exam.commands().on(node.id(), "ip link set dev " + Words.quoted(each.name()) + " mtu " + mtu))
                .stream();
    }
}
