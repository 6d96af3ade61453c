package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Optional;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkPath;

/** Reports a network card that has a carrier but does not send. */
public final class StuckInterfaceCheck extends HealthCheck {
    public StuckInterfaceCheck() {
        super("QR-LINK-029", DoctorCheckStage.STANDSTILL, "A network card does not send", """
                A link is down, and a transmit queue of its interface, or of a port below it, holds or drops packets
                without sending any. The card or its driver hangs, the switch keeps sending pause frames, or the qdisc
                has no room. A longer token timeout does not help.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (List<LinkPath> paths : LinkPath.grouped(
                exam, path -> path.isBroken() && !path.arrives() && stuck(path).isPresent())) {
            LinkPath path = paths.getFirst();
            InterfaceFacts card = stuck(path).orElseThrow();
            FindingBuilder finding = LinkCause.report(
                            exam,
                            path.from(),
                            paths,
                            card.name() + " on " + path.from() + " does not send the packets of link " + path.link())
                    .because(card.stuckQueue());
            if (isBlockedByCard(path.from().facts())) {
                finding.explains(Part.RESPONSE.of(path.from().id()));
            }
            finding.suggestFix(
                    "Look for transmit timeouts in the kernel log, and for pause frames at the switch port."
                            + " Reset or replace a card that hangs. This command shows the queue and its limit.",
                    read("tc -s qdisc show dev " + TextFormatting.quoted(card.name()))
                            .on(path.from().id()));
        }
    }

    /** Unlike Quorate's daemon, the C implementation can stall on such a card, also for its other links and its clients. */
    private static boolean isBlockedByCard(NodeFacts facts) {
        return facts.hasTimedOut(NodeFacts.RING)
                && facts.program(ProcessFacts.ENGINE)
                        .filter(engine -> !engine.isQuorate())
                        .isPresent();
    }

    private static Optional<InterfaceFacts> stuck(LinkPath path) {
        return path.from().facts().adapters().stream()
                .filter(each -> !each.stuckQueue().isEmpty() && path.hasCarrier())
                .filter(each -> each.name().equals(path.adapter()) || path.uses(each.name()))
                .findFirst();
    }
}
