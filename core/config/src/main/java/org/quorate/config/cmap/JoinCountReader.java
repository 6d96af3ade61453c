package org.quorate.config.cmap;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.base.JoinCounts;

/**
 * Reads join counts from {@code runtime.members}, which counts every ring (spec 30 §1.6). The lists of joined and left
 * nodes in events omit a merge whose synchronization was interrupted (spec 30 §2.2).
 */
public final class JoinCountReader {
    private static final Optional<CmapValue> JOINED = Optional.of(CmapValue.string("joined"));

    private JoinCountReader() {}

    /**
     * Reads the counts of a ring's nodes. Some may have left again, because the map may be several rings
     * ahead of the event that named them.
     *
     * @param cmap returns the value of a key; its exceptions are passed on
     */
    public static JoinCounts read(Function<String, Optional<CmapValue>> cmap, Collection<Integer> nodes) {
        Map<Integer, Long> counts = new HashMap<>();
        Set<Integer> gone = new HashSet<>();
        for (int node : nodes) {
            String member = "runtime.members." + Integer.toUnsignedString(node);
            // The status is read first: a node that returns between the two reads then has a higher count.
            if (!cmap.apply(member + ".status").equals(JOINED)) {
                gone.add(node);
            }
            cmap.apply(member + ".join_count").ifPresent(count -> counts.put(node, count.asLong()));
        }
        return new JoinCounts(counts, gone);
    }
}
