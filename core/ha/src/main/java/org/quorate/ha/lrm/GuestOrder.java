package org.quorate.ha.lrm;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.GuestStartup;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceState;

/**
 * Delays the starts of this node's guests, and their stops for a shutdown, by the {@link GuestStartup} of the guests on all nodes. It goes
 * by the results of the LRMs, because after a power loss manager_status still says that every guest runs. Nothing here matters for safety,
 * and every wait ends at the deadline of the option {@code guest-order}.
 */
final class GuestOrder {
    private static final int USUAL_STOP_SECONDS = 60;

    /** Where a guest is, and what the master wants of it. A guest waits, and is waited for, only until the deadline after a change. */
    private record Placement(String node, ServiceState state, boolean isNodePresent) {}

    private static final class Guest {
        final Placement placement;
        final long sinceMillis;

        /** The timestamp that the report of its node had then. That report may be from before a power loss. */
        final long oldReport;

        long upFromMillis = Long.MIN_VALUE;

        /** Whether this LRM has reported a successful start. */
        boolean isUp;

        Guest(Placement placement, long sinceMillis, long oldReport) {
            this.placement = placement;
            this.sinceMillis = sinceMillis;
            this.oldReport = oldReport;
        }
    }

    private final HaEnvironment env;
    private final Map<String, Guest> guests = new HashMap<>();

    /** What has been read since the last {@link #follow}. */
    private final Map<String, GuestStartup> startups = new HashMap<>();

    private final Map<String, LrmStatus> reports = new HashMap<>();
    private long deadlineMillis;
    private long stopsWaitUntil = Long.MIN_VALUE;
    private boolean stopsOnAllNodes;
    private long stopsBeganAt;
    private long stopsEndAt;

    GuestOrder(HaEnvironment env) {
        this.env = env;
    }

    /**
     * Takes note of a binding status. The time counts from the first call, which must wait until services may start.
     *
     * @param deadlineSeconds 0 if the option is off
     */
    void follow(ManagerStatus status, int deadlineSeconds) {
        deadlineMillis = deadlineSeconds * 1000L;
        startups.clear();
        reports.clear();
        guests.keySet().removeIf(sid -> deadlineSeconds == 0 || !status.services.containsKey(sid));
        status.services.forEach((sid, entry) -> {
            if (deadlineSeconds > 0 && !ServiceIds.isHostService(sid)) {
                Placement placement =
                        new Placement(entry.node, entry.state, env.view().isPresent(entry.node));
                Guest known = guests.get(sid);
                if (known == null || !known.placement.equals(placement)) {
                    guests.put(
                            sid,
                            new Guest(placement, now(), reportOf(entry.node).timestamp()));
                }
            }
        });
    }

    /** Returns whether a guest of this node waits for its turn, or may be waited for. */
    boolean isUnderWay() {
        return guests.values().stream().anyMatch(this::isStartingHere);
    }

    private boolean isStartingHere(Guest guest) {
        return isRecent(guest)
                && !guest.isUp
                && guest.placement.equals(new Placement(env.node(), ServiceState.STARTED, true));
    }

    private boolean isRecent(Guest guest) {
        return now() - guest.sinceMillis < deadlineMillis;
    }

    /** Returns whether the service must not be started yet, because a guest with a lower order is not up. */
    boolean holdsStart(String sid, Resources resources) {
        Guest own = guests.get(sid);
        return own != null
                && isStartingHere(own)
                && guests.entrySet().stream()
                        .anyMatch(other -> isAwaited(other.getKey(), other.getValue(), resources)
                                && startupOf(other.getKey()).order()
                                        < startupOf(sid).order());
    }

    private boolean isAwaited(String sid, Guest guest, Resources resources) {
        Resource resource = resources.bySid().get(sid);
        ServiceState state = guest.placement.state();
        if (!isRecent(guest)
                || resource == null
                || resource.state() != RequestedState.STARTED
                || state == ServiceState.ERROR
                || (state == ServiceState.MIGRATE && ServiceIds.migratesLive(sid))) {
            return false;
        }
        LrmStatus report = reportOf(guest.placement.node());
        return !guest.isUp
                && (report.timestamp() == guest.oldReport
                        || !report.startedServices().contains(sid));
    }

    /** Returns whether the start of the service is complete only when its check passes. */
    boolean awaitsCheck(String sid) {
        Guest guest = guests.get(sid);
        return guest != null && isStartingHere(guest) && startupOf(sid).hasOrder();
    }

