package org.quorate.diagnosis.gather;

import java.time.Duration;
import org.quorate.diagnosis.fact.ClusterFacts;

/** A way to the facts of a cluster. One thread at a time may use it, again and again. */
public interface Survey {
    /** Asks all nodes, and returns within the budget. Takes 1 s if all is well; with less than 3 s much may stay unknown. */
    ClusterFacts take(Duration budget);
}
