package org.quorate.clusterfs.replication;

import java.util.List;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;

/**
 * Decides when a delivered message is applied. {@link ReplicationStateMachine} calls it at each step of an exchange. The defaults are pmxcfs's behavior,
 * which needs none of these steps. A method that fails makes the state machine leave the group.
 */
interface DeliveryPolicy {

    /** Returns the policy of pmxcfs: every message is applied when it is delivered. */
    static DeliveryPolicy agreed(ReplicationStateMachine machine, ReplicatedState replicatedState) {
        return new DeliveryPolicy() {
            @Override
            public void exchangeBegins() {
                machine.sendState(replicatedState.state());
            }

            @Override
            public void deliver(SyncMessageQueue.Held message) {
                machine.applyNow(message);
            }
        };
    }

    /** Returns whether even a member that is alone in the group waits for an exchange before it applies anything. */
    default boolean exchangesAlone() {
        return false;
    }

    default void membersChanged() {}

    /**
     * Is called after a membership change that leaves this process in the group.
     *
     * @param isAdmission whether it has just joined
     */
    default void groupFormed(boolean isAdmission) {}

    /** Is called when this process is out of the group although corosync runs. */
    default void left(boolean isEvicted) {}

    /** Is called when the membership has ended for any reason. */
    default void disconnected() {}

    /** Returns the absent nodes for which writes wait, because they may have newer files. */
    default List<Integer> newerFilesOn() {
        return List.of();
    }

    /** Returns why the witness does not end the wait for newer files, or an empty string. */
    default String witnessObjection() {
        return "";
    }

    /** Returns whether this member's exchange waits for the witness. */
    default boolean awaitsWitness() {
        return false;
    }

    /** Returns whether this member may send as soon as {@link #wake} has begun a term. */
    default boolean isDormant() {
        return false;
    }

    /** Is called when a caller has to wait. */
    default void wake() {}

    /** Returns whether all members are known to begin a new exchange whenever one of them asks for it. */
    default boolean mayRestartExchange() {
        return false;
    }

    /** Is called when the states have been requested. The policy sends this member's state, now or later. */
    void exchangeBegins();

    default void extensionReceived(CpgProcessId sender, DcdbExtensionMessage message) {}

    default void stateReceived(CpgProcessId sender, byte[] state) {}

    /** Is called when the leader's updates are complete and are about to be stored. */
    default void prepareTakeover() {}

    /** Is called when this member has the leader's state. */
    default void adoptLeader() {}

    /** Is called when all members have the leader's state. */
    default void allSynced() {}

    /** Is called at the point in the group's order at which the members take their checksums. */
    default void comparisonRequested() {}

    /** Is called before this member leaves, because its checksum differs from that of another. */
    default void checksumDiffers(CpgProcessId other) {}

    /** Handles a message in the group's order while this member is synced. */
    void deliver(SyncMessageQueue.Held message);

    /** Announces whether the next message has arrived together with later ones. {@link #endBatch} follows the last of them. */
    default void setMoreInBatch(boolean isMore) {}

    default void endBatch() {}

    /** Returns whether new messages may be sent, provided that all members are synced. */
    default boolean maySend() {
        return true;
    }

    /** Returns whether the policy's own storage works. It is checked before the group is joined. */
    default boolean mayJoin() {
        return true;
    }

    /** Returns whether messages are applied only after other members have acknowledged them, or may be once the exchange has ended. */
    default boolean mayBeSafe() {
        return false;
    }

    /** Returns whether this member has applied more or fewer messages than the others, so that their states cannot be compared. */
    default boolean isOutOfStep() {
        return false;
    }

    /**
     * Returns the members whose hello, or whose acknowledgement of the oldest message, is missing, in ascending order.
     */
    default List<CpgProcessId> awaited() {
        return List.of();
    }

    /** Answers the callers whose messages were delivered but not applied. The outcome of those messages is unknown. */
    default void giveUp() {}

    /** Is called when the ring or its quorum may have changed. */
    default void quorumChanged() {}

    /** Is called about once a second while this process is in the group or is joining it. */
    default void tick() {}
}
