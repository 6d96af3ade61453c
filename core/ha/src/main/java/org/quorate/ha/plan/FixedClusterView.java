package org.quorate.ha.plan;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.QuorumRelaxation;

/**
 * The cluster as it was read at one moment. A forecast assumes that it has all its votes, and knows no versions.
 *
 * @param loads supplies the figures for a scheduler
 */
public record FixedClusterView(
        String localNode,
        SortedMap<String, Boolean> members,
        Map<String, String> guestHomes,
        Function<String, LoadFigures> loads)
        implements ClusterView {
    /** Returns the view of a node that remains when this one is lost, if any does. */
    Optional<FixedClusterView> without(String lost) {
        SortedMap<String, Boolean> rest = new TreeMap<>(members);
        rest.put(lost, false);
        return rest.entrySet().stream()
                .filter(Map.Entry::getValue)
                .findFirst()
                .map(survivor -> new FixedClusterView(survivor.getKey(), rest, guestHomes, loads));
    }

    @Override
    public void refresh() {}

    @Override
    public boolean isQuorate() {
        return true;
    }

    @Override
    public VoteStatus votes() {
        return new VoteStatus(1, 1, QuorumRelaxation.NONE);
    }

    @Override
    public Optional<String> version(String node) {
        return Optional.empty();
    }

    @Override
    public LoadFigures loadFigures(String scheduler) {
        return loads.apply(scheduler);
    }
}
