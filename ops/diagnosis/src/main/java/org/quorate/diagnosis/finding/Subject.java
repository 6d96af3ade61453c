package org.quorate.diagnosis.finding;

/** The component that a finding is about. It lets a later check see that its symptom already has a known cause. */
public record Subject(Part part, long node, int link) {
    /** A component of a node. */
    public enum Part {
        /** The node's membership, which covers every other component except its corosync.conf. */
        WHOLE,
        LINK,
        CONF,
        FILES,
        DEVICE
    }

    public static Subject node(long node) {
        return new Subject(Part.WHOLE, node, -1);
    }

    /** Returns the subject for this node's end of a link. */
    public static Subject link(long node, int link) {
        return new Subject(Part.LINK, node, link);
    }

    public static Subject conf(long node) {
        return new Subject(Part.CONF, node, -1);
    }

    public static Subject files(long node) {
        return new Subject(Part.FILES, node, -1);
    }

    public static Subject device(long node) {
        return new Subject(Part.DEVICE, node, -1);
    }
}
