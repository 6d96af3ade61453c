package org.quorate.management.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.management.spi.ClusterInspector;

/** A doctor that finds only what a test has put here, so that the operation's own checks have to keep it safe. */
final class FakeInspection implements ClusterInspector.Inspection {
    final List<String> faults = new ArrayList<>();

    /** The nodes on which no service can start. */
    final Set<String> broken = new HashSet<>();

    /** What happens in the cluster while the doctor works. */
    Runnable meanwhile = () -> {};

    @Override
    public List<String> faults() {
        meanwhile.run();
        return faults;
    }

    @Override
    public Map<String, String> destinations(String node) {
        return Map.of("vm:500", node.equals("a") ? "b" : "a");
    }

    @Override
    public List<String> obstaclesToStart(List<String> sids, String node) {
        return broken.contains(node)
                ? sids.stream()
                        .map(sid -> sid + " may not start on node '" + node + "'")
                        .toList()
                : List.of();
    }
}
