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
        if (!lease.isRunning()) {
            // A node that goes back to Proxmox's manager waits only for the leases that it sees,
            // so no new one may begin.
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
        StatusReader.Reading reading = publisher.writeAndRead();
        if (!reading.isBinding()) {
            require(lease.isRunning() && publisher.published().isLeased(), "manager_status is out of date");
            return true;
        }
        lease.run(reading.status(), since.getAsLong());
        if (!publisher.published().isLeased()) {
            report("The services of " + env.node() + " are protected by a lease.");
        }
        publisher.intend(lease.leasedState());
        if (!publisher.isPublished()) {
            ManagerStatus _ = publisher.barrier();
        }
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

    /** The change to a lock can take a while, and the services depend on the lease until then. */
    private void keepLeaseUntilLocked() {
        if (lease.needsExtension() && env.view().isQuorate()) {
            extend();
        }
    }

    private void extend() {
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
            require(!lease.hasUnlistedServices(), "manager_status is missing or out of date");
            if (lease.isContained()
                    && env.store().readManagerStatus().servicesOn(env.node()).isEmpty()) {
                return abandon();
            }

            publisher.requireLastingRelease();
            publisher.intend(GuardState.RELEASED);
            ManagerStatus current = publisher.barrier();
            publisher.requireLastingRelease();
            require(authority.isHeld(env.view().votes()), "the partition has no majority");
            lease.release(current);
            report("The LRM of " + env.node() + " has ended its lease.");
            return true;
        } catch (HaException failure) {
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
            if (!lease.isContained() && !services.mayRun().isEmpty()) {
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
