package org.quorate.ha.crm;

import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.LockWatch;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;

/** Runs a master's rounds without a lock or a watchdog. The environment must be a copy of the cluster that nothing else uses. */
public final class DryRun {
    private final HaEnvironment env;
    private final Master master;

    public DryRun(HaEnvironment env) {
        this.env = env;
        master = new Master(env, new LockWatch(env), new PartitionAuthority(env), new LeaseMode(env));
    }

    /**
     * Does one round.
     *
     * @throws HaException if a file is damaged
     */
    public void round() {
        master.round(env.clock().monotonicMillis(), true);
    }
}
