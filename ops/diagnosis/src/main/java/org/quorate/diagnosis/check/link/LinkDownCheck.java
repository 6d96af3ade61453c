package org.quorate.diagnosis.check.link;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkFault;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.PathTrace;

/** Reports a link that is down for no known reason. */
public final class LinkDownCheck extends HealthCheck {

    public LinkDownCheck() {
        super("QR-LINK-012", DoctorCheckStage.UNEXPLAINED, "A link is down", """
                The doctor found no cause on either node. If ping works over the link, a firewall between the nodes
                is dropping the link's UDP port. If ping fails, a cable, switch, VLAN or route is at fault. The
                cluster keeps working as long as another link is up.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        LinkFault.infer(exam, Part.CONNECTION, ways(exam), linkFault -> {
            FindingBuilder findingBuilder = linkFault.report(exam, "is down");
            if (exam.cluster().localDirOption() != null) {
                findingBuilder.suggestFix(
                        "If the partition is simulated, heal it.", FixTool.CLUSTER.change("quorate heal"));
            } else {
                advise(exam, linkFault, findingBuilder);
            }
        });
    }

    private static void advise(DoctorCheckContext exam, LinkFault fault, FindingBuilder finding) {
        List<Long> unexamined = Stream.concat(Stream.of(fault.node()), fault.others().stream())
                .filter(id -> !MissingFacts.isNetworkExamined(exam.cluster(), id))
                .toList();
        if (!unexamined.isEmpty()) {
            finding.suggestFix(MissingFacts.advice(exam.cluster(), unexamined));
            return;
        }
        LinkPath path = LinkPath.all(exam).stream()
                .filter(each -> each.link() == fault.link()
                        && each.isBroken()
                        && (each.from().id() == fault.node() || each.to() == fault.node()))
                .findFirst()
                .orElse(null);
        long port = exam.cluster().own().facts().settings().port(fault.link());
        finding.because(path == null ? List.of() : ownSide(path))
                .suggestFix(
                        path != null && path.pingWorks()
                                ? "Ping works, so allow UDP port " + port
                                        + " on both nodes and in the firewalls between them."
                                : "Check the cables, switches and VLANs between the nodes.",
                        fault.statisticsCommand(exam));
    }

    /** Returns what a node knows about its own end of a path. */
    static List<String> ownSide(LinkPath path) {
        List<String> lines = new ArrayList<>();
        String name = path.from().name();
        path.route()
                .ifPresent(route ->
                        lines.add(name + " has the route " + route.text() + "; " + PathTrace.reachability(path)));
        path.sent().stream()
                .reduce((_, later) -> later)
                .ifPresent(flow -> lines.add("its packets leave on " + flow.device()));
        if (!path.network().probeFailure().isEmpty()) {
            lines.add(name + " could not capture packets: " + path.network().probeFailure());
        }
        return lines;
    }

    private static List<LinkFault.FaultyPath> ways(DoctorCheckContext exam) {
        List<LinkFault.FaultyPath> ways = new ArrayList<>();
        for (RespondingNode node : exam.nodes()) {
            for (LinkFacts link : node.facts().links()) {
                if (!link.connected()) {
                    String since = node.facts().events().stream()
                            .filter(event -> event.kind() == LoggedEvent.Kind.LINK_DOWN
                                    && event.node() == link.node()
                                    && event.link() == link.link())
                            .reduce((_, later) -> later)
                            .map(event -> " since " + exam.when(node, event.atMs()))
                            .orElse("");
                    String ping = node.facts()
                            .echo(link.node(), link.link())
                            .map(pingResult ->
                                    pingResult.answered() > 0 ? "; ping works" : "; ping does not work either")
                            .orElse("");
                    ways.add(new LinkFault.FaultyPath(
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
