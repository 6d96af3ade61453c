package org.quorate.ha.lrm;

import org.quorate.ha.status.LrmState;

/** What {@link StateDecision} or {@link ExitDecision} asks of the LRM. After a {@link Step}, the LRM observes again and asks again. */
sealed interface Decision {
    /** Changes the state, and ends the decision. */
    record Enter(LrmState state) implements Decision {}

    /** Ends the decision. */
    enum Verdict implements Decision {
        /** The next round decides again. */
        WAIT,
        /** The LRM has dealt with its services, and may exit. */
        END
    }

    /** An action that succeeds or fails. One that runs the queue reads manager_status again, and succeeds if no job is left. */
    enum Step implements Decision {
        /** Stands for the last step before the first one. */
        START,
        /** Gets or renews the lease, or else the lock and the watchdog. */
        RENEW,
        /** Tells the master that the protection ends, and then ends it. Services may go on running. */
        RELEASE,
        /** Ends the protection without telling the master, and kills paused services. It fails if a service relies on the protection. */
        ABANDON,
        RUN_QUEUE,
        /** Runs the queue in order to release the protection afterwards. */
        DRAIN_QUEUE,
        /** Queues the master's orders, and runs the queue. */
        RUN_ORDERS,
        /** Queues a stop for each service of this node, and runs the queue. */
        RUN_STOPS,
        /** Runs only the stops of a shutdown, and notes what runs here for a master that rebuilds its status. */
        RUN_WITHOUT_STATUS,
        WRITE_STATUS,
        REPORT_FENCE_REQUEST,
        REPORT_DISARMING,
        REPORT_BLOCKED_EXIT,
        CHECK_QUORUM,
        /** Counts a round without a service or a job, and succeeds after {@link Lrm#MAX_IDLE_ROUNDS} in a row. */
        COUNT_IDLE_ROUND,
        RESET_IDLE_ROUNDS,
        /** Succeeds if the request to exit and the last change of state are both older than {@link Lrm#RESTART_PATIENCE_MILLIS}. */
        CHECK_EXIT_OVERDUE,
        /** Succeeds if the lock has been lost for longer than that. */
        CHECK_LOCK_OVERDUE,
        CHECK_SHUTDOWN_NEARLY_OVERDUE,
        CHECK_SHUTDOWN_OVERDUE
    }
}
