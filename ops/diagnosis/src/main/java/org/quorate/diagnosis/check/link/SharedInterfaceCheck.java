package org.quorate.diagnosis.check.link;

import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a node all of whose links share their interfaces with guests. */
public final class SharedInterfaceCheck extends HealthCheck {

    public SharedInterfaceCheck() {
        super("QR-LINK-010", DoctorCheckStage.RISK, "All links of a node share their interfaces with guests", """
                Every link of a node runs over a bridge that also carries the traffic of VMs or containers. A single
                backup or migration can then delay the token until the node is fenced.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            List<Optional<InterfaceFacts>> adapters = node.facts().settings().links().stream()
                    .map(node.facts()::adapter)
                    .toList();
            if (exam.cluster().answers().size() > 1
                    && !adapters.isEmpty()
                    && adapters.stream()
                            .allMatch(each ->
                                    each.filter(it -> !it.guests().isEmpty()).isPresent())) {
                exam.report(Severity.WARNING, node.id(), "all links of " + node + " share their interfaces with guests")
                        .because(adapters.stream()
                                .flatMap(Optional::stream)
                                .map(each -> each.name() + " is a bridge with "
                                        + TextFormatting.count(each.guests().size(), "guest port"))
                                .distinct()
                                .toList())
                        .suggestFix(
                                "Add a link on dedicated interfaces with 'quorate pvecm address add'. This command shows its usage.",
                                FixTool.QUORATE.read("quorate pvecm help address add"));
            }
        }
    }
}
