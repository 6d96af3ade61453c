package org.quorate.diagnosis.check.node;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports that corosync or pmxcfs is partly swapped out. */
public final class SwappingCheck extends HealthCheck {

    public SwappingCheck() {
        super("QR-NODE-005", DoctorCheckStage.MACHINE, "A node's cluster processes are swapped out", """
                At least a quarter of the memory of corosync or pmxcfs is in swap. Whenever the process needs such a
                page, it stalls until the disk has delivered it, and the cluster stalls with it.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.cluster().localDirOption() == null ? exam.nodes() : List.<RespondingNode>of()) {
            node.facts().programs().stream()
                    .filter(each -> each.swappedKib() > 0 && 3 * each.swappedKib() >= each.residentKib())
                    .findFirst()
                    .ifPresent(
                            processFacts -> exam.reportSlowMachine(
                                            node, processFacts.name() + " on " + node + " is swapped out")
                                    .because((processFacts.swappedKib() >> 10) + " MiB are in swap, "
                                            + (processFacts.residentKib() >> 10) + " MiB in memory")
                                    .suggestFix(
                                            "Free some memory on that node. This command keeps the daemons out of swap from now on.",
                                            FixSteps.all(Stream.of(SystemdUnitFacts.ENGINE, SystemdUnitFacts.FILES)
                                                            .filter(unit -> unit.equals(SystemdUnitFacts.ENGINE)
                                                                    || node.facts()
                                                                            .mayHaveUnit(unit))
                                                            .map(unit ->
                                                                    Systemctl.SET_PROPERTY.of(unit, "MemorySwapMax=0")))
                                                    .on(node.id())
                                                    .losing(
                                                            "another process, which the kernel kills if the machine runs out of memory")));
        }
    }
}
