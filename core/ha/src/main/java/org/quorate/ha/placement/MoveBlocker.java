package org.quorate.ha.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.ha.config.Rule;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;

/**
 * A rule's objection to a move that an operator asks for (spec 75 §4.1).
 *
 * @param sid the service itself if its node affinity objects, and otherwise the negative partner that is on the target
 */
public record MoveBlocker(String sid, boolean isNodeAffinity) {
    /**
     * Returns all objections to the move.
     *
     * @param canHost whether an online node could take the service now. One that cannot would not get it back, whatever its priority.
     */
    public static List<MoveBlocker> of(
            ManagerStatus status,
            CompiledRules rules,
            String sid,
            String target,
            boolean failback,
            Predicate<String> canHost) {
        List<MoveBlocker> blockers = new ArrayList<>();
        Rule.NodeAffinity rule = rules.nodeRule(sid).orElse(null);
        if (rule != null && status.isOnline(target)) {
            boolean wouldFailBack = failback
                    && rule.isUnderstood()
                    && status.nodes.keySet().stream()
                            .filter(status::isOnline)
                            .anyMatch(node -> rule.priorityOf(node) > rule.priorityOf(target) && canHost.test(node));
            if (wouldFailBack || !rule.allows(target)) {
                blockers.add(new MoveBlocker(sid, true));
            }
        }
        for (String partner : rules.negativePartners(sid)) {
            ServiceEntry other = status.services.get(partner);
            if (other != null && other.staysOn(target)) {
                blockers.add(new MoveBlocker(partner, false));
            }
        }
        return blockers;
    }

    /** Returns the {@code cause} in the API's {@code blocking-resources}. */
    public String cause() {
        return isNodeAffinity ? "node-affinity" : "resource-affinity";
    }
}
