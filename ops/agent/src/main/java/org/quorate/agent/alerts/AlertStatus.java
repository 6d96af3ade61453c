package org.quorate.agent.alerts;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a node tells the others about itself.
 *
 * @param canExamine false while its doctor fails or hangs
 * @param isExamining whether it runs the doctor for the cluster
 * @param digest that of its ledger
 * @param ledger {@code null} if the receiver is known to have the same
 */
public record AlertStatus(
        String node,
        boolean canExamine,
        boolean isExamining,
        List<Target> targets,
        String digest,
        AlertLedger.@Nullable Snapshot ledger) {
    /**
     * The node's deliveries to one target.
     *
     * @param rank the node with the lowest delivers; a failure moves a node behind all others
     * @param waiting the number of alerts that no node has delivered
     * @param error that of the node's last attempt, or empty
     */
    public record Target(String name, long addedMs, long rank, boolean isBusy, int waiting, String error) {}

    /** Returns nothing if the node does not know the target yet. */
    public Optional<Target> of(AlertTarget target) {
        return targets.stream()
                .filter(each -> each.name.equals(target.name()) && each.addedMs == target.addedMs())
                .findFirst();
    }
}
