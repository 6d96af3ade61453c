package org.quorate.diagnosis.finding;

/** The component that a finding is about. It lets a later check see that its symptom already has a known cause. */
public record AffectedComponent(Part part, long node, int link) {
    /** A component of a node. */
    public enum Part {
        /** The node's membership, which covers every other component except its corosync.conf. */
        WHOLE,
        LINK,
        CONF,
        FILES,
        DEVICE
    }

    public static AffectedComponent node(long node) {
        return new AffectedComponent(Part.WHOLE, node, -1);
    }

    /** Returns the subject for this node's end of a link. */
    public static AffectedComponent link(long node, int link) {
        return new AffectedComponent(Part.LINK, node, link);
    }

    public static AffectedComponent conf(long node) {
        return new AffectedComponent(Part.CONF, node, -1);
    }

    public static AffectedComponent files(long node) {
        return new AffectedComponent(Part.FILES, node, -1);
    }

    public static AffectedComponent device(long node) {
        return new AffectedComponent(Part.DEVICE, node, -1);
    }
}
