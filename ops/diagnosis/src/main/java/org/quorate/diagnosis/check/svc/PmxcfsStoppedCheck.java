package org.quorate.diagnosis.check.svc;

import java.util.List;
import org.quorate.base.log.EventCode;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.PmxcfsRejoin;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.UnitCommands;
import org.quorate.diagnosis.finding.UnitFailure;

/** Reports a node that has a pmxcfs database but does not run pmxcfs. */
public final class PmxcfsStoppedCheck extends HealthCheck {

    public PmxcfsStoppedCheck() {
        super("QR-SVC-002", DoctorCheckStage.SERVICE, "pmxcfs is not running", """
                The node has a pmxcfs database, but /etc/pve is not mounted or the pmxcfs process has exited. The
                Proxmox VE web interface shows such a node with a red X, although it may be in the corosync
                membership.
                """);
    }

    private static boolean ranInLocalMode(RespondingNode node) {
        return node.facts().events().stream()
                .filter(event -> event.kind() == LoggedEvent.Kind.FILES
                        && List.of(EventCode.LOCAL_MODE.id(), EventCode.STARTED.id())
                                .contains(event.cause()))
                .reduce((_, later) -> later)
                .filter(event -> event.cause().equals(EventCode.LOCAL_MODE.id()))
                .isPresent();
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts pmxcfsFacts = node.facts().tree();
            if (pmxcfsFacts != null
                    && List.of(PmxcfsFacts.State.NOT_MOUNTED, PmxcfsFacts.State.STALE)
                            .contains(pmxcfsFacts.state())
                    && UnitFailure.of(node, SystemdUnitFacts.FILES).isEmpty()
                    && !exam.cluster().doesWithoutPmxcfs(node)) {
                FindingBuilder findingBuilder = exam.report(
                                Severity.FAILURE, node.id(), "pmxcfs is not running on " + node)
                        .about(AffectedComponent.files(node.id()))
                        .because(pmxcfsFacts.mount()
                                + (pmxcfsFacts.state() == PmxcfsFacts.State.STALE
                                        ? " is mounted, but the pmxcfs process has exited"
                                        : " is not mounted"));
                UnitCommands.explainDown(findingBuilder, node, SystemdUnitFacts.FILES);
                node.facts()
                        .unit(SystemdUnitFacts.FILES)
                        .ifPresent(unit -> findingBuilder.because(UnitCommands.state(exam, node, unit)));
                ServiceFacts.of(node.facts())
                        .lastWords(SystemdUnitFacts.FILES)
                        .forEach(line -> findingBuilder.because("it logged: " + line));
                if (UnitCommands.adviseOnQueuedStart(node, SystemdUnitFacts.FILES, findingBuilder)) {
                    continue;
                }
                if (ranInLocalMode(node)) {
                    findingBuilder.because(
                            "it last ran in local mode, so a plain start could replace the cluster's files with its own");
                    PmxcfsRejoin.withNewDatabase(exam, node, findingBuilder, FixSteps.NONE);
                    continue;
                }
                findingBuilder.suggestFix(
                        "Start pmxcfs.",
                        exam.cluster().localDirOption() != null
                                ? exam.commands().restartCorosync(node)
                                : UnitCommands.start(node, SystemdUnitFacts.FILES));
            }
        }
    }
}
