package org.quorate.ha.lrm;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;

/** Handles the lock and the watchdog as Proxmox's LRM does, which tells the master nothing about them (spec 75 §7.1). */
final class ProxmoxProtection implements Protection {
    private final HaEnvironment env;
    private final Function<@Nullable GuardReport, LrmStatus> status;
    private boolean open;

    ProxmoxProtection(HaEnvironment env, Function<@Nullable GuardReport, LrmStatus> status) {
        this.env = env;
        this.status = status;
    }

    @Override
    public boolean renew() {
        for (int attempt = 0; attempt < TRIES; attempt++) {
            if (attempt > 0) {
                env.clock().sleep(1000);
            }
            if (env.locks().take(Locks.agent(env.node())) != Locks.Outcome.REFUSED) {
                if (!open) {
                    env.watchdog().open();
                    open = true;
                }
                env.watchdog().update(env.clock().monotonicMillis());
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean hasOpenWatchdog() {
        return open;
    }

    @Override
    public boolean letGo() {
        env.locks().release(Locks.agent(env.node()));
        return abandon();
    }

    @Override
    public boolean abandon() {
        if (open) {
            open = false;
            env.watchdog().close();
        }
        return true;
    }

    @Override
    public boolean permits(Job job, ManagerStatus managerStatus) {
        return true;
    }

    @Override
    public void writeStatus() {
        env.store().writeLrmStatus(env.node(), status.apply(null));
    }
}
