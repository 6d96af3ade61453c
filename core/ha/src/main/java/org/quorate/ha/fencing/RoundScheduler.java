package org.quorate.ha.fencing;

import java.util.Set;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.ManagerStatus;

/**
 * Shortens the rounds of a daemon while a failover may be under way. Rounds write to {@code /etc/pve}, so a calm cluster keeps Proxmox's
 * 10 s. Nothing here matters for safety.
 */
public final class RoundScheduler {
    private static final long CALM_POLL_MILLIS = 1000;
    private static final long HURRIED_POLL_MILLIS = 200;

    /** A poll only looks at the times of a few files, and writes nothing. */
    private static final long ADDRESS_POLL_MILLIS = 250;

    private static final long ANSWER_POLL_MILLIS = 50;
    private static final long ANSWER_MILLIS = 2_000;

    /** What a failover takes after the lease has ended. */
    private static final long AFTERMATH_MILLIS = 15_000;

    /** A small ring evicts a silent node within this time, after which a master may have to be replaced. */
    private static final long EVICTION_MILLIS = 10_000;

    /** The rounds become short this long before the lease of an absent node ends. */
    private static final long PRELUDE_MILLIS = 2_000;

    /** Without heartbeats, only the LRMs' next writes prove that a lease has ended, so the rounds around that moment are this short. */
    private static final long OBSERVATION_ROUND_MILLIS = 500;

    private final HaEnvironment env;
    private final LeaseMode leases;
    private final PartitionAuthority authority;
    private final long hurriedRoundMillis;
    private Set<Integer> heard = Set.of();
    private Set<Integer> renewing = Set.of();
    private long shortRoundsUntil;
    private long evictionExpectedUntil;
    private long observationsExpectedUntil;
    private long roundBeganAt;
    private long servicePollMillis = Long.MAX_VALUE;
    private long answerExpectedUntil;
    private long guardAskedAt;

    public RoundScheduler(HaEnvironment env, LeaseMode leases, PartitionAuthority authority, long hurriedRoundMillis) {
        this.env = env;
        this.leases = leases;
        this.authority = authority;
        this.hurriedRoundMillis = hurriedRoundMillis;
    }

    public void roundBegins(long now) {
        roundBeganAt = now;
    }

    /** Keeps the rounds short for a while, because something has changed that others will answer. */
    public void shortenRounds() {
        if (leases.isOn()) {
            shortRoundsUntil = Math.max(shortRoundsUntil, env.clock().monotonicMillis() + HaTimes.ROUND);
        }
    }

    /** Adapts the polls to the services of this status. Guests alone need none. */
    public void follow(ManagerStatus status) {
        servicePollMillis = Long.MAX_VALUE;
        status.services.forEach((sid, entry) -> {
            if (ServiceIds.isHostService(sid)) {
                servicePollMillis = Math.min(
                        servicePollMillis,
                        ResourceType.Trait.STATELESS.appliesTo(sid) ? ADDRESS_POLL_MILLIS : CALM_POLL_MILLIS);
                if (entry.state.isMove()) {
                    expectAnswer();
                }
            }
        });
    }

    /** Polls often for a moment, because the next step for a host service is about to follow. */
    public void expectAnswer() {
        answerExpectedUntil = env.clock().monotonicMillis() + ANSWER_MILLIS;
    }

    /** Returns how many milliseconds to wait before the next poll, or {@link Long#MAX_VALUE} if the regular rounds are enough. */
    public long pollMillis() {
        return env.clock().monotonicMillis() < answerExpectedUntil
                ? ANSWER_POLL_MILLIS
                : Math.min(servicePollMillis, guardPollMillis());
    }

    private long guardPollMillis() {
        if (!leases.isOn()) {
            return Long.MAX_VALUE;
        }
        return env.clock().monotonicMillis() < shortRoundsUntil ? HURRIED_POLL_MILLIS : CALM_POLL_MILLIS;
    }

    /** Asks the guard, and returns whether a round is due before its time. */
    public boolean isRoundDue() {
        boolean isEarly =
                pollMillis() < guardPollMillis() && env.clock().monotonicMillis() - guardAskedAt < guardPollMillis();
        if (!leases.isOn() || isEarly) {
            return false;
        }
        guardAskedAt = env.clock().monotonicMillis();
        GuardStatus guard = leases.poll().orElse(null);
        long now = env.clock().monotonicMillis();
        if (guard != null && !(heard.equals(guard.heard()) && renewing.equals(guard.renewing()))) {
            // Only a node that falls silent has a lease that must run out first.
            boolean isLoss =
                    !guard.heard().containsAll(heard) || !guard.renewing().containsAll(renewing);
            shortRoundsUntil = Math.max(shortRoundsUntil, now + (isLoss ? lossMillis(guard) : 0) + AFTERMATH_MILLIS);
            if (!guard.heard().containsAll(heard)) {
                evictionExpectedUntil = now + leases.stallMillis();
            }
            heard = guard.heard();
            renewing = guard.renewing();
        }
        if (now < evictionExpectedUntil && dependsOnFiles()) {
            // A large ring evicts the silent node long after its lease has ended.
            shortenRounds();
        }
        if (authority.needsReportsWithin(PRELUDE_MILLIS) && dependsOnFiles()) {
            // The master writes no new version during that wait, so the proof of an expiry can only begin after it.
            observationsExpectedUntil = now + HaTimes.IDLE_ROUND;
        }
        if (now < observationsExpectedUntil
                || env.view().members().keySet().stream().anyMatch(this::isLosingLease)) {
            shortenRounds();
            if (dependsOnFiles() && now - roundBeganAt >= OBSERVATION_ROUND_MILLIS) {
                return true;
            }
        }
        return now < shortRoundsUntil && hasShortRoundPassed();
    }

    /** Returns whether no guard answers, or that of a node in the ring does not. */
    private boolean dependsOnFiles() {
        return heard.isEmpty() || !leases.unheardPeers().isEmpty();
    }

    private long lossMillis(GuardStatus guard) {
        return leases.options().hasProxmoxTiming()
                ? EVICTION_MILLIS
                : Math.min(guard.leaseMillis(), leases.options().failoverSeconds() * 1000L + EVICTION_MILLIS);
    }

    private boolean isLosingLease(String node) {
        return !env.view().isPresent(node)
                && leases.remainingLease(node).stream().anyMatch(left -> Math.abs(left) <= PRELUDE_MILLIS);
    }

    /** Returns whether the last round began at least a short round ago. */
    public boolean hasShortRoundPassed() {
        return env.clock().monotonicMillis() - roundBeganAt >= hurriedRoundMillis;
    }
}
