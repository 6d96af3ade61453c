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
        // A master of Proxmox VE takes the expiry of the lock for a reset, so a node that cannot be reset takes no
        // lock.
        require(isOpen || env.watchdog().isAvailable(), "the node has no watchdog");
        require(env.view().isQuorate(), "the node has no quorum");
        publisher.requireAuthority();
        long start = env.clock().monotonicMillis();
        require(env.locks().take(lock) != Locks.Outcome.REFUSED, "the agent lock cannot be had");
        // The master asks to fence the node, and starts counting. If the LRM updated its watchdog after that, the
        // services would still run when the master recovers them. The renewal is ordered after every fence request that
        // was written before it, so this read misses none.
        publisher.requireNoFenceRequest();
        // Taking the lock can wait for a new ring. If that is a minority with lowered votes, the lock was renewed only
        // there, and the master of the majority goes on counting.
        VoteStatus votes = publisher.requireAuthority();
        requireRecent(start);
        if (!isOpen) {
            env.watchdog().open();
            isOpen = true;
            env.event(HaEvent.Kind.WATCHDOG_ARMED, "", env.node(), "The LRM has opened its watchdog.");
        }
        // The LRM may have been paused since the renewal. The master counts from the renewal, so the watchdog must too.
        env.watchdog().update(start);
        // With two_node, both sides of a partition have quorum and update their watchdogs, so neither may promise a
        // reset.
        publisher.intend(votes.relaxation().isConfigured() ? GuardState.ARMED_WITHOUT_MAJORITY : GuardState.ARMED);
        if (!publisher.isPublished()) {
            // After a long pause, the lock may have expired. The LRM would then report a protection that it no longer
            // has.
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
        // If the node were cut off right after it had closed the watchdog silently, the master would read "armed", wait
        // for a reset that never comes, and start the running services again. So the master is told first. If that
        // fails, the watchdog is closed only if nothing runs.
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
        // A master of Proxmox VE takes a free lock for a fenced node, so the lock is released last.
        env.locks().release(lock);
        return true;
    }

    /** Closes the watchdog without telling the master, and returns false if a service that may run relies on it. */
    boolean abandon() {
        try {
            // A master that may still read "armed" will take the services for ended. Without the reset, that is true
            // only if none runs.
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
