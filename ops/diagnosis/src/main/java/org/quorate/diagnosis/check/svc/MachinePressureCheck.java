package org.quorate.diagnosis.check.svc;

import static org.quorate.diagnosis.finding.FixSteps.read;

import org.quorate.diagnosis.fact.PressureFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a machine whose programs spend much of their time waiting for memory or for the disks. */
public final class MachinePressureCheck extends HealthCheck {
    private static final int MEMORY_PERCENT = 25;
    private static final int IO_PERCENT = 50;
    private static final int SLOW_MS = 500;

    public MachinePressureCheck() {
        super("QR-SVC-013", DoctorCheckStage.MACHINE, "A node stalls for lack of memory or I/O", """
                In the past ten seconds all programs that had work waited for memory for a quarter of the time, or
                for I/O for half of it while the state directory needed 500 ms for a write. The daemons stall with
                them. The kernel measures this in /proc/pressure.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            PressureFacts pressure = ServiceFacts.of(node.facts()).pressure();
            if (pressure == null) {
                continue;
            }
            if (pressure.memory() >= MEMORY_PERCENT) {
                exam.reportSlowMachine(node, node + " stalls for lack of memory")
                        .because("its programs waited for memory for " + Math.round(pressure.memory())
                                + " % of the past ten seconds")
                        .suggestFix(
                                "Free some memory. This command lists the largest processes.",
                                read("ps -eo rss,pid,comm --sort=-rss | head").on(node.id()));
            } else if (pressure.io() >= IO_PERCENT
                    && node.facts().disks().stream().anyMatch(disk -> disk.syncMs() >= SLOW_MS)) {
                exam.report(Severity.WARNING, node.id(), "the disks of " + node + " are overloaded")
                        .because("its programs waited for I/O for " + Math.round(pressure.io())
                                + " % of the past ten seconds")
                        .suggestFix(
                                "Reduce the load on the disks. This command lists the processes that are waiting for I/O.",
                                read("ps -eo state,pid,wchan:30,args | sed -n /^D/p")
                                        .on(node.id()));
            }
        }
    }
}
