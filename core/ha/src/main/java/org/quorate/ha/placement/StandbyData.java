package org.quorate.ha.placement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.Objections;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * Decides by the preflight's objections where a service would start on wrong data. A group stays together, so the data of a partner
 * counts too. What was not observed rules nothing out.
 *
 * @param isWanted tells whether a service is to run
 */
public record StandbyData(
        ManagerStatus status, CompiledRules rules, Objections objections, Predicate<String> isWanted) {
    /** The CRM command, and the pending command of an entry, by which the operator lets a recovery go on with any data. */
    public static final String ACCEPT = "accept-stale";

    /** Returns why the service must not go to the node, as a clause that names the node. */
    public Optional<String> fault(String sid, String node) {
        ServiceEntry entry = status.services.get(sid);
        return entry == null || entry.command.equals(List.of(ACCEPT))
                ? Optional.empty()
                : copiesOn(node, sid)
                        .filter(each -> !each.getValue().fault().isEmpty())
                        .map(each -> each.getValue().fault()
                                + (each.getKey().equals(sid)
                                        ? ""
                                        : " (for " + each.getKey() + ", which it stays with)"))
                        .findFirst();
    }

    /** Returns up to when the node has the writes of a lost service, in seconds since the epoch. Its own node has them all. */
    public long currentUntil(String sid, ServiceEntry entry, String node) {
        return node.equals(entry.node)
                ? Long.MAX_VALUE
                : copiesOn(node, sid)
                        .mapToLong(each -> each.getValue().takenSeconds())
                        .min()
                        .orElse(0);
    }

    /** Returns whether a service or a partner has replicas that its recovery would use. */
    public boolean hasReplicas(String sid) {
        return status.nodes.keySet().stream()
                .flatMap(node -> copiesOn(node, sid))
                .anyMatch(each -> each.getValue().takenSeconds() > 0);
    }

    private Stream<Map.Entry<String, Objections.Copy>> copiesOn(String node, String sid) {
        if (objections.copies().isEmpty()) {
            return Stream.empty();
        }
        return Stream.concat(
                        Stream.of(sid), rules.positivePartners(sid).stream().filter(isWanted))
                .flatMap(each -> Stream.ofNullable(status.services.get(each))
                        .flatMap(entry -> objections.copyOn(node, each, entry.node).stream()
                                .filter(copy -> !copy.isReplica() || entry.state == ServiceState.RECOVERY))
                        .map(copy -> Map.entry(each, copy)));
    }

    /** Returns the sentences that tell the operator why a lost service waits, and how to end that. */
    public static String explainHold(String sid, String home, String fault) {
        return sid + " waits for " + home + ", because no other node has its data: " + fault + ". Bring " + home
                + " back. To start it without what it has written there, run 'ha-manager " + ACCEPT + ' ' + sid + "'.";
    }
}
