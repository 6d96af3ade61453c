package org.quorate.ha.crm;

import org.quorate.ha.HaException;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.LockWatch;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.spi.HaEnvironment;

/** Runs a master's rounds without a lock or a watchdog. The environment must be a copy of the cluster that nothing else uses. */
public final class DryRun {
    private final HaEnvironment env;
    private final Master master;

    public DryRun(HaEnvironment env) {
        this.env = env;
        LeaseMode leases = new LeaseMode(env);
        StatusReader.Reading reading = new StatusReader(env, leases).read();
        HaException.require(reading.isBinding(), "the master is rebuilding its status; try again when it is done");
        PartitionAuthority authority = new PartitionAuthority(env, leases);
        master = new Master(env, new LockWatch(env), authority, leases, reading);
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
