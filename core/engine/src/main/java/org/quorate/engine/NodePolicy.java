package org.quorate.engine;

import org.quorate.config.FailureDetectionSettings;
import org.quorate.config.TotemParameters;
import org.quorate.config.cmap.Cmap;
import org.quorate.knet.KnetPolicy;
import org.quorate.totem.TotemPolicy;

/**
 * The choices of a node that no configuration can change. Every running node uses the defaults. Only a replay overrides
 * them, to behave like the release that wrote a recording (docs/internals/architecture.md#recording-and-replay).
 */
public interface NodePolicy extends KnetPolicy, TotemPolicy {
    NodePolicy LIVE = new NodePolicy() {};

    /** Returns the parameters that Totem uses. {@code cmap} shows which keys are set. */
    default TotemParameters totem(TotemParameters configured, Cmap cmap) {
        return configured;
    }

    /** Returns the settings by which failures are detected. */
    default FailureDetectionSettings detection(FailureDetectionSettings configured) {
        return configured;
    }

    /** Returns whether the node takes part in exit notices. */
    default boolean hasExitNotices() {
        return true;
    }

    /**
     * Returns whether Totem acts on signs that this node cannot send: with {@code fast_recovery} on unanswered pings,
     * and without it on a lost commit token.
     */
    default boolean actsOnOneWayFaults() {
        return true;
    }

    /** Returns whether an unresponsive pmxcfs is evicted from its groups. */
    default boolean evictsPmxcfs() {
        return true;
    }

    /** Returns whether a full queue of control messages refuses requests instead of losing their messages. */
    default boolean keepsControlMessages() {
        return true;
    }

    /** Returns whether {@code auto_tie_breaker} moves in two steps, and the quorum lease covers a half that wins by it. */
    default boolean guardsTies() {
        return true;
    }

    /** Returns whether the extra information of corosync 3.2's QDevice is accepted without a warning. */
    default boolean knowsExtraInfo() {
        return true;
    }

    /** Returns whether a new ring leaves out the vote of a QDevice whose timeout has passed during a pause. */
    default boolean dropsExpiredDeviceVote() {
        return true;
    }

    /** Returns whether a node of two that waits for its peer goes on waiting after a reload. */
    default boolean waitsAcrossReload() {
        return true;
    }

    /** Returns whether the token carries the acknowledgements of pmxcfs. */
    default boolean carriesAcks() {
        return true;
    }
}
