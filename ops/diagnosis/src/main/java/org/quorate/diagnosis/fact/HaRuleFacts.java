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
}
