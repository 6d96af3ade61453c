package org.quorate.ha.lease;

import java.util.List;
import org.quorate.ha.StatusVersion;

/** What the manager asks of its node's guard. Each request is answered with a {@link GuardStatus}. Times are on the guard's clock. */
public sealed interface GuardRequest {
    /** Changes nothing but the newest version of manager_status that the guard knows of. */
    record Query(StatusVersion seen) implements GuardRequest {
        public Query() {
            this(StatusVersion.NONE);
        }
    }

    /**
     * Reports that the LRM has done a round in a working cluster.
     *
     * @param maySurrender whether the guard is to give the services up if no further report comes, and they need a manager
     * @param expected the services that are to run here
     * @param awaited the nodes for whose managers the master waits
     */
    record Progress(boolean maySurrender, List<String> expected, List<Integer> awaited) implements GuardRequest {}

    /** Kills the paused services, and ends the guarding. It is refused if the guard has resumed them meanwhile. */
    record Discard() implements GuardRequest {}

    /**
     * Sets the configuration.
     *
     * @param mayChangeVotes whether other votes are accepted while the guard has services. No master may rely on the lease then.
     */
    record Configure(GuardConfig config, boolean mayChangeVotes) implements GuardRequest {}

    /** Makes the guard ask for a lease for a few seconds. */
    record Acquire() implements GuardRequest {}

    /** Reports a lease that the LRM has got through the file system. */
    record Extend(long until) implements GuardRequest {}

    /**
     * Makes the guard keep its lease, and contain these services if it cannot. It is refused unless the lease has been held without
     * interruption since the given time. Paused services are resumed or killed.
     *
     * @param since a time before the LRM made sure that nobody has asked to fence the node
     */
    record Run(List<GuardedService> services, long since) implements GuardRequest {}

    /** Replaces the services of a guard in the phase {@code RUNNING}. */
    record Update(List<GuardedService> services) implements GuardRequest {}

    /** Ends the guarding. Services that run go on, and paused ones are resumed or killed. */
    record Release(List<GuardedService> services) implements GuardRequest {}
}
