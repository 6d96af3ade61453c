package org.quorate.ha.lrm;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.PartitionAuthority;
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
 * {@link HaTimes#RESET_BOUND} of its last renewal before a fence request, and as long as it says {@code released}, nothing runs but what
 * it lists. docs/operating/ha-fencing.md has the argument.
 */
final class SafeGuard implements Guard {
    /** A renewal that took longer is repeated, because Proxmox's multiplexer counts from the update and not from the renewal. */
    private static final long MAX_RENEWAL_MILLIS = 5000;

    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LocalServices services;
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
    private String reportedObstacle = "";

    SafeGuard(
            HaEnvironment env,
            PartitionAuthority authority,
            LocalServices services,
            Function<@Nullable GuardReport, LrmStatus> status) {
        this.env = env;
        this.authority = authority;
        this.services = services;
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
        boolean needsNoMajority = published == GuardState.ARMED_WITHOUT_MAJORITY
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
        GuardState state = intended;
        if (state != published) {
            published = GuardState.RELEASED;
        }
        promisedReset |= state == GuardState.ARMED;
        SortedSet<String> running = state == GuardState.RELEASED ? services.mayRun() : new TreeSet<>();
        GuardReport report = new GuardReport(
                state, open || env.watchdog().isAvailable(), running, services.probes(), services.strays());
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
    public boolean letGo() {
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

    @Override
    public boolean abandon() {
        if (!open) {
            return true;
        }
        try {
            if (promisedReset && !services.mayRun().isEmpty()) {
                return false;
            }
            intended = GuardState.RELEASED;
            published = GuardState.RELEASED;
            open = false;
            env.watchdog().close();
            env.event(HaEvent.Kind.WATCHDOG_RELEASED, "", env.node(), "The LRM has closed its watchdog.");
        } catch (HaException failure) {
            env.log().error("watchdog close failed - " + failure.getMessage());
        }
        return !open;
    }

    @Override
    public boolean permits(Job job, ManagerStatus managerStatus) {
        if (job.uid().isEmpty()) {
            return true;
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
