package org.quorate.diagnosis.check.node;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RealTimeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a kernel that lets the real-time threads of Quorate's daemon starve its ordinary threads. */
public final class CpuReserveCheck extends HealthCheck {

    public CpuReserveCheck() {
        super("QR-NODE-013", DoctorCheckStage.RISK, "A node reserves no CPU time for ordinary threads", """
                The real-time threads of Quorate's corosync can spin on a lock of the JVM that an ordinary thread
                holds. If they occupy all CPUs that the process may use, the holder runs only in the 5 % of the time
                that the kernel reserves by default. Without that reserve, corosync can hang until it is restarted.
                Before Linux 6.12, kernel.sched_rt_runtime_us sets the reserve. Later kernels have a fair server on
                each CPU, which is set in debugfs. If the doctor cannot read it there, it assumes the default.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            node.facts()
                    .program(ProcessFacts.ENGINE)
                    .filter(ProcessFacts::isQuorate)
                    .map(ProcessFacts::realTime)
                    .ifPresent(limits -> examineLimits(exam, node, limits));
        }
    }

    private static void examineLimits(DoctorCheckContext exam, RespondingNode node, RealTimeFacts limits) {
        if (!limits.cpusWithoutFairServer().isEmpty()) {
            String cpus = limits.cpusWithoutFairServer().stream()
                    .map(cpu -> "cpu" + cpu)
                    .collect(Collectors.joining(" "));
            report(
                    exam,
                    node,
                    "the fair server is switched off on " + cpus,
                    "(cd /sys/kernel/debug/sched/fair_server && for c in " + cpus
                            + "; do echo $(($(cat $c/period) / 20)) >$c/runtime || exit; done)");
        } else if (!limits.hasFairServer() && (limits.runtimeUs() < 0 || limits.runtimeUs() >= limits.periodUs())) {
            report(
                    exam,
                    node,
                    "kernel.sched_rt_runtime_us is " + limits.runtimeUs() + ", which sets no limit",
                    "sysctl -w kernel.sched_rt_runtime_us=" + limits.periodUs() * 95 / 100);
        }
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, String evidence, String command) {
        exam.report(
                        Severity.WARNING,
                        node.id(),
                        node + " reserves no CPU time for ordinary threads, so its corosync can hang")
                .because("corosync has real-time priority, and " + evidence)
                .suggestFix(
                        "Restore the reserve, and remove any setting or tuning profile that switches it off at boot.",
                        change(command).on(node.id()).losing("up to 5 % of the CPU time of real-time programs"));
    }
}
