package org.quorate.ha.lrm;

import java.util.List;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.status.LrmMode;

/**
 * How an LRM that is asked to end deals with its services (spec 75 §7.4).
 *
 * @param mode what the LRM asks of the master from now on
 */
record ExitPlan(LrmMode mode, boolean stopsServices) {
    /** The services stop and wait for their node, so that nothing fails over when the nodes come back one by one. */
    static final ExitPlan OF_CLUSTER = new ExitPlan(LrmMode.RESTART, true);

    /** Decides by the shutdown policy, and logs the decision. */
    static ExitPlan of(ExitReason reason, LrmMode present, HaEnvironment env) {
        HaLog log = env.log();
        String policy = env.settings().shutdownPolicy();
        if (!reason.isRestart()) {
            log.info("got shutdown request with shutdown policy '" + policy + "'");
        }
        if (!List.of("conditional", "freeze", "failover", "migrate").contains(policy)) {
            log.error("unknown shutdown policy '" + policy + "', fall back to conditional");
        }
        if (reason.isRestart()) {
            if (present == LrmMode.MAINTENANCE) {
                log.notice("Restarting LRM in maintenance mode may be delayed until all services are moved");
                return new ExitPlan(present, false);
            }
            log.info("restart LRM, freeze all services");
            return new ExitPlan(LrmMode.RESTART, false);
        }
        boolean migrates = policy.equals("migrate");
        String prefix = reason.word() + " LRM, ";
        if (present == LrmMode.MAINTENANCE) {
            log.info(prefix
                    + (migrates
                            ? "ignore maintenance policy, already in maintenance mode"
                            : "ignore " + policy + " policy as manual maintenance mode is enabled"));
            return new ExitPlan(present, !migrates);
        }
        if (migrates) {
            log.info(prefix + "doing maintenance, removing this node from active list");
            return new ExitPlan(LrmMode.MAINTENANCE, false);
        }
        if (policy.equals("freeze") || (!policy.equals("failover") && reason == ExitReason.REBOOT)) {
            log.info(prefix + "stop and freeze all services");
            return new ExitPlan(LrmMode.RESTART, true);
        }
        log.info("shutdown LRM, stop all services");
        return new ExitPlan(LrmMode.SHUTDOWN, true);
    }
}
