package org.quorate.diagnosis.check.node;

import java.util.List;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;

/** Reports that corosync or pmxcfs is partly swapped out. */
public final class Swapping extends Check {

    public Swapping() {
        super("QR-NODE-005", Stage.MACHINE, "A node's cluster processes are swapped out", """
                At least a quarter of the memory of corosync or pmxcfs is in swap. Whenever the process needs such a
                page, it stalls until the disk has delivered it, and the cluster stalls with it.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.cluster().practice() == null ? exam.nodes() : List.<Node>of()) {
            node.facts().programs().stream()
                    .filter(each -> each.swappedKib() > 0 && 3 * each.swappedKib() >= each.residentKib())
                    .findFirst()
                    .ifPresent(
                            program -> exam.reportCause(node, program.name() + " on " + node + " is swapped out")
                                    .because((program.swappedKib() >> 10) + " MiB are in swap, "
                                            + (program.residentKib() >> 10) + " MiB in memory")
                                    .remedy(
                                            "Free some memory on that node. This command keeps both services out of swap from now on.",
                                            exam.commands()
                                                    .on(
                                                            node.id(),
                                                            "systemctl set-property corosync MemorySwapMax=0 && systemctl set-property pve-cluster MemorySwapMax=0")));
        }
    }
}
