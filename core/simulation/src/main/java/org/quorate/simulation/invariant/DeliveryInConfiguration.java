package org.quorate.simulation.invariant;

import org.quorate.totem.ConfigurationChange;

/**
 * Checks the delivery of configuration changes (EVS 2). A packet is delivered in the regular configuration in which it
 * was sent, or in the transitional one that follows it, and its originator was a member of that regular configuration.
 * A packet that is delivered in the transitional configuration comes from a member of that configuration.
 */
final class DeliveryInConfiguration extends Invariant implements Invariant.OfDeliveries {
    @Override
    public void onDelivered(NodeIncarnation process, ObservedPacket packet) {
        ConfigurationChange regular = process.regular();
        if (regular == null || !regular.ringId().equals(packet.ring())) {
            violated(process + " delivers " + packet + " while it is in ring " + process.ring());
        } else if (!contains(regular.members(), packet.originator())) {
            violated(process + " delivers " + packet + ", whose originator is not a member of it");
        }
        ConfigurationChange transitional = process.transitional();
        if (transitional != null && !contains(transitional.members(), packet.originator())) {
            violated(process + " delivers " + packet
                    + " in a transitional configuration that its originator does not belong to");
        }
    }

    static boolean contains(int[] members, int nodeId) {
        for (int member : members) {
            if (member == nodeId) {
                return true;
            }
        }
        return false;
    }
}
