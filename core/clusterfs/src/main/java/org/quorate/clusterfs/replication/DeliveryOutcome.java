package org.quorate.clusterfs.replication;

import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/**
 * The outcome of a delivered message.
 *
 * @param result the result for the caller, if the message was sent by this process
 * @param next how the member continues
 */
public record DeliveryOutcome(Result result, Next next) {
    /** How a member continues after a message. */
    public enum Next {
        CONTINUE,
        /** Leave the group and join it again. */
        REJOIN,
        /** Stop until the process is restarted. */
        STOP
    }

    public static DeliveryOutcome done(Result result) {
        return new DeliveryOutcome(result, Next.CONTINUE);
    }

    public static DeliveryOutcome rejoin(Errno errno) {
        return new DeliveryOutcome(Result.refused(errno), Next.REJOIN);
    }
}
