package org.quorate.clusterfs.replication;

import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/**
 * The outcome of a delivered message.
 *
 * @param result the result for the caller, if the message was sent by this process
 * @param next how the member continues
 */
public record Delivery(Result result, Next next) {
    /** How a member continues after a message. */
    public enum Next {
        CONTINUE,
        /** Leave the group and join it again. */
        REJOIN,
        /** Stop until the process is restarted. */
        STOP
    }

    public static Delivery done(Result result) {
        return new Delivery(result, Next.CONTINUE);
    }

    public static Delivery rejoin(Errno errno) {
        return new Delivery(Result.refused(errno), Next.REJOIN);
    }
}
