package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkFault;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.MissingFacts;

/** Reports a link that works in one direction only. */
public final class OneWayLinkCheck extends HealthCheck {

    public OneWayLinkCheck() {
        super("QR-LINK-011", DoctorCheckStage.SYMPTOM, "A link works in one direction only", """
                One node receives the other's knet pings, but gets no reply to its own. Packets are therefore lost
                in one direction. The doctor could not capture enough at both ends to say where. Typical causes are a
                firewall, or a bond that is configured differently at its two ends.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        List<LinkPath> paths = LinkPath.all(exam).stream()
                .filter(path -> path.isBroken() && path.hears() && !LostPacketsCheck.isTraced(exam, path))
                .toList();
        List<LinkFault.FaultyPath> ways = paths.stream()
                .map(path -> path.fault(path.from().name() + " receives pings from "
                        + exam.cluster().title(path.to()) + ", but its own pings get no reply"))
                .toList();
        LinkFault.infer(exam, Part.DELIVERY, ways, fault -> {
            LinkPath path = paths.stream()
                    .filter(each -> each.link() == fault.link()
                            && (each.from().id() == fault.node() || each.to() == fault.node()))
                    .findFirst()
                    .orElseThrow();
            FindingBuilder finding = fault.report(exam, "works in one direction only");
            if (!MissingFacts.isNetworkExamined(exam.cluster(), path.from().id())) {
                finding.suggestFix(
                        MissingFacts.advice(exam.cluster(), List.of(path.from().id())));
            } else if (path.route().isEmpty()) {
                finding.suggestFix(
                        "Check the route, the firewalls between the nodes, and the firewall on the node that receives nothing.",
                        read("ip route get to " + TextFormatting.quoted(path.destination()))
                                .on(path.from().id()));
            } else {
                finding.because(LinkDownCheck.ownSide(path))
                        .suggestFix(
                                "No cause was found on " + path.from().name()
                                        + ". Run the doctor on the node that receives nothing.",
                                FixSteps.doctor(" --local").on(path.to()));
            }
        });
    }
}
