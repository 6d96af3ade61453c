package org.quorate.diagnosis.check.node;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import org.quorate.diagnosis.fact.CpuAndMemoryFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a CPU frequency governor that keeps the CPUs at their lowest frequency. */
public final class CpuGovernorCheck extends HealthCheck {

    public CpuGovernorCheck() {
        super("QR-NODE-006", DoctorCheckStage.MACHINE, "A node's CPUs run at their lowest frequency", """
                The powersave governor holds a CPU at its lowest frequency, so the token takes longer to pass this
                node. The drivers intel_pstate and amd-pstate-epp are not affected, because powersave has a
                different meaning there.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            CpuAndMemoryFacts facts = node.facts().machine();
            if (facts != null
                    && facts.governor().equals("powersave")
                    && !List.of("intel_pstate", "amd-pstate-epp").contains(facts.driver())) {
                exam.report(Severity.WARNING, node.id(), "the CPUs of " + node + " run at their lowest frequency")
                        .because("the governor is powersave, with the driver " + facts.driver())
                        .suggestFix(
                                "Switch to another governor, and make the setting persist across reboots.",
                                change("echo performance | tee /sys/devices/system/cpu/cpu*/cpufreq/scaling_governor")
                                        .on(node.id())
                                        .losing("the power that the current governor saves"));
            }
        }
    }
}
