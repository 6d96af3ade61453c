package org.quorate.diagnosis.finding;

/** What a finding is about, so that a later check can see that its symptom has a cause already. */
public record Subject(Part part, long node, int link) {
    /** Of a node. */
    public enum Part {
        /** Its place in the ring, and with that all else but its file. */
        WHOLE,
        LINK,
        CONF,
        FILES,
        DEVICE
    }

    public static Subject node(long node) {
        return new Subject(Part.WHOLE, node, -1);
    }

    /** The node's end of it. */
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
