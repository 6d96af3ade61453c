package org.quorate.ha.crm;

import java.util.List;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.LockWatch;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.ManagerStatus;

/**
 * Replaces a lost master without waiting for its lock to expire. That is safe whenever the master has declared itself replaceable: it
 * then changes nothing but manager_status, and cannot write that once another CRM has claimed the term.
 */
final class MasterSuccession {
    /** A master renews its lock every 10 s, and a small ring may stall for 15 s. */
    private static final long SILENCE_MILLIS = 30_000;

    /** Each further CRM waits this much longer, so that two rarely replace each other. */
    private static final long TURN_MILLIS = 3_000;

    private final HaEnvironment env;
    private final LeaseMode leases;
    private final LockWatch locks;
    private final PartitionAuthority authority;
    private long lostSince = Long.MAX_VALUE;
    private List<String> present = List.of();

    /** When a node of the ring was last unheard, or was found to have left it. */
    private long stallSuspectedAt = Long.MIN_VALUE;

    MasterSuccession(HaEnvironment env, LeaseMode leases, LockWatch locks, PartitionAuthority authority) {
        this.env = env;
        this.leases = leases;
        this.locks = locks;
        this.authority = authority;
    }

    /** Removes the manager lock if its holder is lost and may be replaced. */
    void removeLockOfLostMaster() {
        try {
            if (!leases.isOn() || !isDue()) {
                return;
            }
            VoteStatus votes = env.view().votes();
            // A minority with lowered expected votes must not begin a term beside the majority's master. With two_node,
            // each side needs a master, because only a master switches the peer off.
            if (!votes.relaxation().isConfigured() && !authority.isHeld(votes)) {
                return;
            }
            lostSince = Long.MAX_VALUE;
            env.store()
                    .claimTerm(
                            env.node(), Round.newUid(env), env.view().members().keySet());
            // The master may have opened its watchdog to move a guest since the last look. Only after the claim can it
            // write nothing more, so only this read shows that it renames no file while its successor does.
            ManagerStatus last = env.store().readManagerStatus();
            if (last.isMasterReplaceable()) {
                env.log().notice("replacing the master on node '" + last.masterNode + "'");
                env.locks().remove(Locks.MASTER);
            }
        } catch (HaException failure) {
            env.log().warn("unable to replace the master - " + failure.getMessage());
        }
    }

    /**
     * No master can renew its lock while the ring evicts a node. If that counted as silence, all CRMs of a large cluster would replace
     * the master, and then each other, just when it is needed. An eviction that ended before the last renewal excuses nothing.
     */
    private long silenceMillis(LockWatch.Sighting lock) {
        return stallSuspectedAt >= lock.sinceMillis() ? longestSilenceMillis() : SILENCE_MILLIS;
    }

    private long longestSilenceMillis() {
        return Math.max(SILENCE_MILLIS, HaTimes.ROUND + leases.stallMillis() + HaTimes.IDLE_ROUND);
    }

    /** Looks at the lock first, so that a stall that is still going on never seems older than the renewal. */
    private LockWatch.Sighting observeLockAndRing() {
        LockWatch.Sighting lock = locks.observe(Locks.MASTER);
        List<String> before = present;
        present = env.view().members().keySet().stream()
                .filter(env.view()::isPresent)
                .toList();
        if (!before.stream().allMatch(env.view()::isPresent)
                || !leases.unheardPeers().isEmpty()) {
            stallSuspectedAt = env.clock().monotonicMillis();
        }
        return lock;
    }

    /**
     * Returns whether a stall of the ring may be why the lock looks abandoned. A CRM that asked for it would still be repeating its
     * request when its turn comes to replace the master.
     */
    boolean awaitsEviction() {
        if (!leases.isOn() || stallSuspectedAt == Long.MIN_VALUE || longestSilenceMillis() <= HaTimes.RESET_BOUND) {
            return false;
        }
        try {
            LockWatch.Sighting lock = observeLockAndRing();
            long age = env.clock().monotonicMillis() - lock.sinceMillis();
            return age >= HaTimes.RESET_BOUND
                    && age < silenceMillis(lock)
                    && !env.store().readTermHolder().orElse("").equals(env.node());
        } catch (HaException unreadable) {
            // The attempt to take the lock reports this.
            return false;
        }
    }

    /**
     * A node that rejoins has quorum a moment before its file system lists the others. If it took the master for lost, it would depose
     * a working one, and every wait for a proof would begin again. So a master whose guard answers gets the time of a straggler.
     */
    private boolean hasLeft(String master) {
        return !env.view().isPresent(master) && (!leases.isHeard(master) || authority.isAbsentFor(master, 0));
    }

    private boolean isDue() {
        ManagerStatus status = env.store().readManagerStatus();
        // The term names a new master before its first status does.
        String master = env.store().readTermHolder().orElse(env.node());
        LockWatch.Sighting lock = observeLockAndRing();
        long now = env.clock().monotonicMillis();
        // The master has died on this node, has left, or hangs on a node that stays in the ring. Without a successor,
        // no service would be recovered until its lock expires after two minutes.
        boolean isLost =
                master.equals(env.node()) || hasLeft(master) || now - lock.sinceMillis() >= silenceMillis(lock);
        // A free lock needs no removal. A master that is not replaceable may be paused in the middle of moving a guest,
        // so only its watchdog can end it.
        if (!isLost || lock.stamp().isEmpty() || !status.isMasterReplaceable()) {
            lostSince = Long.MAX_VALUE;
            return false;
        }
        lostSince = Math.min(lostSince, now);
        List<String> candidates =
                present.stream().filter(node -> !node.equals(master)).toList();
        // CRMs that claimed the term together would depose each other. One that finds its own node in the term has
        // either died as master, or lost a race that the winner is about to finish.
        int turn = master.equals(env.node()) ? 1 : Math.min(2, candidates.indexOf(env.node()));
        return now - lostSince >= turn * TURN_MILLIS;
    }
}
