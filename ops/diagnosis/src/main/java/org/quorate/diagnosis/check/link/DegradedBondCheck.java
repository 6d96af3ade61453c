package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a bond under a link that works with only some of its ports. */
public final class DegradedBondCheck extends HealthCheck {
    public DegradedBondCheck() {
        super("QR-LINK-024", DoctorCheckStage.RISK, "A bond has lost a port", """
                A link runs over a bond, of which one port is down or has no carrier. The link still works, so nothing
                else shows that the redundancy is gone.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            NetworkFacts network = NetworkFacts.of(node.facts());
            for (Device bond : network.devices()) {
                List<Device> ports = bond.lower().stream()
                        .flatMap(name -> network.device(name).stream())
                        .toList();
                List<String> dead = ports.stream()
                        .filter(port -> !port.carrier())
                        .map(Device::name)
                        .toList();
                if (bond.kind().equals("bond") && !dead.isEmpty() && dead.size() < ports.size()) {
                    exam.report(
                                    Severity.WARNING,
                                    node.id(),
                                    "the bond " + bond.name() + " on " + node + " has lost " + TextFormatting.all(dead))
                            .because((ports.size() - dead.size()) + " of its " + ports.size()
                                    + " ports still carry the cluster's traffic")
                            .suggestFix(
                                    "Check the cable and the switch port. This command shows the state of the ports.",
                                    read("ip -d link show master " + TextFormatting.quoted(bond.name()))
                                            .on(node.id()));
                }
            }
        }
    }
}
