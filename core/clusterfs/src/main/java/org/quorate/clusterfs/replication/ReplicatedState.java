package org.quorate.clusterfs.replication;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.Errno;

/** The state that the members of a group replicate (spec 60 §4.6, §5.1). */
public interface ReplicatedState {
    /** The services that the state machine offers to the replicated state during one of the calls below. */
    interface GroupContext {
        CpgProcessId self();

        /** Returns the members in ascending order. */
        List<CpgProcessId> members();

        /** Returns the lowest node ID of all members. */
        int lowestNodeId();

        /**
         * Sends an update in the current exchange. Returns false if sending failed.
         *
         * @param body as for {@link CpgGroupConnection#multicastLazily}
         */
        boolean sendUpdate(Supplier<byte[]> body);

        /** Announces in the current exchange that all updates have been sent. Returns false if sending failed. */
        boolean sendUpdateComplete();

        /** Sends a message for all members to apply. No caller waits for its result. */
        void send(int subtype, byte[] body);

        /** Returns the time of the current input. */
        ClockReading now();
    }

    /** Returns the encoded state that the other members will compare with theirs. */
    byte[] state();

    /**
     * Processes the states once all members have sent them. A leader sends its updates here.
     *
     * @param states in ascending order of member
     * @return the members that need no update, or empty to leave the group
     */
    Optional<Set<CpgProcessId>> processStates(List<MemberSyncState> states, GroupContext group);

    /**
     * Returns whether a group that {@link #processStates} chose to leave must not be rejoined until the process is
     * restarted.
     */
    default boolean isOver() {
        return false;
    }

    /** Processes an update from the leader. Returns false to leave the group. */
    boolean processUpdate(byte[] body);

    /**
     * Commits the updates once the leader has sent all of them. A member that can never commit them stops, because each
     * of its rejoins would make all other members wait.
     */
    DeliveryOutcome.Next commitUpdates(GroupContext group);

    /** Discards the data of the current exchange. */
    void dropExchange();

    /** Applies a message. */
    DeliveryOutcome deliver(CpgProcessId sender, PmxcfsMessage.Normal message, GroupContext group);

    /** Returns the error that a new caller gets if nothing can be changed now, or null if changes are possible. */
    default @Nullable Errno refusal() {
        return null;
    }

    /**
     * Returns whether a write that these members have applied may be acknowledged. If not, its caller is told that the
     * outcome is unknown.
     */
    default boolean isAcknowledged(List<CpgProcessId> members) {
        return true;
    }

    /**
     * Returns the IDs of the known nodes whose processes are needed in addition to these to acknowledge writes, in
     * ascending order.
     */
    default List<Integer> missing(List<CpgProcessId> members) {
        return List.of();
    }

    /**
     * Returns the member that sends updates in the current exchange or sent them in the last one, or empty if there is
     * none.
     */
    default Optional<CpgProcessId> leader() {
        return Optional.empty();
    }

    /** Returns whether the group may be joined. It is checked before each join. */
    default boolean mayJoin() {
        return true;
    }

    /** Returns the checksum of the whole state. Only the DCDB group calls this, for its periodic verification. */
    Checksum checksum();

    /** Is called when this member is in sync again. */
    void synced(GroupContext group);

    /** Is called when the membership has changed. */
    void membersChanged(List<CpgProcessId> members, GroupContext group);
}
