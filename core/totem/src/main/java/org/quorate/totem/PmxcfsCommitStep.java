package org.quorate.totem;

/**
 * A step of the cluster file system's commit protocol on this node, used to time the token (docs/internals/ring-optimizations.md).
 */
public enum PmxcfsCommitStep {
    /** The message that was queued last is a change. */
    CHANGE_QUEUED,
    /** The message that was queued last acknowledges changes. */
    ACK_QUEUED,
    /** The message that was queued last is a bundle of acknowledgements, which leaves in the current visit. */
    BUNDLE_QUEUED,
    /** A change that this node sent has been delivered to its file system. */
    OWN_CHANGE_DELIVERED,
    /** Another node's change has been delivered to this node's file system. */
    OTHER_CHANGE_DELIVERED
}
