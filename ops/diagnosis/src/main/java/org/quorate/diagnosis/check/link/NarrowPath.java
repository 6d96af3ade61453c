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

/** A link carries smaller packets than it claims. */
public final class NarrowPath extends Check {

    /** Below it an interface loses its IPv6 addresses, and it is more likely that something filters large echoes. */
    private static final int LEAST_MTU = 1280;

    public NarrowPath() {
        super("QR-LINK-004", Stage.NETWORK, "A link carries smaller packets than it claims", """
                Small packets come back on a link, and those of the interface's MTU do not: a switch or the other
                end has a smaller one. The ring's heartbeat works, and large messages wait until knet has found the
                right size, or for ever with udpu.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Trouble trouble : Trouble.ofEchoes(
                exam,
                NarrowPath::isNarrow,
                echo -> "the interface has an MTU of " + echo.claimedMtu() + ", and "
                        + (echo.passingMtu() == 0 ? "only small packets" : "packets of " + echo.passingMtu() + " bytes")
                        + " come back")) {
            Draft draft = trouble.report(exam, "carries smaller packets than it claims");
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
                        "Raise the MTU of the switch between them. Or lower that of all nodes, also in their network's configuration.",
                        exam.nodes().stream()
                                .filter(_ -> passing >= LEAST_MTU)
                                .flatMap(node -> setMtu(exam, node, trouble.link(), Integer.toString(passing)))
                                .toArray(String[]::new));
            } else {
                odd.forEach(each -> draft.because(each.node().name() + " has an MTU of " + each.value() + " there, "
                        + each.model().name() + " of " + each.modelValue()));
                draft.remedy(
                        "Give all the same MTU, also in their network's configuration.",
                        odd.stream()
                                .flatMap(each -> setMtu(exam, each.node(), trouble.link(), each.modelValue()))
                                .toArray(String[]::new));
            }
        }
    }

    /** With losses all large ones may have been lost by chance. */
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
