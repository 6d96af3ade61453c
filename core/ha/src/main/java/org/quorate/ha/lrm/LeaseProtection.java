package org.quorate.ha.lrm;

import static org.quorate.ha.HaException.require;

import java.util.OptionalLong;
import org.quorate.ha.HaException;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;

/** Keeps the promise {@code leased}: the guard protects every service that may run here. docs/operating/ha-leases.md has the argument. */
final class LeaseProtection {
    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LocalServices services;
    private final LeaseHold lease;
    private final StatusPublisher publisher;

    LeaseProtection(
            HaEnvironment env,
            PartitionAuthority authority,
            LocalServices services,
            LeaseHold lease,
            StatusPublisher publisher) {
        this.env = env;
        this.authority = authority;
        this.services = services;
        this.lease = lease;
        this.publisher = publisher;
    }

    /**
     * Puts the services under a lease, or keeps them there.
     *
     * @return false if the node is not to use a lease, or the guard cannot get one
     * @throws HaException with any other obstacle
     */
    boolean renew() {
        if (!lease.isWanted()) {
            return false;
        }
        require(env.view().isQuorate(), "the node has no quorum");
        publisher.requireAuthority();
        OptionalLong since = lease.acquire(publisher::barrier);
        if (since.isEmpty()) {
            return false;
        }
        lease.run(publisher.barrier(), since.getAsLong());
        if (!publisher.published().isLeased()) {
            report("The services of " + env.node() + " are protected by a lease.");
        }
        publisher.intend(lease.promise());
        if (!publisher.isPublished()) {
            ManagerStatus _ = publisher.barrier();
        }
        if (publisher.published() == GuardState.LEASED_WITHOUT_RESET) {
            lease.configure(true);
        }
        return true;
    }

    /**
     * Ends the lease of a node that has opened its watchdog.
     *
     * @throws HaException if a master may still rely on the lease
     */
    void yieldToLock() {
        if (lease.protectsServices()) {
            lease.release(publisher.barrier());
            report("The services of " + env.node() + " are protected by a lock and the watchdog.");
        }
    }

    /** Tells the master, and ends the lease. Returns false if that is not safe yet. */
    boolean release() {
        if (!lease.protectsServices()) {
            return true;
        }
        try {
            if (lease.isContained()
                    && env.store().readManagerStatus().servicesOn(env.node()).isEmpty()) {
                return abandon();
            }
            require(!lease.hasUnlistedServices(), "no master has written its status");
            publisher.intend(GuardState.RELEASED);
            ManagerStatus current = publisher.barrier();
            require(authority.isHeld(env.view().votes()), "the partition has no majority");
            lease.release(current);
            report("The LRM of " + env.node() + " has ended its lease.");
            return true;
        } catch (HaException failure) {
            if (!lease.isContained() && abandon()) {
                return true;
            }
            env.log().warn("the lease goes on until the master can know that it has ended - " + failure.getMessage());
            return false;
        }
    }

    /** Ends the lease without telling the master, and returns false if a service may run. Frozen services are killed. */
    boolean abandon() {
        if (!lease.protectsServices()) {
            return true;
        }
        try {
            if (!lease.isContained()
                    && (lease.hasUnlistedServices() || !services.mayRun().isEmpty())) {
                return false;
            }
        } catch (HaException failure) {
            env.log().error("unable to find out which services run - " + failure.getMessage());
            return false;
        }
        if (publisher.intended().isLeased()) {
            publisher.retract();
        }
        return lease.discard();
    }

    private void report(String text) {
        env.event(HaEvent.Kind.LEASE, "", env.node(), text);
    }
}
