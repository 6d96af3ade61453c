package org.quorate.diagnosis.check.ha;

import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports services that are paused on isolation although they use shared storage. */
public final class PauseOnSharedStorageCheck extends HealthCheck {

    public PauseOnSharedStorageCheck() {
        super("QR-HA-014", DoctorCheckStage.RISK, "A service that is paused on isolation uses shared storage", """
                With on-isolation freeze, an isolated node stops the processes of a service, but its kernel can still write their cached
                data after another node has started the service. On shared storage that can destroy data, unless the storage checks the
                fencing token. Set on-isolation to reset for such a service.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        HaOverview.current(exam.cluster()).ifPresent(ha -> examine(exam, ha));
    }

    private static void examine(DoctorCheckContext exam, HaOverview ha) {
        for (HaClusterState.Node node : ha.state().nodes()) {
            HaGuardFacts guard = node.guard();
            if (guard == null || !ha.isMember(node.name())) {
                continue;
            }
            guard.frozenOnSharedStorage()
                    .forEach(
                            (sid, storage) -> exam.report(
                                            Severity.WARNING,
                                            ha.id(node.name()),
                                            sid + " has on-isolation freeze, but uses shared storage")
                                    .because("on " + ha.title(node.name()) + " it uses " + storage)
                                    .suggestFix(
                                            "Have the node reset when it is isolated, so that none of its writes arrives after the failover.",
                                            new HaFixCommands(ha)
                                                    .change(
                                                            FixTool.QUORATE,
                                                            "set " + HaFixCommands.word(sid) + " --on-isolation reset")
                                                    .losing(
                                                            "nothing at once; when the node is isolated it is reset, with all that runs on it")));
        }
    }
}
