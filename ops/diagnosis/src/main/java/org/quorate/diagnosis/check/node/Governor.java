package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Machine;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;

/** A node's processors are kept slow. */
public final class Governor extends Check {

    public Governor() {
        super("QR-NODE-006", Stage.MACHINE, "A node's processors are kept slow", """
                The governor powersave holds a processor at its lowest frequency, except with the drivers
                intel_pstate and amd-pstate-epp, which mean something else by it. The token then takes longer at
                this node.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Machine machine = node.facts().machine();
            if (machine != null
                    && machine.governor().equals("powersave")
                    && !List.of("intel_pstate", "amd-pstate-epp").contains(machine.driver())) {
                exam.report(Severity.WARNING, node.id(), "the processors of " + node + " run at their lowest frequency")
                        .because("the governor is powersave, with the driver " + machine.driver())
                        .remedy(
                                "Choose another governor, and have that done at each boot.",
                                exam.commands()
                                        .on(
                                                node.id(),
                                                "echo performance | tee /sys/devices/system/cpu/cpu*/cpufreq/scaling_governor"));
            }
        }
    }
}
