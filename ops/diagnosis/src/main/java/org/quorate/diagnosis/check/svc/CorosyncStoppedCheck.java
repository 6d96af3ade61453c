package org.quorate.diagnosis.check.svc;

import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;
import org.quorate.diagnosis.finding.UnitCommands;
import org.quorate.diagnosis.finding.UnitFailure;

/** Reports a node that has a corosync.conf but does not run corosync. */
public final class CorosyncStoppedCheck extends HealthCheck {

    public CorosyncStoppedCheck() {
        super("QR-SVC-001", DoctorCheckStage.SERVICE, "corosync is not running", """
                The node has a corosync.conf, but no corosync process. If other services have failed too, the
                suggested command starts them in dependency order. pve-cluster comes first, because it may provide a
                newer corosync.conf.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            NodeFacts facts = node.facts();
            boolean isGone = facts.ring() == null
                    && facts.program(ProcessFacts.ENGINE).isEmpty()
                    && !facts.unknown().containsKey(NodeFacts.PROGRAMS)
                    && !facts.unknown().containsKey(NodeFacts.RING);
            if (isGone
                    && facts.conf() != null
                    && UnitFailure.of(node, SystemdUnitFacts.ENGINE).isEmpty()
                    && !CrashLoopCheck.isIn(node)) {
                FindingBuilder findingBuilder = exam.report(
                                Severity.FAILURE, node.id(), "corosync is not running on " + node)
                        .about(AffectedComponent.node(node.id()));
                UnitCommands.explainDown(findingBuilder, node, SystemdUnitFacts.ENGINE);
                findingBuilder.because(facts.unit(SystemdUnitFacts.ENGINE)
                        .map(unit -> UnitCommands.state(exam, node, unit))
                        .orElse("there is no corosync process"));
                facts.events().stream()
                        .filter(event -> event.kind().isOfCorosync()
                                && event.kind() != LoggedEvent.Kind.TOKEN_TIMES
                                && !event.text().isEmpty())
                        .reduce((_, later) -> later)
                        .ifPresent(last -> findingBuilder.because(
                                "its last logged event, at " + exam.when(node, last.atMs()) + ": "
                                        + (last.kind() == LoggedEvent.Kind.RING ? "new ring " : "") + last.text()));
                ServiceFacts.of(facts)
                        .lastWords(SystemdUnitFacts.ENGINE)
                        .forEach(line -> findingBuilder.because("it logged: " + line));
                if (UnitCommands.adviseOnQueuedStart(node, SystemdUnitFacts.ENGINE, findingBuilder)) {
                    continue;
                }
                findingBuilder.suggestFix(
                        ServiceFacts.of(facts)
                                        .unit(SystemdUnitFacts.ENGINE)
                                        .filter(unit -> unit.fileState().equals("disabled"))
                                        .isPresent()
                                ? "Start corosync. Its unit is disabled; 'systemctl enable corosync' starts it at every boot."
                                : "Start corosync.",
                        facts.unit(SystemdUnitFacts.ENGINE).isEmpty()
                                ? exam.commands()
                                        .corosync(Systemctl.START, node)
                                        .on(node.id())
                                : UnitCommands.start(node, SystemdUnitFacts.ENGINE));
            }
        }
    }
}
