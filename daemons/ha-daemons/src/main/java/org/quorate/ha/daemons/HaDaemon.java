package org.quorate.ha.daemons;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.quorate.ha.crm.Crm;
import org.quorate.ha.daemons.linux.ThreadWorkers;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.lrm.Lrm;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;

/**
 * Runs the CRM and the LRM of one node, each on its own thread. It reaches the outside only through their environments,
 * so it needs neither root nor systemd.
 *
 * <p>The CRM always ends last, because the LRM needs a master to move its services or set their state. If either fails, the other
 * is asked to end, and the watchdog of the failed one stays as it was: if it is open, the node is reset.
 */
public final class HaDaemon {
    /** Why the daemons have ended. */
    public enum Outcome {
        /** They were asked to. */
        STOPPED,
        /** They had nothing to do. */
        IDLE,
        /** One of them has failed, and has logged why. */
        FAILED
    }

    private final RoundLoop crm;
    private final RoundLoop lrm;
    private final Runnable crmExit;
    private final Consumer<ExitReason> lrmExit;

    HaDaemon(RoundLoop crm, Runnable crmExit, RoundLoop lrm, Consumer<ExitReason> lrmExit) {
        this.crm = crm;
        this.crmExit = crmExit;
        this.lrm = lrm;
        this.lrmExit = lrmExit;
    }

    /** Creates the daemons. They wait between their rounds only through the clocks of their environments. */
    public static HaDaemon of(HaEnvironment ofCrm, HaEnvironment ofLrm, ResourceDriver driver) {
        Crm crm = new Crm(ofCrm);
        Lrm lrm = new Lrm(ofLrm, driver, new ThreadWorkers(ofLrm.log()));
        return new HaDaemon(
                new RoundLoop(
                        new RoundLoop.Daemon(crm::round, crm::hasEnded, crm::isIdle, crm::pollMillis, crm::isRoundDue),
                        ofCrm.clock(),
                        ofCrm.log()),
                crm::requestExit,
                new RoundLoop(
                        new RoundLoop.Daemon(lrm::round, lrm::hasEnded, lrm::isIdle, lrm::pollMillis, lrm::isRoundDue),
                        ofLrm.clock(),
                        ofLrm.log()),
                lrm::requestExit);
    }

    /** Asks the daemons to end, and returns at once. Any thread may call this, and only the first call counts. */
    public void requestExit(ExitReason reason) {
        lrm.requestExit(() -> lrmExit.accept(reason));
    }

    /**
     * Runs the LRM on the calling thread and the CRM on a new one, until both have ended.
     *
     * @param isNeeded is asked while both are idle, and ends them by returning false
     */
    public Outcome run(BooleanSupplier isNeeded) throws InterruptedException {
        AtomicBoolean hasCrmStopped = new AtomicBoolean();
        Thread crmThread = Thread.ofPlatform().daemon().name("crm").start(() -> {
            try {
                hasCrmStopped.set(crm.run(() -> false) == Outcome.STOPPED);
            } finally {
                requestExit(ExitReason.RESTART);
            }
        });
        Outcome outcome;
        try {
            outcome = lrm.run(() -> crm.isIdle() && !isNeeded.getAsBoolean());
        } finally {
            crm.requestExit(crmExit);
            crmThread.join();
        }
        return hasCrmStopped.get() ? outcome : Outcome.FAILED;
    }
}
