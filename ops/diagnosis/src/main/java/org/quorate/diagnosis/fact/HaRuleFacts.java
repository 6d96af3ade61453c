package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;

/**
 * An affinity rule of rules.cfg, or one that a group implies.
 *
 * @param type {@code node-affinity} or {@code resource-affinity}
 * @param services those of its services that the state lists
 * @param nodes the priorities by node; empty for a resource affinity rule
 * @param conflicts why the manager drops the rule; empty if it does not
 */
public record HaRuleFacts(
        String id,
        String type,
        List<String> services,
        Map<String, Integer> nodes,
        boolean positive,
        boolean strict,
        boolean disabled,
        String comment,
        List<String> conflicts) {
    public boolean isInForce() {
        return !disabled && conflicts.isEmpty();
    }

    /** Returns whether the rule forbids its services to run on this node. */
    public boolean forbids(String node) {
        return strict && nodes.containsKey(node) != positive;
    }

    /** Returns whether the rule can leave a service without a node, which a mere preference cannot. */
    public boolean isBinding() {
        return strict || nodes.isEmpty();
    }

    /** Says what a binding rule demands of one of its services, as a clause. */
    public String demand() {
        if (nodes.isEmpty()) {
            return "the rule '" + id + "' keeps " + TextFormatting.all(services) + (positive ? " together" : " apart");
        }
        return "the strict rule '" + id + (positive ? "' allows only " : "' forbids ")
                + TextFormatting.all(nodes.keySet());
    }
}
