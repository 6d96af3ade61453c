package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.Observation;

/** Reports a traffic-shaping qdisc on the interface of a slow or lossy link. */
public final class TrafficShapingCheck extends HealthCheck {

    public TrafficShapingCheck() {
        super("QR-LINK-005", DoctorCheckStage.NETWORK, "Traffic shaping on a node delays a link", """
                A link is slow or loses packets, and its interface has a qdisc that limits or delays traffic: tbf,
                htb or netem.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        LinkPath.report(
                exam,
                path -> shaped(path).filter(each -> suffers(path, each)).isPresent(),
                path -> Observation.inference(path.component(Part.PATH)),
                paths -> report(exam, paths));
    }

    private static void report(DoctorCheckContext exam, List<LinkPath> paths) {
        LinkPath path = paths.getFirst();
        InterfaceFacts shaped = shaped(path).orElseThrow();
        LinkCause.report(
                        exam,
                        path.from(),
                        paths,
                        "traffic shaping on " + shaped.name() + " of " + path.from()
                                + (path.pingFails() ? " blocks link " : " delays link ") + path.link())
                .because("the interface's root qdisc is " + shaped.shaper())
                .because(path.from().facts().echo(path.to(), path.link()).stream()
                        .map(echo -> echo.answered() + " of " + echo.sent() + " pings got a reply from "
                                + exam.cluster().title(echo.node())
                                + (echo.answered() == 0
                                        ? ""
                                        : ", with a median round trip of " + TextFormatting.micros(echo.medianUs())))
                        .toList())
                .suggestFix(
                        "Remove the qdisc, or give cluster traffic its own traffic class.",
                        change("tc qdisc del dev " + TextFormatting.quoted(shaped.name()) + " root")
                                .on(path.from().id())
                                .losing("the qdisc's settings, and the limits that it puts on other traffic"));
    }

    private static Optional<InterfaceFacts> shaped(LinkPath path) {
        return path.from().facts().adapters().stream()
                .filter(each ->
                        !each.shaper().isEmpty() && (each.name().equals(path.adapter()) || path.uses(each.name())))
                .findFirst();
    }

    private static boolean suffers(LinkPath path, InterfaceFacts shaped) {
        boolean isBlocked = shaped.shaper().equals("netem") && path.isBroken() && path.pingFails() && !path.arrives();
        return isBlocked
                || path.from()
                        .facts()
                        .echo(path.to(), path.link())
                        .filter(echo ->
                                echo.isLossy() || HighLatencyCheck.isSlow(echo) || HighJitterCheck.isJittery(echo))
                        .isPresent();
    }
}
