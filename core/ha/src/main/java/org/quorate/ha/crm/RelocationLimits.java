package org.quorate.ha.crm;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.ha.ResourceType.Trait;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Limits how often a failing host service moves, and how often it interrupts its partners. The counters are kept in its entry. */
record RelocationLimits(Round round, String sid, ServiceEntry entry) {
    /** How long a host service stays on a node after it has used up {@code max_relocate}. */
    private static final long SERIES_PAUSE_MILLIS = 20_000;

    /** Notes that the service has failed or is still failing. The entry must still show whether it was running. */
    void noteFailure() {
        long now = now();
        if (!entry.isFailing) {
            entry.nextSeriesAtMillis = now + SERIES_PAUSE_MILLIS;
            if (!entry.running) {
                entry.failedNodes = Stream.concat(entry.failedNodes.stream(), Stream.of(entry.node))
                        .distinct()
                        .toList();
            }
        } else if (now >= entry.nextSeriesAtMillis) {
            entry.failedNodes = List.of();
        }
    }

    boolean permitsMove() {
        int maxRelocate = round.resource(sid).maxRelocate();
        return maxRelocate > 0
                && entry.failedNodes.size() <= maxRelocate
                && !sparesPartners()
                && !round.hasPinnedPartner(sid);
    }

    void noteMove() {
        if (hasWorkingPartner()) {
            entry.disruptiveMoves++;
            entry.disruptedAtMillis = now();
        }
    }

    void resetIfRecovered() {
        if (entry.disruptiveMoves > 0 && hasRecovered()) {
            entry.disruptiveMoves = 0;
        }
    }

    private boolean hasRecovered() {
        long intervalMillis = round.resource(sid).options().checkIntervalSeconds() * 1000L;
        return entry.running && now() - entry.runningSinceMillis >= FailureReport.STABLE_INTERVALS * intervalMillis;
    }

    /** A service that works nowhere must not keep dragging its database from node to node. */
    private boolean sparesPartners() {
        return entry.disruptiveMoves >= round.status.nodes.size()
                && now() - entry.disruptedAtMillis
                        < round.resource(sid).options().failureSeconds() * 1000L
                && hasWorkingPartner();
    }

    /** Returns whether a move would interrupt something that works without this service, other than an address. */
    private boolean hasWorkingPartner() {
        Set<String> others = partners();
        others.remove(sid);
        round.configured.order().dependents(sid).forEach(others::remove);
        return others.stream()
                .filter(partner -> !Trait.STATELESS.appliesTo(partner))
                .flatMap(partner -> Stream.ofNullable(round.status.services.get(partner)))
                .anyMatch(other -> other.shownState() == ServiceState.STARTED || other.state.isMove());
    }

    /** Returns the services that move along when this one has failed. */
    Set<String> partners() {
        Set<String> partners = new TreeSet<>(round.configured.order().group(sid));
        if (ServiceIds.isHostService(sid)) {
            partners.addAll(round.selector.rules().positivePartners(sid));
        }
        return partners;
    }

    private long now() {
        return round.env.clock().monotonicMillis();
    }
}
