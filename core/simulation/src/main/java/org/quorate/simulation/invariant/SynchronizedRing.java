package org.quorate.simulation.invariant;

import org.quorate.engine.NodeEvent;

/**
 * Checks that a node reports its services as synchronised only for the ring that it is in (spec 30 §2.6). It must not
 * do so for the ring that is being formed, whose recovery may bring the last message that the services were waiting
 * for. Nor may it do so between a transitional configuration and the following regular one.
 */
final class SynchronizedRing extends Invariant {
    @Override
    void onEvent(NodeIncarnation process, NodeEvent event) {
        if (!(event instanceof NodeEvent.Synchronized ready)) {
            return;
        }
        if (!ready.ringId().equals(process.ring())) {
            violated(process + " is synchronised in ring " + ready.ringId() + " while it is in ring " + process.ring());
        } else if (process.transitional() != null) {
            violated(process + " is synchronised in ring " + ready.ringId() + ", which it has begun to leave for ring "
                    + process.transitional().ringId());
        }
    }
}
