package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports services that run on a node to which the master has not given them. */
public final class SecondCopyCheck extends HealthCheck {

    public SecondCopyCheck() {
        super("QR-HA-022", DoctorCheckStage.CONSEQUENCE, "A second copy of an HA service is running", """
                The service runs on a node to which the master has not given it, so two copies may write to the same data. The manager
                of that node stops its copy within about 20 s. If the finding stays, that stop fails, and 'journalctl -u quorate-ha' on
                that node has the reason. Stop the copy by hand or power the node off, and then check the data of the service.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (HaClusterState.Node node : ha.state().nodes()) {
            for (String sid : ha.secondCopiesOn(node)) {
                exam.report(
                                Severity.FAILURE,
                                ha.id(node.name()),
                                "A second copy of " + sid + " runs on " + ha.title(node.name()))
                        .because("the LRM of " + node.name()
                                + " has found it running, although it belongs to another node")
                        .explains(AffectedComponent.haService(sid))
                        .suggestFix(
                                "If the manager does not stop this copy within 20 s, stop it by hand or power "
                                        + node.name()
                                        + " off. Then check the data of the service. This command shows where it belongs.",
                                new HaFixCommands(ha).explain(sid));
            }
        }
    }
}
