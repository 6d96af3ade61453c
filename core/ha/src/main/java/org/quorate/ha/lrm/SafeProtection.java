package org.quorate.ha.lrm;

import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * Keeps the promise on which the master relies: as long as lrm_status says {@code armed}, the node is reset within
 * {@link HaTimes#RESET_BOUND} of its last renewal before a fence request, and as long as it says {@code released}, nothing runs but what it lists. While it says {@code
 * leased}, the guard answers for every service. On a change between the two, the new promise is kept before it is written, and the old one
 * until the LRM has read after that write that there is no fence request. docs/operating/ha-fencing.md has the argument.
 */
final class SafeProtection implements Protection {
    /** A renewal that took longer is repeated, because Proxmox's multiplexer counts from the update and not from the renewal. */
    private static final long MAX_RENEWAL_MILLIS = 5000;

    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LocalServices services;
    private final LeaseHold lease;
    private final Function<@Nullable GuardReport, LrmStatus> status;
    private final String lock;
    private final long startedAtMillis;

    /** What the next write reports. */
    private GuardState intended = GuardState.RELEASED;

    /** What a master is certain to read. It is {@code RELEASED} whenever a write of that may have arrived. */
    private GuardState published = GuardState.RELEASED;

    /** Whether a master may still read {@code armed}, and take the node for reset after the bound. */
    private boolean promisedReset;

    private boolean open;
    private boolean hasWritten;

    /** Whether the guard answers for all services of the status whose jobs are about to begin. */
    private boolean isRegistered;

    private String reportedObstacle = "";

    SafeProtection(
            HaEnvironment env,
            PartitionAuthority authority,
            LocalServices services,
            LeaseHold lease,
            Function<@Nullable GuardReport, LrmStatus> status) {
        this.env = env;
        this.authority = authority;
        this.services = services;
        this.lease = lease;
        this.status = status;
        lock = Locks.agent(env.node());
        startedAtMillis = env.clock().monotonicMillis();
    }

    @Override
    public boolean renew() {
        String obstacle = "";
        for (int attempt = 0; attempt < TRIES; attempt++) {
            if (attempt > 0) {
                env.clock().sleep(1000);
            }
            try {
                boolean wasOpen = open;
                renewOnce();
                if (!reportedObstacle.isEmpty() && wasOpen) {
                    env.event(HaEvent.Kind.AGENT_LOCK_REGAINED, "", env.node(), "The LRM updates its watchdog again.");
                }
                reportedObstacle = "";
                return true;
            } catch (HaException failure) {
                obstacle = String.valueOf(failure.getMessage());
            }
        }
        if (!obstacle.equals(reportedObstacle)) {
            reportedObstacle = obstacle;
            env.log()
                    .warn((open ? "the watchdog is no longer updated: " : "no service is started on this node: ")
                            + obstacle);
            if (open) {
                env.event(
                        HaEvent.Kind.AGENT_LOCK_LOST,
                        "",
                        env.node(),
                        "The LRM no longer updates its watchdog: " + obstacle + ".");
            }
        }
        return false;
    }

    private void renewOnce() {
        // An open watchdog comes first, because it resets the node however the attempt to get a lease ends.
        if (!open && lease.isWanted() && renewLease()) {
            return;
        }
        if (lease.isStranded() && env.view().isQuorate() && abandonLease()) {
            env.log().warn("the node can get neither a lease nor a watchdog, so it gives up its services");
        }
        renewLock();
        if (!env.guard().equals(GuardLink.NONE)) {
            changeProtection();
        }
    }

    private void changeProtection() {
        try {
            if (lease.isWanted() && renewLease()) {
                closeWatchdog();
                env.locks().release(lock);
            } else if (lease.answersForServices()) {
                lease.release(barrier());
                env.event(
                        HaEvent.Kind.LEASE,
                        "",
                        env.node(),
                        "The services of " + env.node() + " are protected by a lock and the watchdog.");
            }
        } catch (HaException failure) {
            env.log().info("unable to change between lock and lease yet - " + failure.getMessage());
        }
    }

