package org.quorate.diagnosis.check.svc;

import static org.quorate.diagnosis.finding.FixSteps.read;

import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.PortFacts;
import org.quorate.diagnosis.fact.PressureFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.diagnosis.fact.UnitResources;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;
import org.quorate.diagnosis.finding.UnitCommands;

/** Reports a running service that a limit of its unit or cgroup holds back. */
public final class ResourceLimitCheck extends HealthCheck {
    private static final double NEARLY_ALL = 0.9;
    private static final int STALLED_PERCENT = 10;
    private static final int TIGHT_CPU_PERCENT = 20;

    public ResourceLimitCheck() {
        super("QR-SVC-012", DoctorCheckStage.STANDSTILL, "A service is at one of its limits", """
                The service uses 90 % of its open files, tasks or memory, or it stalls for a tenth of the time under
                its memory limit. It then refuses clients, stalls or is killed. The check also reports a CPU quota
                below 20 % for corosync and pmxcfs, including that of a slice above the unit.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            for (SystemdUnitFacts unit : node.facts().units()) {
                UnitDetails details =
                        ServiceFacts.of(node.facts()).unit(unit.name()).orElse(null);
                UnitResources used = details == null ? null : details.resources();
                if (details != null && used != null && unit.isActive() && !details.isLooping(unit)) {
                    examine(exam, node, unit, details, used);
                }
            }
        }
    }

    private static void examine(
            DoctorCheckContext exam,
            RespondingNode node,
            SystemdUnitFacts unit,
            UnitDetails details,
            UnitResources used) {
        String name = FixCommandBuilder.name(unit.name());
        String limit = "the limit, which protects the node's other programs";
        PressureFacts pressure = used.pressure();
        if (isNear(used.openFiles(), used.openFileLimit())) {
            report(exam, node, name, details, "is running out of file descriptors")
                    .because("it has " + used.openFiles() + " files open, and may have " + used.openFileLimit()
                            + " (LimitNOFILE)")
                    .suggestFix(
                            "Raise LimitNOFILE in its unit, or end the client that holds so many connections. This command lists its files.",
                            read("ls -l /proc/" + Math.max(1, details.mainPid()) + "/fd")
                                    .on(node.id()));
        } else if (isNear(used.tasks(), used.taskLimit())) {
            report(exam, node, name, details, "is at its limit of tasks")
                    .because("it has " + used.tasks() + " threads and processes, and may have " + used.taskLimit()
                            + " (TasksMax)")
                    .suggestFix(
                            "Restore systemd's default limit.",
                            Systemctl.SET_PROPERTY
                                    .of(name, "TasksMax=15%")
                                    .on(node.id())
                                    .losing(limit));
        } else if (isNear(used.memoryBytes(), used.memoryLimitBytes())
                || (used.memoryLimitBytes() > 0 && pressure != null && pressure.memory() >= STALLED_PERCENT)) {
            report(exam, node, name, details, "is at its memory limit")
                    .because("it holds " + (used.memoryBytes() >> 20) + " MiB, and may use "
                            + (used.memoryLimitBytes() >> 20) + " MiB (MemoryMax or MemoryHigh)")
                    .suggestFix(
                            "Remove the limit.",
                            Systemctl.SET_PROPERTY
                                    .of(name, "MemoryMax=infinity MemoryHigh=infinity")
                                    .on(node.id())
                                    .losing(limit));
        } else if (used.cpuPercent() > 0
                && used.cpuPercent() < TIGHT_CPU_PERCENT
                // The quota of corosync's own unit has a check of its own.
                && (name.equals(SystemdUnitFacts.FILES)
                        || (name.equals(SystemdUnitFacts.ENGINE)
                                && unit.cpuQuota().isEmpty()))) {
            FindingBuilder finding = report(exam, node, name, details, "gets too little CPU time")
                    .because("it may use " + used.cpuPercent() + " % of one CPU (CPUQuota)");
            if (unit.cpuQuota().isEmpty()) {
                finding.suggestFix("Remove the quota from the slice or the container that the service runs in.");
            } else {
                finding.suggestFix(
                        "Remove the CPU quota.",
                        Systemctl.SET_PROPERTY
                                .of(name, "CPUQuota=")
                                .on(node.id())
                                .losing(limit));
            }
        }
    }

    private static boolean isNear(long used, long limit) {
        return limit > 0 && used >= NEARLY_ALL * limit;
    }

    private static FindingBuilder report(
            DoctorCheckContext exam, RespondingNode node, String unit, UnitDetails details, String what) {
        ServiceFacts services = ServiceFacts.of(node.facts());
        PmxcfsFacts tree = node.facts().tree();
        PortFacts port = services.port();
        boolean isDown = switch (unit) {
            case SystemdUnitFacts.ENGINE -> MissingFacts.isCorosyncDown(node) || exam.isOut(node.id());
            case SystemdUnitFacts.FILES -> tree != null && tree.state() == PmxcfsFacts.State.SILENT;
            case SystemdUnitFacts.API -> port != null && !port.works() && !port.isPending();
            default -> false;
        };
        FindingBuilder finding = exam.report(
                isDown && !unit.equals(SystemdUnitFacts.API) ? Severity.FAILURE : Severity.WARNING,
                node.id(),
                unit + " on " + node + ' ' + what);
        if (isDown) {
            UnitCommands.explainDown(finding, node, unit);
        }
        if (!details.dropIns().isEmpty()) {
            finding.because("its unit is changed by " + TextFormatting.all(details.dropIns()));
        }
        return finding;
    }
}
