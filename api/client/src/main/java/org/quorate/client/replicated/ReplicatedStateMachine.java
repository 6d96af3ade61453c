package org.quorate.client.replicated;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.quorate.client.FencingToken;

/**
 * A deterministic state machine that is identical on all members, because it depends only on its inputs, which have the
 * same order everywhere. It is called by one thread at a time, under the {@link StateMachineReplica}'s lock.
 */
interface ReplicatedStateMachine {
    /** The result of an operation that succeeded, and of an empty operation. */
    byte DONE = 1;

    /**
     * Applies an operation.
     *
     * @param token a token that is greater than all earlier ones on any member
     * @return the result for the member that submitted the operation
     */
    byte apply(MemberIncarnation sender, byte[] operation, FencingToken token);

    /**
     * Signals that operations take effect from now on, with the given members.
     *
     * @param token a token that is greater than all earlier ones on any member
     */
    void begin(List<MemberIncarnation> present, FencingToken token);

    /** Signals that every member has applied all operations up to this version, so that no later state lacks them. */
    default void confirm(FencingToken version) {}

    void write(DataOutputStream out) throws IOException;

    /** Replaces the state with one that {@link #write} wrote. */
    void read(DataInputStream in) throws IOException;
}
