package org.quorate.ha.crm;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.placement.NodeSelector;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;

/**
 * Finds the first node of new units. Nothing ties a unit to one node, so the master starts it only after every member has blocked it and
 * said that it does not run there. A unit that runs already is adopted without an interruption.
 */
final class UnitAdoption {
    private UnitAdoption() {}

    /** Places the units for which all answers are there, and returns the nodes whose answers are missing. */
    static SortedSet<String> adopt(Round round, Predicate<String> isConfirmedOff) {
        SortedSet<String> missing = new TreeSet<>();
        if (round.status.services.values().stream().noneMatch(entry -> entry.runState == RunState.PROBING)) {
            return missing;
        }
        round.status.services.forEach((sid, entry) -> {
            if (entry.runState == RunState.PROBING) {
                List<String> asked = round.env.view().members().keySet().stream()
                        .filter(node -> !isConfirmedOff.test(node) && !isExcusedByMark(round, sid, node))
                        .toList();
                List<String> silent = round.env.view().members().keySet().stream()
                        .filter(node -> asked.contains(node) || mayStartAtBoot(round, sid, node))
                        .filter(node -> answer(round, node, entry).isEmpty())
                        .toList();
                missing.addAll(silent);
                // A single node that has not answered may run the unit, and placing it would start a second instance.
                if (silent.isEmpty() && round.mayAssign()) {
                    place(
                            round,
                            sid,
                            entry,
                            asked.stream()
                                    .filter(node -> answer(round, node, entry).orElseThrow())
                                    .toList());
                }
            }
        });
        return missing;
    }

    /** The mark must not stand in for fencing, so it does not count for a service that was removed from HA while the node had it. */
    private static boolean isExcusedByMark(Round round, String sid, String node) {
        return !round.env.view().isPresent(node)
                && round.env.store().isMarkedOff(node)
                && round.reports.of(node).results().values().stream()
                        .noneMatch(result -> result.sid().equals(sid));
    }

    /** A node that is off runs nothing now. But it has not blocked the unit, and would start an enabled one before it hears of HA. */
    private static boolean mayStartAtBoot(Round round, String sid, String node) {
        Resource resource = round.resources.get(sid);
        return ServiceIds.isUnit(sid)
                && (resource == null || !resource.options().disabledOn().contains(node));
    }

    private static Optional<Boolean> answer(Round round, String node, ServiceEntry entry) {
        return Optional.ofNullable(round.reports.of(node).guard())
                .map(guard -> guard.probes().get(entry.uid));
    }

    private static void place(Round round, String sid, ServiceEntry entry, List<String> runningOn) {
        // A node that has only remains of the unit, such as its mount, reports that.
        Optional<String> node = runningOn.stream()
                .min(Comparator.comparing(
                        each -> round.reports.of(each).failures().containsKey(sid)))
                .or(() -> round.select(sid, entry, NodeSelector.Preference.BEST));
        if (node.isEmpty()) {
            round.log.error("placing service '" + sid + "' failed, no node found");
            return;
        }
        if (runningOn.size() > 1) {
            round.log.warn("service '" + sid + "' runs on " + String.join(", ", runningOn)
                    + "; it is stopped on all but " + node.get());
        }
        entry.runState = runningOn.isEmpty() ? RunState.STOPPED : RunState.UNKNOWN;
        round.changeOn(sid, entry, round.nextSteadyState(sid), node.get());
    }
}