    /** Returns false if the guard cannot get a lease. */
    private boolean renewLease() {
        require(env.view().isQuorate(), "the node has no quorum");
        requireAuthority();
        OptionalLong since = lease.acquire(this::barrier);
        if (since.isEmpty()) {
            return false;
        }
        lease.run(barrier(), since.getAsLong());
        if (!published.isLeased()) {
            env.event(
                    HaEvent.Kind.LEASE, "", env.node(), "The services of " + env.node() + " are protected by a lease.");
        }
        intended = lease.promise();
        if (published != intended || open) {
            ManagerStatus _ = barrier();
        }
        if (published == GuardState.LEASED_WITHOUT_RESET) {
            lease.configure(true);
        }
        return true;
    }

    /** Writes lrm_status, and returns a status that has every fence request that was written before. */
    private ManagerStatus barrier() {
        writeStatus();
        ManagerStatus current = env.store().readManagerStatus();
        require(!current.requestsFencingOf(env.node()), "the master has asked to fence the node");
        requireAuthority();
        require(published == intended, "the partition lost its majority while the status was being written");
        return current;
    }

    private void renewLock() {
        require(open || env.watchdog().isAvailable(), "the node has no watchdog");
        require(env.view().isQuorate(), "the node has no quorum");
        requireAuthority();
        long start = env.clock().monotonicMillis();
        require(env.locks().take(lock) != Locks.Outcome.REFUSED, "the agent lock cannot be had");
        // The renewal is ordered after every fence request that the master wrote before it, so this read misses none of
        // those.
        require(
                !env.store().readManagerStatus().requestsFencingOf(env.node()),
                "the master has asked to fence the node");
        VoteStatus votes = requireAuthority();
        requireRecent(start);
        if (!open) {
            env.watchdog().open();
            open = true;
            env.event(HaEvent.Kind.WATCHDOG_ARMED, "", env.node(), "The LRM has opened its watchdog.");
        }
        env.watchdog().update(start);
        intended = votes.relaxation().isConfigured() ? GuardState.ARMED_WITHOUT_MAJORITY : GuardState.ARMED;
        if (published != intended) {
            requireRecent(start);
            writeStatus();
            require(published == intended, "the partition lost its majority while the watchdog was being armed");
        }
    }

    private void requireRecent(long start) {
        require(env.clock().monotonicMillis() - start <= MAX_RENEWAL_MILLIS, "renewing the agent lock took too long");
    }

    private VoteStatus requireAuthority() {
        VoteStatus votes = env.view().votes();
        boolean needsNoMajority =
                (published == GuardState.ARMED_WITHOUT_MAJORITY || published == GuardState.LEASED_WITHOUT_RESET)
                        && votes.relaxation().isConfigured();
        require(
                needsNoMajority || authority.isHeld(votes),
                "the partition has no majority of the configured votes; if the absent nodes are off, run 'ha-manager confirm-off' for each");
        return votes;
    }

    private static void require(boolean condition, String obstacle) {
        if (!condition) {
            throw new HaException(obstacle);
        }
    }

    @Override
    public void writeStatus() {
        if (!hasWritten && lease.answersForServices()) {
            // The guard has kept the promise of the previous LRM.
            intended = lease.promise();
        }
        GuardState state = intended;
        require(state != GuardState.RELEASED || !hasUnlistedServices(), "no master has written its status");
        if (state != published) {
            published = GuardState.RELEASED;
        }
        promisedReset |= state == GuardState.ARMED;
        SortedSet<String> running = state == GuardState.RELEASED ? services.mayRun() : new TreeSet<>();
        GuardReport report = new GuardReport(
                state,
                open || env.watchdog().isAvailable(),
                running,
                services.probes(),
                services.strays(),
                env.machine().bootId(),
                lease.report());
        require(
                hasWritten || running.isEmpty() || !isResetPending(),
                "the previous LRM died with its watchdog open, so the node is about to be reset");
        env.store().writeLrmStatus(env.node(), status.apply(report));
        hasWritten = true;
        // A write in a minority with lowered votes never reaches the master of the majority, so it changes no promise.
        boolean changes = state != published || (promisedReset && state != GuardState.ARMED);
        if (changes && authority.isHeld(env.view().votes())) {
            published = state;
            promisedReset = state == GuardState.ARMED;
        }
    }

