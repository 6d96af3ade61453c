package org.quorate.diagnosis.check.node;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.quorate.diagnosis.fact.CpuAndMemoryFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RunQueueFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/**
 * Reports a machine on which many threads compete for each CPU. The finding explains no other one: the probes allow for
 * the load, so whatever still fails has a cause of its own.
 */
public final class CpuOverloadCheck extends HealthCheck {
    private static final int MOST_PERCENT = 50;

    public CpuOverloadCheck() {
        super("QR-NODE-014", DoctorCheckStage.MACHINE, "A node's CPUs are overloaded", """
                At least five threads compete for each CPU, both now and on average over the last minute. Commands,
                /etc/pve and failovers are slow, and the health checks of HA services can time out. The finding names
                up to three programs that each use a tenth of the CPU time or more.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            CpuAndMemoryFacts machine = node.facts().machine();
            if (machine != null && node.facts().isOverloaded()) {
                exam.report(Severity.WARNING, node.id(), "the CPUs of " + node + " are overloaded")
                        .because(evidence(machine))
                        .rankAsRisk()
                        .suggestFix(
                                "Stop, limit or move the programs that cause the load. This command lists the busiest processes.",
                                read("ps -eo pcpu,pid,unit,args --sort=-pcpu | head -n 20")
                                        .on(node.id()));
            }
        }
    }

    private static List<String> evidence(CpuAndMemoryFacts machine) {
        RunQueueFacts queue = Objects.requireNonNull(machine.runQueue());
        String load = "its load average is " + Math.round(machine.load()) + " on "
                + TextFormatting.count(queue.cpus(), "CPU");
        List<String> lines = new ArrayList<>(List.of(load + ", and " + queue.runnable() + " threads are runnable"));
        queue.busiest().forEach(program -> lines.add(describe(program)));
        if (queue.busiest().stream().mapToInt(RunQueueFacts.Program::percent).sum() < MOST_PERCENT) {
            lines.add(
                    "the source of most of the load is unknown; it may be short-lived processes or, in a container, the host");
        }
        return lines;
    }

    private static String describe(RunQueueFacts.Program program) {
        return program.name() + " uses " + program.percent() + " % of the CPU time ("
                + (program.processes() == 1 ? "process " : program.processes() + " processes, such as ") + program.pid()
                + (program.unit().isEmpty() ? "" : " in " + program.unit()) + ')';
    }
}
