package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Machine;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** Reports a CPU frequency governor that keeps the CPUs at their lowest frequency. */
public final class Governor extends Check {

    public Governor() {
        super("QR-NODE-006", Stage.MACHINE, "A node's CPUs run at their lowest frequency", """
                The powersave governor holds a CPU at its lowest frequency, so the token takes longer to pass this
                node. The drivers intel_pstate and amd-pstate-epp are not affected, because powersave has a
                different meaning there.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Machine machine = node.facts().machine();
            if (machine != null
                    && machine.governor().equals("powersave")
                    && !List.of("intel_pstate", "amd-pstate-epp").contains(machine.driver())) {
                exam.report(Severity.WARNING, node.id(), "the CPUs of " + node + " run at their lowest frequency")
                        .because("the governor is powersave, with the driver " + machine.driver())
                        .remedy(
                                "Switch to another governor, and make the setting persist across reboots.",
                                exam.commands()
                                        .on(
                                                node.id(),
                                                "echo performance | tee /sys/devices/system/cpu/cpu*/cpufreq/scaling_governor"));
            }
        }
    }
}
