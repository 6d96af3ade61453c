package org.quorate.client.replicated;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import org.quorate.client.FencingToken;

/**
 * State that all members have alike: it depends on nothing but what it is told, in the same order everywhere. Called by one thread at a time,
 * under the {@link Replica}'s lock.
 */
interface Machine {
    /** The answer to an operation that was meant to do nothing. */
    byte DONE = 1;

    /**
     * Does an operation.
     *
     * @param token greater than all before, everywhere
     * @return for the one who asked
     */
    byte apply(Session sender, byte[] operation, FencingToken token);

    /**
     * Operations count from now on, with these members.
     *
     * @param token as above
     */
    void begin(List<Session> present, FencingToken token);

    /** Every member has done all operations up to this version, so no later state lacks them. */
    default void confirm(FencingToken version) {}

    void write(DataOutputStream out) throws IOException;

    /** Takes the state that {@link #write} wrote in place of its own. */
    void read(DataInputStream in) throws IOException;
}