    /** The predecessor's promise is still true, and replacing it would keep the master from recovering the services after the reset. */
    private boolean isResetPending() {
        if (env.clock().monotonicMillis() - startedAtMillis > HaTimes.RESET_BOUND) {
            return false;
        }
        GuardReport former = env.store().readLrmStatus(env.node()).guard();
        return former != null && former.state() == GuardState.ARMED;
    }

    @Override
    public boolean hasOpenWatchdog() {
        return open;
    }

    @Override
    public boolean letGo() {
        if (lease.answersForServices() && !releaseLease()) {
            return false;
        }
        if (!open) {
            env.locks().release(lock);
            return true;
        }
        intended = GuardState.RELEASED;
        try {
            writeStatus();
        } catch (HaException failure) {
            env.log()
                    .warn("the watchdog stays open until the master can know that it is closed - "
                            + failure.getMessage());
        }
        if (!abandon()) {
            return false;
        }
        env.locks().release(lock);
        return true;
    }

    /** Without manager_status, the LRM cannot say which of the guard's services run. */
    private boolean hasUnlistedServices() {
        return lease.answersForServices() && !lease.isContained() && env.store().readManagerStatus().masterNode == null;
    }

    private boolean releaseLease() {
        try {
            if (lease.isContained()
                    && env.store().readManagerStatus().servicesOn(env.node()).isEmpty()) {
                return abandonLease();
            }
            require(!hasUnlistedServices(), "no master has written its status");
            intended = GuardState.RELEASED;
            ManagerStatus current = barrier();
            require(authority.isHeld(env.view().votes()), "the partition has no majority");
            lease.release(current);
            env.event(HaEvent.Kind.LEASE, "", env.node(), "The LRM of " + env.node() + " has ended its lease.");
            return true;
        } catch (HaException failure) {
            if (!lease.isContained() && abandonLease()) {
                return true;
            }
            env.log().warn("the lease goes on until the master can know that it has ended - " + failure.getMessage());
            return false;
        }
    }

    /** Ends the lease without telling the master, which is safe if no service runs. */
    private boolean abandonLease() {
        try {
            if (!lease.isContained()
                    && (hasUnlistedServices() || !services.mayRun().isEmpty())) {
                return false;
            }
        } catch (HaException failure) {
            env.log().error("unable to find out which services run - " + failure.getMessage());
            return false;
        }
        if (intended.isLeased()) {
            intended = GuardState.RELEASED;
            published = GuardState.RELEASED;
        }
        return lease.discard();
    }

    private void closeWatchdog() {
        open = false;
        env.watchdog().close();
        env.event(HaEvent.Kind.WATCHDOG_RELEASED, "", env.node(), "The LRM has closed its watchdog.");
    }

    @Override
    public boolean abandon() {
        if (lease.answersForServices() && !abandonLease()) {
            return false;
        }
        if (!open) {
            return true;
        }
        try {
            if (promisedReset && !services.mayRun().isEmpty()) {
                return false;
            }
            intended = GuardState.RELEASED;
            published = GuardState.RELEASED;
            closeWatchdog();
        } catch (HaException failure) {
            env.log().error("watchdog close failed - " + failure.getMessage());
        }
        return !open;
    }

    @Override
    public void prepare(ManagerStatus managerStatus) {
        isRegistered = lease.answersForServices() && lease.register(managerStatus);
    }

    @Override
    public boolean permits(Job job, ManagerStatus managerStatus) {
        // A frozen service cannot be stopped, and the guard will kill or thaw it.
        if (job.uid().isEmpty() || lease.isContained()) {
            return !lease.isContained();
        }
        if ((intended.isLeased() || lease.answersForServices()) && !isRegistered) {
            return false;
        }
        ServiceEntry entry = managerStatus.services.get(job.sid());
        boolean current = entry != null && entry.uid.equals(job.uid()) && entry.node.equals(env.node());
        boolean suspended = managerStatus.disarm != null
                && managerStatus.disarm.ignoresServices()
                && !job.state().isMove();
        return current
                && !suspended
                && job.state() != ServiceState.FENCE
                && (!job.needsGuard()
                        || (published != GuardState.RELEASED && managerStatus.stateOf(env.node()) != NodeState.FENCE));
    }
}
