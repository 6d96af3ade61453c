package org.quorate.ha.lrm;

import static org.quorate.ha.HaException.require;

import java.util.OptionalLong;
import org.quorate.ha.HaException;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;

/** Keeps the promise {@code leased}: the guard protects every service that may run here. docs/internals/ha-leases.md has the argument. */
final class LeaseProtection {
    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LocalServices services;
    private final GuardClient lease;
    private final StatusPublisher publisher;

    LeaseProtection(
            HaEnvironment env,
            PartitionAuthority authority,
            LocalServices services,
            GuardClient lease,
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
        // A node goes back to Proxmox's manager, and waits only for the leases that it sees. A lease that began after
        // that would be unknown to the new master, so the LRM first reads the reports that would announce the change.
        if (!lease.isRunning()) {
            lease.readSkippedReports();
        }
        if (!lease.isWanted()) {
            keepLeaseUntilLocked();
            return false;
        }
        require(env.view().isQuorate(), "the node has no quorum");
        publisher.requireAuthority();
        OptionalLong since = lease.acquire(this::extend);
        if (since.isEmpty()) {
            return false;
        }
        if (continuesUnchanged()) {
            return true;
        }
        // The node was cut off, its lease ended, and the master is recovering its services. A new lease alone must not
        // let them continue. The write is ordered after the master's fence request, so the read after it finds the
        // request.
        StatusReader.Reading reading = publisher.writeAndRead();
        if (!reading.isBinding()) {
            // An old file can hide that request. It does no harm only to services that have run under the lease all
            // along.
            require(lease.isRunning() && publisher.published().isLeased(), "manager_status is out of date");
            return true;
        }
        // The guard gets the services before the master reads "leased". Otherwise a node that is cut off in between
        // would keep running what the master recovers when the lease ends.
        lease.run(reading.status(), since.getAsLong());
        if (!publisher.published().isLeased()) {
            report("The services of " + env.node() + " are protected by a lease.");
        }
        publisher.intend(lease.leasedState());
        if (!publisher.isPublished()) {
            ManagerStatus _ = publisher.barrier();
        }
        // No master takes the end of this lease for a proof, so the guard may now change its votes or drop a bad
        // watchdog.
        if (publisher.published() == GuardState.LEASED_WITHOUT_RESET) {
            lease.configure(true);
        }
        return true;
    }

    /**
     * A guard that still runs the services has had the lease ever since the barrier that let them run, so nobody can have taken them over.
     * Another barrier would prove nothing more.
     */
    private boolean continuesUnchanged() {
        if (lease.leasedState() != GuardState.LEASED
                || !publisher.hasLastWritten(GuardState.LEASED)
                || !lease.hasReportedProgress()) {
            return false;
        }
        StatusReader.Reading reading = publisher.requireNoFenceRequest();
        return reading.isBinding() && lease.covers(reading.status());
    }

    /** The change to a lock can take a while. If too few guards answer meanwhile, the guard would contain healthy services. */
    private void keepLeaseUntilLocked() {
        if (lease.needsExtension() && env.view().isQuorate()) {
            extend();
        }
    }

    private void extend() {
        // If the absent nodes could form a majority that never sees this write, their master would not wait for the
        // extension. The write itself can wait for a new ring, so this is checked again after it.
        if (areWritesBinding()) {
            lease.extend(() -> {
                boolean isBinding = publisher.writeAndRead().isBinding();
                require(
                        (isBinding || lease.isRunning()) && areWritesBinding(),
                        "the files cannot extend the lease now");
            });
        }
    }

    private boolean areWritesBinding() {
        env.view().refresh();
        return authority.areWritesBinding(env.view().votes());
    }

    /**
     * Ends the lease of a node that has opened its watchdog.
     *
     * @throws HaException if a master may still rely on the lease
     */
    void yieldToLock() {
        if (lease.protectsServices()) {
            // A master that has read "leased" and asked to fence the node would recover the services as soon as the
            // lease is given back. So the lease stays until "armed" is written, and no fence request has preceded it.
            StatusReader.Reading reading = publisher.writeAndRead();
            require(reading.isBinding() || lease.isRunning(), "manager_status is out of date");
            // An outdated status must not resume what the guard may have paused just now.
            lease.release(reading.isBinding() ? reading.status() : new ManagerStatus());
            report("The services of " + env.node() + " are protected by a lock and the watchdog.");
        }
    }

    /** Tells the master, and ends the lease. Returns false if that is not safe yet. */
    boolean release() {
        if (!lease.protectsServices()) {
            return true;
        }
        try {
            // Without a status, neither the report nor the guard would have the right list of the services that go on.
            require(!lease.hasUnlistedServices(), "manager_status is missing or out of date");
            // The master has recovered all services elsewhere. What is paused here is an old instance, and must be
            // killed.
            if (lease.isContained()
                    && env.store().readManagerStatus().servicesOn(env.node()).isEmpty()) {
                return abandon();
            }

            // The services run on after the release. A master that still read "leased" would start them again as soon
            // as the lease is given back. So "released" must reach every future master first. The ring can change
            // during that write, so the conditions are checked again after it.
            publisher.requireLastingRelease();
            publisher.intend(GuardState.RELEASED);
            ManagerStatus current = publisher.barrier();
            publisher.requireLastingRelease();
            require(authority.isHeld(env.view().votes()), "the partition has no majority");
            lease.release(current);
            report("The LRM of " + env.node() + " has ended its lease.");
            return true;
        } catch (HaException failure) {
            // The master cannot be told. That does no harm if nothing runs. Paused services are kept, because they may
            // yet continue.
            if (!lease.isContained()) {
                if (abandon()) {
                    return true;
                }
            }
            env.log().warn("the lease goes on until the master can know that it has ended - " + failure.getMessage());
            return false;
        }
    }

    /** Ends the lease without telling the master, and returns false if a service may run. Paused services are killed. */
    boolean abandon() {
        if (!lease.protectsServices()) {
            return true;
        }
        try {
            // The master takes the end of the lease for the end of the services, and would start a running one again.
            if (!lease.isContained() && !services.mayRun().isEmpty()) {
                return false;
            }
        } catch (HaException failure) {
            env.log().error("unable to find out which services run - " + failure.getMessage());
            return false;
        }
        // No job may begin under the promise that ends here. A promise of the lock is still kept, and stays.
        if (publisher.intended().isLeased()) {
            publisher.retract();
        }
        return lease.discard();
    }

    private void report(String text) {
        env.event(HaEvent.Kind.LEASE, "", env.node(), text);
    }
}
