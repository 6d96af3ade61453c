package org.quorate.ha.lrm;

import static org.quorate.ha.HaException.require;

import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.GuardState;

/**
 * Keeps the promise {@code armed}: the node is reset within {@link HaTimes#RESET_BOUND} of the last renewal of its agent lock before a
 * fence request. docs/internals/ha-fencing.md has the argument.
 */
final class LockProtection {
    /** A renewal that took longer is repeated, because Proxmox's watchdog-mux counts from the update and not from the renewal. */
    private static final long MAX_RENEWAL_MILLIS = 5000;

    private final HaEnvironment env;
    private final LocalServices services;
    private final StatusPublisher publisher;
    private final String lock;
    private boolean isOpen;

    LockProtection(HaEnvironment env, LocalServices services, StatusPublisher publisher) {
        this.env = env;
        this.services = services;
        this.publisher = publisher;
        lock = Locks.agent(env.node());
    }

    boolean hasOpenWatchdog() {
        return isOpen;
    }

    /**
     * Gets or renews the lock, and then opens or updates the watchdog.
     *
     * @throws HaException with the obstacle
     */
    void renew() {
        require(isOpen || env.watchdog().isAvailable(), "the node has no watchdog");
        require(env.view().isQuorate(), "the node has no quorum");
        publisher.requireAuthority();
        long start = env.clock().monotonicMillis();
        require(env.locks().take(lock) != Locks.Outcome.REFUSED, "the agent lock cannot be had");
        // The renewal is ordered after every fence request that was written before it, so this read misses none.
        publisher.requireNoFenceRequest();
        VoteStatus votes = publisher.requireAuthority();
        requireRecent(start);
        if (!isOpen) {
            env.watchdog().open();
            isOpen = true;
            env.event(HaEvent.Kind.WATCHDOG_ARMED, "", env.node(), "The LRM has opened its watchdog.");
        }
        env.watchdog().update(start);
        publisher.intend(votes.relaxation().isConfigured() ? GuardState.ARMED_WITHOUT_MAJORITY : GuardState.ARMED);
        if (!publisher.isPublished()) {
            requireRecent(start);
            publisher.write();
            require(publisher.isPublished(), "the partition lost its majority while the watchdog was being armed");
        }
    }

    private void requireRecent(long start) {
        require(env.clock().monotonicMillis() - start <= MAX_RENEWAL_MILLIS, "renewing the agent lock took too long");
    }

    /** Tells the master, closes the watchdog and releases the lock. Returns false if that is not safe yet. */
    boolean release() {
        if (isOpen) {
            try {
                publisher.requireLastingRelease();
                publisher.intend(GuardState.RELEASED);
                publisher.write();
            } catch (HaException failure) {
                env.log()
                        .warn("the watchdog stays open until the master can know that it is closed - "
                                + failure.getMessage());
            }
        }
        if (!abandon()) {
            return false;
        }
        env.locks().release(lock);
        return true;
    }

    /** Closes the watchdog without telling the master, and returns false if a service that may run relies on it. */
    boolean abandon() {
        try {
            if (isOpen && (!publisher.hasPromisedReset() || services.mayRun().isEmpty())) {
                publisher.retract();
                closeWatchdog();
            }
        } catch (HaException failure) {
            env.log().error("watchdog close failed - " + failure.getMessage());
        }
        return !isOpen;
    }

    /** Gives up the watchdog and the lock, once every master reads that the node has a lease. */
    void yieldToLease() {
        BrokenInvariantException.require(
                publisher.published().isLeased() && !publisher.hasPromisedReset(),
                "the watchdog of running services is closed only after the lease is published",
                publisher);
        closeWatchdog();
        env.locks().release(lock);
    }

    private void closeWatchdog() {
        BrokenInvariantException.require(
                !publisher.intended().isArmed() && !publisher.published().isArmed(),
                "the watchdog is not closed while jobs may begin under it",
                publisher);
        isOpen = false;
        env.watchdog().close();
        env.event(HaEvent.Kind.WATCHDOG_RELEASED, "", env.node(), "The LRM has closed its watchdog.");
    }
}
