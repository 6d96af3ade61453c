package org.quorate.system.files;

/**
 * A guarantee that a history breaks.
 *
 * @param evidence the calls that prove it
 */
record FileGuaranteeViolation(Kind kind, String evidence) {
    enum Kind {
        /** A change began and was acknowledged while its node was cut off from every quorum. */
        ACKNOWLEDGED_WITHOUT_QUORUM,
        /** An acknowledged change is gone. */
        ACKNOWLEDGED_CHANGE_LOST,
        /** A change that a reader has seen is gone. */
        SEEN_CHANGE_LOST,
        /** A call that was refused took effect. */
        REFUSED_CALL_TOOK_EFFECT,
        /** Two callers held one lock at the same time. */
        LOCK_HELD_TWICE,
        /** A node showed a state older than one that it had shown or acknowledged before. */
        READ_WENT_BACK,
        /** A file had content that no call wrote, such as a part of a line. */
        TORN_CONTENT,
        /** One call took effect twice. */
        APPLIED_TWICE,
        /** An append is in front of one that had been acknowledged before it began. */
        APPENDS_OUT_OF_ORDER,
        /** A healthy node could make no change for too long while another node was sick. */
        HEALTHY_NODE_BLOCKED,
        /** The nodes have different trees after all faults have ended. */
        TREES_DIFFER
    }

    @Override
    public String toString() {
        return kind + ": " + evidence;
    }
}