    /** Returns the result of a job that was to start the service. Other LRMs take a success for "up", so that waits for the delay. */
    int noteStart(String sid, int exitCode, JobFindings findings) {
        Guest guest = guests.get(sid);
        if (guest == null || !isStartingHere(guest)) {
            return exitCode;
        }
        if (findings.hasStarted && startupOf(sid).hasOrder()) {
            guest.upFromMillis = now() + startupOf(sid).upSeconds() * 1000L;
        }
        guest.isUp = exitCode == JobResult.SUCCESS && now() >= guest.upFromMillis;
        return exitCode == JobResult.SUCCESS && !guest.isUp ? JobResult.WAITING : exitCode;
    }

    /**
     * Notes that the LRM stops its services for a shutdown.
     *
     * @param limitMillis how long all stops may take if the whole cluster shuts down, and otherwise empty
     */
    void beginShutdown(OptionalLong limitMillis) {
        stopsOnAllNodes = limitMillis.isPresent();
        stopsBeganAt = now();
        stopsEndAt = stopsBeganAt + limitMillis.orElse(0);
        stopsWaitUntil = now() + deadlineMillis;
    }

    /** Returns whether the whole cluster shuts down, so that no guest may wait for a worker. */
    boolean isClusterShuttingDown() {
        return stopsOnAllNodes;
    }

    /** Returns whether the job stops a guest within its share of a shutdown of the cluster, and so must end by force. */
    boolean hasShare(Job job) {
        return stopsOnAllNodes && job.uid().isEmpty() && !ServiceIds.isHostService(job.sid());
    }

    /** Returns whether the job is the stop of a guest for a shutdown. Its result is then reported under the id of the guest. */
    boolean isOrderedStop(Job job) {
        return job.uid().isEmpty() && stopsWaitUntil != Long.MIN_VALUE && guests.containsKey(job.sid());
    }

    /**
     * Returns whether the job must wait for the stop of a guest with a higher order. Without quorum, none does: the lease is running out.
     *
     * @param ownResults those of this LRM
     */
    boolean holdsStop(Job job, Map<String, JobResult> ownResults) {
        if (!isOrderedStop(job) || now() >= stopsWaitUntil || !env.view().isQuorate()) {
            return false;
        }
        // A guest of a higher order may hang beyond its share, or its node may. This one must still get its own.
        long ownMillis = (stopsEndAt - stopsBeganAt)
                * ordersUpTo(startupOf(job.sid()).order())
                / Math.max(1, ordersUpTo(Integer.MAX_VALUE));
        if (stopsOnAllNodes
                && stopsEndAt - now()
                        <= Math.max(
                                ownMillis - GuestStartup.FORCE_MILLIS,
                                GuestStartup.LEAST_STOP_MILLIS + GuestStartup.FORCE_MILLIS)) {
            return false;
        }
        return guests.entrySet().stream().anyMatch(other -> {
            String node = other.getValue().placement.node();
            boolean isOwn = node.equals(env.node());
            return (isOwn || (stopsOnAllNodes && env.view().isPresent(node)))
                    && !(isOwn ? ownResults : reportOf(node).results()).containsKey(other.getKey())
                    && startupOf(other.getKey()).order() > startupOf(job.sid()).order();
        });
    }

    /** Returns the job with the guest's own timeout if it is an ordered stop, and within its share of a shutdown of the cluster. */
    Job withTimeout(Job job) {
        GuestStartup startup = isOrderedStop(job) ? startupOf(job.sid()) : GuestStartup.parse("");
        OptionalInt seconds = startup.downSeconds();
        if (hasShare(job)) {
            seconds = OptionalInt.of(startup.stopSeconds(
                    USUAL_STOP_SECONDS, stopsEndAt - now(), Math.max(1, ordersUpTo(startup.order()))));
        }
        return seconds.isEmpty() || job.timeout() != null
                ? job
                : Job.stop(job.sid(), Integer.toString(seconds.getAsInt()));
    }

    private long ordersUpTo(int order) {
        return guests.entrySet().stream()
                .filter(each -> each.getValue().placement.state() != ServiceState.STOPPED
                        || startupOf(each.getKey()).order() == order)
                .map(each -> startupOf(each.getKey()).order())
                .filter(each -> each <= order)
                .distinct()
                .count();
    }

    private GuestStartup startupOf(String sid) {
        return startups.computeIfAbsent(sid, _ -> {
            String node = requireNonNull(guests.get(sid)).placement.node();
            return GuestStartup.parse(readOr("", () -> env.store().readGuest(sid, node)));
        });
    }

    private LrmStatus reportOf(String node) {
        return reports.computeIfAbsent(
                node, _ -> readOr(LrmStatus.MISSING, () -> env.store().readLrmStatus(node)));
    }

    /** One damaged file must not fail the jobs of all services. */
    private <T> T readOr(T missing, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (HaException failure) {
            env.log().warn("unable to check the order of the guests - " + failure.getMessage());
            return missing;
        }
    }

    private long now() {
        return env.clock().monotonicMillis();
    }
}
