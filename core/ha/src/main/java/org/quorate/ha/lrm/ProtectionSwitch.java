package org.quorate.ha.lrm;

import java.util.function.Predicate;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.HaException;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * Protects the LRM's services by a lease if it can, and otherwise by a lock. On a change between the two, the new promise is kept before
 * it is written, and the old one until the LRM has read after that write that there is no fence request.
 */
final class ProtectionSwitch {
    private final HaEnvironment env;
    private final GuardClient guard;
    private final StatusPublisher publisher;
    private final LockProtection lock;
    private final LeaseProtection lease;
    private String reportedObstacle = "";

    ProtectionSwitch(
            HaEnvironment env,
            PartitionAuthority authority,
            LocalServices services,
            GuardClient guard,
            StatusPublisher publisher) {
        this.env = env;
        this.guard = guard;
        this.publisher = publisher;
        lock = new LockProtection(env, services, publisher);
        lease = new LeaseProtection(env, authority, services, guard, publisher);
    }

    /** Tries for up to five seconds to get or to renew a protection. */
    boolean renew() {
        String obstacle = "";
        for (int attempt = 0; attempt < Locks.TRIES; attempt++) {
            if (attempt > 0) {
                env.clock().sleep(1000);
            }
            try {
                boolean wasOpen = lock.hasOpenWatchdog();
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
            report(obstacle);
        }
        return false;
    }

    private void report(String obstacle) {
        reportedObstacle = obstacle;
        if (lock.hasOpenWatchdog()) {
            env.log().warn("the watchdog is no longer updated: " + obstacle);
            env.event(
                    HaEvent.Kind.AGENT_LOCK_LOST,
                    "",
                    env.node(),
                    "The LRM no longer updates its watchdog: " + obstacle + ".");
        } else {
            env.log().warn("no service is started on this node: " + obstacle);
        }
    }

    private void renewOnce() {
        // An open watchdog is updated first. If the LRM tried for a lease instead, and that kept failing, the watchdog
        // would reset a healthy node.
        if (!lock.hasOpenWatchdog()) {
            if (lease.renew()) {
                return;
            }
        }
        // The node is back in the cluster, but can get no protection under which its paused services could continue.
        // They would stay paused, and the master would wait for them. Once they are killed, it can recover them
        // elsewhere.
        if (guard.isStranded() && env.view().isQuorate()) {
            if (lease.abandon()) {
                env.log().warn("the node can get neither a lease nor a watchdog, so it gives up its services");
            }
        }
        lock.renew();
        // The watchdog is updated now, so the lease can begin or end without a moment in which nothing protects the
        // services.
        try {
            if (lease.renew()) {
                lock.yieldToLease();
            } else {
                lease.yieldToLock();
            }
        } catch (HaException failure) {
            env.log().info("unable to change between lock and lease yet - " + failure.getMessage());
        }
    }

    /** Tells the master, and ends the protection. Returns false if that is not safe yet. */
    boolean release() {
        // If the lease cannot end, the LRM goes on. A node that is changing to the lock then still needs its watchdog.
        if (!lease.release()) {
            return false;
        }
        return lock.release();
    }

    /** Ends the protection without telling the master, and returns false if a service may still rely on it. */
    boolean abandon() {
        if (!lease.abandon()) {
            return false;
        }
        return lock.abandon();
    }

    /** Returns whether the guard alone protects the services, so that the end of the LRM resets nothing. */
    boolean isLeaseOnly() {
        return guard.protectsServices() && !lock.hasOpenWatchdog();
    }

    /** Gives the guard the services of this status, and returns which jobs may begin by it. */
    Predicate<Job> permitsBy(ManagerStatus status) {
        // The guard contains only the services that it knows. One that started before it was registered would run on
        // when the node is cut off, while the master recovers it. A guard that was restarted knows none, whatever was
        // promised.
        boolean isCovered = guard.protectsServices()
                ? guard.register(status)
                : !publisher.intended().isLeased();
        // A paused service cannot be stopped, and the guard will kill or resume it. The LRM's own stops have no uid.
        // They start nothing, so they need no protection.
        return job -> !guard.isContained() && (job.uid().isEmpty() || (isCovered && permits(job, status)));
    }

    private boolean permits(Job job, ManagerStatus status) {
        ServiceEntry entry = status.services.get(job.sid());
        // The job has waited for a worker, and the master has meanwhile withdrawn the order or given the service to
        // another node.
        boolean isCurrent = entry != null && entry.uid.equals(job.uid()) && entry.node.equals(env.node());
        // HA is disarmed, and the operator now starts and stops the services by hand. An old order would undo that.
        boolean isSuspended = status.disarm != null
                && status.disarm.ignoresServices()
                && !job.state().isMove();
        // A master that reads "released", or is fencing this node, may start the service elsewhere without waiting for
        // this start.
        boolean isPromised =
                publisher.published() != GuardState.RELEASED && status.stateOf(env.node()) != NodeState.FENCE;
        boolean isPermitted =
                isCurrent && !isSuspended && job.state() != ServiceState.FENCE && (!job.needsGuard() || isPromised);
        BrokenInvariantException.require(
                !isPermitted || !job.needsGuard() || lock.hasOpenWatchdog() || guard.protectsServices(),
                "a service starts only under a watchdog or a lease",
                publisher);
        return isPermitted;
    }

    /** Checks what must hold between two rounds. */
    void checkInvariants() {
        BrokenInvariantException.require(
                lock.hasOpenWatchdog()
                        || !(publisher.intended().isArmed()
                                || publisher.published().isArmed()),
                "lrm_status says armed only while the watchdog is open",
                publisher);
        BrokenInvariantException.require(
                publisher.published() != GuardState.ARMED || publisher.hasPromisedReset(),
                "the LRM remembers each reset that it has promised",
                publisher);
    }
}
