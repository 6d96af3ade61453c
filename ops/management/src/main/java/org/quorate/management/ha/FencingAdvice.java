package org.quorate.management.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.QuorumRelaxation;

/** Says what keeps Quorate's master from recovering or starting services, and what the operator can do about it. */
public final class FencingAdvice {
    private FencingAdvice() {}

    /** Returns one paragraph for each obstacle, or none if Proxmox's master wrote the status. */
    public static List<String> warnings(HaSnapshot snapshot) {
        FencingReport report = snapshot.status().fencing;
        List<String> warnings = new ArrayList<>();
        if (report == null) {
            return warnings;
        }
        if (report.relaxation() != QuorumRelaxation.NONE) {
            warnings.add("There is no takeover by watchdog, because "
                    + report.relaxation().reason()
                    + " and so two partitions can have quorum. After a node fails, power it off and run"
                    + " 'ha-manager confirm-off NODE'.");
        }
        report.waiting().forEach((node, wait) -> warnings.add(waiting(node, wait)));
        report.unprobed().forEach(node -> warnings.add(unprobed(snapshot, node)));
        snapshot.lrms().keySet().forEach(node -> withoutWatchdog(snapshot, node).ifPresent(warnings::add));
        return warnings;
    }

    static String waiting(String node, FenceWait wait) {
        return wait.needsProof()
                ? "The services of " + node + " wait for proof that the node is off, because " + wait.reason()
                        + ". Bring the node back, or " + confirmation(node)
                : "The services of " + node + " are not recovered yet, because " + wait.reason()
                        + ". No action is needed.";
    }

    static String unprobed(HaSnapshot snapshot, String node) {
        return "A new unit does not start until " + node + " has reported whether it runs there. "
                + (snapshot.members().presence().getOrDefault(node, false)
                        ? "If this lasts more than a minute, see 'journalctl -u quorate-ha' on that node."
                        : "Bring the node back, or " + confirmation(node));
    }

    static Optional<String> withoutWatchdog(HaSnapshot snapshot, String node) {
        return Optional.ofNullable(snapshot.lrm(node).guard())
                .filter(guard -> !guard.hasWatchdog())
                .map(_ -> "The node " + node + " cannot open a watchdog, so it cannot run services. See"
                        + " 'journalctl -u watchdog-mux' on that node.");
    }

    private static String confirmation(String node) {
        return "power it off and run 'ha-manager confirm-off " + node + "'.";
    }
}
