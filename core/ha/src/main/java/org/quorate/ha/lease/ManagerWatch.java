package org.quorate.ha.lease;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaTimes;
import org.quorate.ha.StatusVersion;

/**
 * What a guard knows about the managers. A live guard is not a healthy node: when its own manager has stopped while a majority of the
 * others work, and the services need a manager, the guard surrenders them. When the managers are down everywhere, no guard does.
 */
final class ManagerWatch {
    /** A manager reports every 10 s, and the ring may stall for 15 s. */
    private static final long WORKING_MILLIS = 30_000;

    private static final long INSPECTION_MILLIS = 5_000;

    private StatusVersion newest = StatusVersion.NONE;
    private GuardRequest.@Nullable Progress progress;
    private long progressAt;
    private long servicesRanAt;
    private long nextInspection;

    /** The last time at which no majority of the other managers worked. */
    private long aloneAt;

    /** The last time at which no working manager waited for this node's. */
    private long unawaitedAt;

    /** From this time on, no service runs by a version that only an earlier process of this guard has known. */
    private long remembersFrom = Long.MAX_VALUE;

    StatusVersion newest() {
        return newest;
    }

    boolean remembers(long now) {
        return now >= remembersFrom;
    }

    /** Continues with what an earlier process remembered at its end. */
    void recall(StatusVersion version) {
        note(version);
        remembersFrom = Long.MIN_VALUE;
    }

    void note(StatusVersion seen) {
        newest = newest.max(seen);
    }

    Optional<GuardRequest.Progress> progress() {
        return Optional.ofNullable(progress);
    }

    void noteProgress(GuardRequest.Progress report, long now) {
        progress = report;
        progressAt = now;
    }

    void noteServicesRun(long now) {
        servicesRanAt = now;
    }

    private boolean isWorking(long now) {
        return progress != null && now - progressAt < WORKING_MILLIS;
    }

    Heartbeat.News newsFor(int peer, long now) {
        return new Heartbeat.News(
                newest, isWorking(now), progress != null && progress.awaited().contains(peer), remembers(now));
    }

    /** Takes note of what the peers that answer have said. */
    void observe(Map<Integer, Heartbeat.News> news, Roster roster, long now) {
        boolean hearsAll = news.size() == roster.members().size() - 1;
        // This guard has just started, and knows no version. An absent node may run services by a newer status than the
        // files have. Until all peers have answered, or such a node has lost its lease, an old backup could pass for
        // the newest.
        remembersFrom = Math.min(remembersFrom, hearsAll ? now : now + HaTimes.RESET_BOUND);
        List<Integer> working = new ArrayList<>();
        boolean isAwaited = false;
        for (Map.Entry<Integer, Heartbeat.News> peer : news.entrySet()) {
            if (peer.getValue().isManagerWorking()) {
                working.add(peer.getKey());
                isAwaited |= peer.getValue().isAwaited();
            }
        }
        // The managers are down on most nodes, for example after a bad upgrade. A surrender would then stop services
        // that nobody can recover. Of two nodes, the other one takes over by its fence device.
        boolean canTakeOver = !working.isEmpty()
                && (roster.isMajority(working) || roster.members().size() == 2);
        aloneAt = canTakeOver ? aloneAt : now;
        unawaitedAt = isAwaited ? unawaitedAt : now;
    }

    /** Returns those of the services that the host is to look at now, if a look is due. */
    Optional<List<GuardedService>> dueInspection(List<GuardedService> services, long now) {
        if (progress == null || !progress.maySurrender() || isWorking(now) || now < nextInspection) {
            return Optional.empty();
        }
        nextInspection = now + INSPECTION_MILLIS;
        Set<String> expected = new HashSet<>(progress.expected());
        return Optional.of(services.stream()
                .filter(service -> expected.contains(service.sid()))
                .toList());
    }

    /**
     * Returns whether a surrender follows unless the manager makes progress first.
     *
     * @param alive the services that have processes
     * @param since when the peers began to answer again
     */
    boolean isSurrenderPending(Set<String> alive, long since, long now) {
        // The first peer to answer restores the lease. The others get a moment to say that their managers work.
        return progress != null
                && progress.maySurrender()
                && !isWorking(now)
                && aloneAt <= since + LeaseTimes.FRESHNESS
                && !alive.containsAll(progress.expected());
    }

    /**
     * The node's disk or manager has died, but its guard is locked in memory and keeps the lease. A service that has crashed would then
     * stay down forever. Services that run, and for which no master waits, are left alone.
     */
    boolean mustSurrender(long now) {
        boolean needsManager = now - servicesRanAt > 4 * INSPECTION_MILLIS || now - unawaitedAt >= WORKING_MILLIS;
        return progress != null
                && progress.maySurrender()
                && now - progressAt >= HaTimes.CLIENT_TIMEOUT + HaTimes.ROUND
                && now - aloneAt >= WORKING_MILLIS
                && needsManager;
    }
}
