package org.quorate.ha.lrm;

import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;

/** The local resource manager (LRM) of one node, as the loop that runs it sees it. All methods must be called on one thread. */
public sealed interface LrmDaemon permits Lrm, ProxmoxLrm {
    /** Creates the LRM of the environment's policy. */
    static LrmDaemon of(HaEnvironment env, ResourceDriver driver, Workers workers) {
        return switch (env.policy()) {
            case SAFE -> new Lrm(env, driver, workers);
            case PROXMOX -> new ProxmoxLrm(env, driver, workers);
        };
    }

    /** Does one round, and returns the milliseconds to wait before the next one. */
    long round();

    /** Returns how many milliseconds of the wait after a round may pass before {@link #isRoundDue} is asked. */
    long pollMillis();

    /** Returns whether the next round is to begin before its time. */
    boolean isRoundDue();

    /** Asks the LRM to end once it has dealt with its services as the shutdown policy says (spec 75 §7.4). Only the first request counts. */
    void requestExit(ExitReason reason);

    /** Returns whether the LRM has ended. It then gets no further round. */
    boolean hasEnded();
}
