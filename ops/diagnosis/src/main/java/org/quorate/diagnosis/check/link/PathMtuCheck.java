package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkFault;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.NodeMismatch;

/** Reports a link whose path MTU is smaller than the MTU of its interface. */
public final class PathMtuCheck extends HealthCheck {

    /**
     * The smallest MTU that is ever advised. Below it an interface loses its IPv6 addresses, and the more likely cause
     * is a filter that drops large pings.
     */
    private static final int LEAST_MTU = 1280;

    private static final int MOST_MTU = 9216;
    private static final String CHANGES_MTU =
            "the link for a few seconds, and large packets of other traffic on that interface, such as storage";

    public PathMtuCheck() {
        super("QR-LINK-004", DoctorCheckStage.NETWORK, "A link's path MTU is smaller than its interface MTU", """
                Small pings get a reply over the link, but pings as large as the interface's MTU do not. A switch or
                the other node has a smaller MTU. Heartbeats work, but large messages are delayed until knet has
                discovered the path MTU. With udpu they never arrive.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        LinkFault.ofEchoes(
                exam,
                Part.PATH,
                PathMtuCheck::isNarrow,
                pingResult -> "the interface has an MTU of " + pingResult.claimedMtu() + ", but only "
                        + (pingResult.passingMtu() == 0
                                ? "small packets"
                                : "packets of up to " + pingResult.passingMtu() + " bytes")
                        + " get through",
                fault -> report(exam, fault));
    }

    private static void report(DoctorCheckContext exam, LinkFault linkFault) {
        if (blamesPort(exam, linkFault)) {
            return;
        }
        FindingBuilder findingBuilder = linkFault.report(exam, "drops packets of the interface's MTU");
        List<NodeMismatch> odd = NodeMismatch.among(
                exam.nodes(),
                node -> node.facts()
                        .adapter(linkFault.link())
                        .map(each -> Integer.toString(each.mtu()))
                        .orElse(""));
        if (odd.isEmpty()) {
            int passing = exam.nodes().stream()
                    .flatMap(node -> node.facts().echoes().stream())
                    .filter(pingResult -> pingResult.link() == linkFault.link() && isNarrow(pingResult))
                    .mapToInt(PingResult::passingMtu)
                    .min()
                    .orElse(0);
            findingBuilder.suggestFix(
                    "Raise the MTU of the switch between the nodes."
                            + " Or lower the MTU on all nodes, also in their persistent network configuration.",
                    FixSteps.all(exam.nodes().stream()
                                    .filter(_ -> isSensible(passing)
                                            && exam.nodes().size()
                                                    == exam.cluster().answers().size())
                                    .flatMap(node -> setMtu(node, linkFault.link(), Integer.toString(passing))))
                            .losing(CHANGES_MTU));
        } else {
            odd.forEach(each -> findingBuilder.because(each.node().name() + " has an MTU of " + each.value()
                    + " on this link, but " + each.model().name() + " has " + each.modelValue()));
            findingBuilder.suggestFix(
                    "Set the same MTU on all nodes, also in their persistent network configuration.",
                    FixSteps.all(odd.stream()
                                    .filter(each -> each.doubts(exam.cluster()).isEmpty())
                                    .filter(each -> isSensible(Integer.parseInt(each.modelValue())))
                                    .flatMap(each -> setMtu(each.node(), linkFault.link(), each.modelValue())))
                            .losing(CHANGES_MTU));
        }
    }

    private static boolean isSensible(int mtu) {
        return mtu >= LEAST_MTU && mtu <= MOST_MTU;
    }

    /** Reports a device below the blamed node's interface that has a smaller MTU than the interface, if there is one. */
    private static boolean blamesPort(DoctorCheckContext exam, LinkFault fault) {
        List<Device> stack = exam.cluster().node(fault.node()).stream()
                .flatMap(node -> LinkPath.of(exam, node, fault.link()).stream())
                .findFirst()
                .map(LinkPath::stack)
                .orElse(List.of());
        Device port = stack.stream()
                .filter(each -> each.mtu() < stack.getFirst().mtu())
                .findFirst()
                .orElse(null);
        if (port == null || !isSensible(stack.getFirst().mtu())) {
            return false;
        }
        Device top = stack.getFirst();
        fault.reportAs(
                        exam,
                        port.name() + " on " + exam.cluster().title(fault.node()) + " has an MTU of " + port.mtu()
                                + ", but " + top.name() + " above it has " + top.mtu() + ", so link " + fault.link()
                                + " drops large packets")
                .suggestFix(
                        "Give both the same MTU, also in the persistent network configuration.",
                        change("ip link set dev " + TextFormatting.quoted(port.name()) + " mtu " + top.mtu())
                                .on(fault.node())
                                .losing(CHANGES_MTU));
        return true;
    }

    /**
     * Returns whether only large pings were lost. On a lossy link, all large pings may have been lost by chance, so
     * such a link does not count.
     */
    private static boolean isNarrow(PingResult pingResult) {
        return pingResult.sent() >= 40
                && pingResult.answered() == pingResult.sent()
                && pingResult.passingMtu() < pingResult.claimedMtu();
    }

    private static Stream<FixStep> setMtu(RespondingNode node, int link, String mtu) {
        return node
                .facts()
                .adapter(link)
                .map(each -> change("ip link set dev " + TextFormatting.quoted(each.name()) + " mtu " + mtu)
                        .on(node.id()))
                .stream();
    }
}
