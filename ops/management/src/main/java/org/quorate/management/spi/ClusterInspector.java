package org.quorate.management.spi;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Gives a rolling operation the verdicts of the doctor and of its failover forecast. */
@FunctionalInterface
public interface ClusterInspector {
    /** Collects fresh facts from all nodes. */
    Inspection inspect() throws IOException;

    /** The conclusions from one set of facts. Each obstacle is a sentence, and a missing fact is an obstacle. */
    interface Inspection {
        /** Returns what keeps any node from counting as verified. */
        List<String> faults();

        /** Returns the node to which each HA service of this node would move, by service id. */
        Map<String, String> destinations(String node);

        /** Returns why these services could not all start on the node. */
        List<String> obstaclesToStart(List<String> sids, String node);
    }
}
