package org.quorate.ha.lrm;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** The LRM's jobs, at most one for each service, and their results (spec 75 §7.5). */
final class JobQueue {
    /** What is not done after this time goes on into the next round, so that the lock is renewed in time. */
    private static final long RUN_MILLIS = 8000;

    /** How often a run that can be cut short asks whether it should be. */
    private static final long POLL_MILLIS = 250;

    /** When a service's state is unknown in this many rounds in a row, the master is told, so that the operator sees an error. */
    private static final int MAX_FAILED_QUERIES = 12;

    /** The limit of datacenter.cfg is meant for guests, whose migrations must not hold up the move of an address. */
    private static final int MAX_HOST_WORKERS = 32;

    /** The causes of failed moves must fit into lrm_status, even while no master collects the results. */
    private static final int MAX_CAUSES = 64;

    private static final int MAX_CAUSE_LENGTH = 600;

    /** A series of jobs that could not find out the state of their service. */
    private record FailedQueries(int count, long sinceMillis) {}

    private static final class Slot {
        final Job job;
        int waits;
        int maxRestart;
        String group = "";
        ServiceHealth.Plan plan = ServiceHealth.Plan.START;
        int generation;
        final JobFindings findings = new JobFindings();

        /** Whether a round has begun since the job ended. */
        boolean hasHadRound;

        @Nullable
        Supplier<OptionalInt> outcome;

        Slot(Job job, int waits) {
            this.job = job;
            this.waits = waits;
        }

        boolean hasEnded() {
            return requireNonNull(outcome).get().isPresent();
        }
    }

    private final HaEnvironment env;
    private final ResourceAgent agent;
    private final Workers workers;
    private final SortedMap<String, Slot> waiting = new TreeMap<>();
    private final SortedMap<String, Slot> begun = new TreeMap<>();
    private final SortedMap<String, JobResult> results = new TreeMap<>();

    /** The orders to start that are carried out once more, although they have a result. */
    private final Set<String> repeated = new HashSet<>();

    private final Map<String, Integer> retries = new HashMap<>();
    private final Map<String, FailedQueries> failedQueries = new HashMap<>();
    private final GuestMonitor guests;
    private final HealthMonitor health;
    private final GuestOrder guestOrder;
    private boolean hasNews;
    private boolean stopFailed;
    private boolean newResult;

    JobQueue(HaEnvironment env, ResourceDriver driver, Workers workers) {
        this.env = env;
        this.workers = workers;
        agent = new ResourceAgent(env.node(), env.policy(), driver, env.log(), env.clock());
        health = new HealthMonitor(env, agent, workers);
        guests = new GuestMonitor(env, driver, workers);
        guestOrder = new GuestOrder(env);
    }

    GuestOrder guestOrder() {
        return guestOrder;
    }

    HealthMonitor health() {
        return health;
    }

    /** Advances the health checks, and returns whether a host service has needed a round since {@link #beginRound}. */
    boolean poll() {
        guests.poll(begun.keySet());
        hasNews |= health.poll(Stream.concat(waiting.values().stream(), begun.values().stream())
                .map(slot -> slot.group)
                .collect(Collectors.toSet()));
        return hasNews;
    }

    /** Notes that a round begins, and returns whether a host service has asked for it. */
    boolean beginRound() {
        begun.values().forEach(slot -> slot.hasHadRound = slot.hasEnded());
        boolean had = hasNews;
        hasNews = false;
        return had;
    }

    SortedMap<String, JobResult> results() {
        return new TreeMap<>(results);
    }

    GuestMonitor guests() {
        return guests;
    }

    boolean isEmpty() {
        return waiting.isEmpty() && begun.isEmpty();
    }

    /** Returns the services on which a worker is busy. */
    Set<String> busyServices() {
        return begun.keySet();
    }

    boolean hasRunningJob() {
        return begun.values().stream().anyMatch(slot -> !slot.hasEnded());
    }

    /** Returns whether a job has ended since the last run. One that a round could not collect waits for the next regular round. */
    boolean hasFinishedJob() {
        return begun.values().stream().anyMatch(slot -> slot.hasEnded() && !slot.hasHadRound);
    }

    /** Returns whether a stop on the LRM's own initiative has failed since {@link #forgetFailedStops}. */
    boolean hasFailedStop() {
        return stopFailed;
    }

    void forgetFailedStops() {
        stopFailed = false;
    }

    /** Checks the started services again. A guest may have died in the outage, and a master that hangs gives no new order for it. */
    void repeatStarts() {
        repeated.clear();
        results.forEach((uid, result) -> {
            if (result.state().equals(ServiceState.STARTED.word()) && result.exitCode() == JobResult.SUCCESS) {
                repeated.add(uid);
            }
        });
    }

    /** Queues the job in place of a waiting one of its service. */
    void add(Job job) {
        // Proxmox drops a job whose service is busy, even the stop for a shutdown. A service that is just starting
        // would then still run when the LRM closes its watchdog.
        if (!begun.containsKey(job.sid())
                || (job.uid().isEmpty() && env.policy().completesTransitions())) {
            Slot former = waiting.get(job.sid());
            waiting.put(job.sid(), new Slot(job, former == null ? 0 : former.waits));
        }
    }

    /** Queues what the master asks of this node, as far as the filter accepts it. */
    void fill(ManagerStatus status, Predicate<ServiceEntry> filter) {
        retries.keySet().retainAll(status.services.keySet());
        failedQueries.keySet().retainAll(status.services.keySet());

        status.servicesOn(env.node()).forEach((sid, entry) -> {
            boolean passive = entry.state == ServiceState.RECOVERY
                    || entry.state == ServiceState.FREEZE
                    || entry.state == ServiceState.REQUEST_START;
            if (!passive && filter.test(entry) && !entry.uid.isEmpty() && needsJob(sid, entry)) {
                add(Job.of(sid, entry));
            }
        });
    }

    private boolean needsJob(String sid, ServiceEntry entry) {
        ServiceHealth service = health.of(sid).orElse(null);
        if (service != null && entry.state == ServiceState.STARTED) {
            return !service.isInBackoff() && (service.wantsJob() || isOpen(entry.uid));
        }
        return isOpen(entry.uid) || entry.state == ServiceState.STOPPED;
    }

    private boolean isOpen(String uid) {
        JobResult result = results.get(uid);
        return result == null || result.exitCode() == JobResult.WAITING || repeated.contains(uid);
    }

    /**
     * Begins and collects jobs for a while, and returns whether none is left.
     *
     * @param permitted drops a waiting job if it is false for it
     * @param isUrgent tells whether the run is to end early; null if it never is
     * @throws HaException if the configuration cannot be read
     */
    boolean run(ManagerStatus status, Predicate<Job> permitted, @Nullable BooleanSupplier isUrgent) {
        long deadline = env.clock().monotonicMillis() + RUN_MILLIS;
        Resources resources = env.store().readResources();
        int maxWorkers = guestOrder.isClusterShuttingDown()
                ? Integer.MAX_VALUE
                : env.settings().maxWorkers();
        waiting.values().removeIf(slot -> !permitted.test(slot.job));
        List<Slot> order = new ArrayList<>(waiting.values());
        order.removeIf(slot -> guestOrder.holdsStop(slot.job, results));
        order.forEach(slot -> slot.group = resources.order().ruleOf(slot.job.sid()));
        order.sort(Comparator.<Slot>comparingInt(slot -> -slot.waits)
                .thenComparingInt(slot ->
                        resources.order().depth(slot.job.sid()) * (slot.job.state() == ServiceState.STARTED ? 1 : -1)));
        Deque<Slot> next = new ArrayDeque<>(order);
        while (true) {
            collect();
            long left = deadline - env.clock().monotonicMillis();
            if (left <= 0 || (next.isEmpty() && begun.isEmpty())) {
                break;
            }
            Slot slot = takeNext(next, maxWorkers);
            if (slot != null) {
                begin(slot, status, resources);
            } else if (!begun.isEmpty() || !next.isEmpty()) {
                workers.awaitAny(isUrgent == null ? left : Math.min(left, POLL_MILLIS));
                // Quick jobs follow each other at once, which saves a round for each member of a group.
                if (isUrgent != null
                        && isUrgent.getAsBoolean()
                        && !(hasFinishedJob() && RUN_MILLIS - left < POLL_MILLIS)) {
                    deadline = Long.MIN_VALUE / 2;
                }
            }
        }
        waiting.values().forEach(slot -> slot.waits++);
        if (newResult) {
            Set<String> uids =
                    status.services.values().stream().map(entry -> entry.uid).collect(Collectors.toSet());
            results.keySet().removeIf(key -> !uids.contains(key) && !status.services.containsKey(key));
            newResult = false;
        }
        return isEmpty();
    }

    /** The services of a group start and stop each other, so only one of them has a worker at a time. */
    private @Nullable Slot takeNext(Deque<Slot> next, int maxGuestWorkers) {
        long hostWorkers =
                begun.keySet().stream().filter(ServiceIds::isHostService).count();
        Predicate<String> hasWorker = sid -> ServiceIds.isHostService(sid)
                ? hostWorkers < MAX_HOST_WORKERS
                : begun.size() - hostWorkers < maxGuestWorkers;
        for (Iterator<Slot> slots = next.iterator(); slots.hasNext(); ) {
            Slot slot = slots.next();
            if (begun.containsKey(slot.job.sid())) {
                slots.remove();
            } else if (hasWorker.test(slot.job.sid())
                    && begun.values().stream().noneMatch(busy -> busy.group.equals(slot.group))
                    && !health.isMonitoring(slot.group)) {
                slots.remove();
                return slot;
            }
        }
        return null;
    }

    private void begin(Slot slot, ManagerStatus status, Resources resources) {
        Resource resource = resources.bySid().get(slot.job.sid());
        waiting.remove(slot.job.sid());
        // The operator may act on a service as soon as it is ignored or removed, before the master has dropped its
        // entry.
        if (env.policy().skipsRemovedServices() && (resource == null || !resource.isManaged())) {
            return;
        }
        BrokenInvariantException.require(
                !begun.containsKey(slot.job.sid()), "a service has one job at a time", slot.job);
        begun.put(slot.job.sid(), slot);
        slot.maxRestart = resource == null ? 0 : resource.maxRestart();
        health.of(slot.job.sid()).ifPresent(service -> {
            if (slot.job.state() != ServiceState.STARTED) {
                service.unwatch();
            }
            slot.plan = service.plan();
            slot.generation = service.generation();
        });
        JobContext context = JobContext.of(
                slot.job.sid(),
                env.node(),
                status,
                resources,
                guestOrder,
                slot.plan,
                guests.hungAtIo(slot.job.sid()),
                slot.findings);
        Job job = guestOrder.withTimeout(slot.job);
        // Proxmox VE forces a VM at the timeout by itself, but only gives a container up.
        boolean forces = guestOrder.hasShare(job);
        slot.outcome = workers.begin(() -> {
            int result = agent.execute(job, resource, context);
            return forces && result != JobResult.SUCCESS
                    ? agent.execute(Job.stop(job.sid(), "0"), resource, context)
                    : result;
        });
    }

    private void collect() {
        for (Slot slot : List.copyOf(begun.values())) {
            requireNonNull(slot.outcome).get().ifPresent(exitCode -> {
                begun.remove(slot.job.sid());
                slot.findings.stoppedDependents.forEach(sid -> health.of(sid).ifPresent(ServiceHealth::unwatch));
                boolean isStart = slot.job.state() == ServiceState.STARTED;
                finish(slot, isStart ? guestOrder.noteStart(slot.job.sid(), exitCode, slot.findings) : exitCode);
            });
        }
    }

    private void finish(Slot slot, int exitCode) {
        Job job = slot.job;
        String sid = job.sid();
        if (job.uid().isEmpty()) {
            stopFailed |= exitCode != JobResult.SUCCESS;
            if (guestOrder.isOrderedStop(job)) {
                results.put(sid, new JobResult(sid, job.state().word(), exitCode, ""));
            }
            return;
        }
        guests.noteJob(sid, slot.findings);
        // Without a result, the next round tries again. Proxmox reports it, and its master then gives up a service that
        // still runs, because one query of its state has failed.
        boolean mayRepeat = exitCode == JobResult.NOT_EXECUTED
                && !job.state().isMove()
                && env.policy().retriesFailedReads();
        if (mayRepeat && repeatsQuery(sid)) {
            return;
        }
        failedQueries.remove(sid);
        ServiceHealth service = health.of(sid).orElse(null);
        if (job.state() != ServiceState.STARTED) {
            hasNews |= service != null && (job.state().isMove() || job.state() == ServiceState.REQUEST_STOP);
        } else if (service == null
                ? retriesGuest(sid, exitCode, slot.maxRestart)
                : !isReported(slot, service, exitCode)) {
            return;
        }
        repeated.remove(job.uid());
        results.put(job.uid(), new JobResult(sid, job.state().word(), exitCode, causeOf(slot, exitCode)));
        newResult = true;
    }

    private String causeOf(Slot slot, int exitCode) {
        String problem = slot.findings.problem;
        boolean isReported = slot.job.state().isMove()
                && exitCode != JobResult.SUCCESS
                && results.values().stream()
                                .filter(each -> !each.cause().isEmpty())
                                .count()
                        < MAX_CAUSES;
        return isReported ? problem.substring(0, Math.min(problem.length(), MAX_CAUSE_LENGTH)) : "";
    }

    /** Counts a failed query, and returns whether it is repeated. Early rounds do not shorten the time that regular ones would take. */
    private boolean repeatsQuery(String sid) {
        long now = env.clock().monotonicMillis();
        FailedQueries series = failedQueries.merge(
                sid,
                new FailedQueries(1, now),
                (former, _) -> new FailedQueries(former.count() + 1, former.sinceMillis()));
        return series.count() < MAX_FAILED_QUERIES
                || now - series.sinceMillis() < (MAX_FAILED_QUERIES - 1) * HaTimes.ROUND;
    }

    /** Applies the policy of host services, and returns whether the master gets the result. */
    private boolean isReported(Slot slot, ServiceHealth service, int exitCode) {
        if (slot.generation != service.generation()) {
            return exitCode == JobResult.SUCCESS;
        }
        boolean isReported = service.noteJob(slot.plan, exitCode, slot.findings);
        hasNews |= slot.generation != service.generation()
                && (exitCode == JobResult.SUCCESS || exitCode == JobResult.FAILURE);
        return isReported;
    }

    /** Applies Proxmox's restart policy, and returns whether the next round starts the service again. */
    private boolean retriesGuest(String sid, int exitCode, int maxRestart) {
        if (exitCode == JobResult.FAILURE) {
            int count = retries.getOrDefault(sid, 0);
            if (count < maxRestart) {
                retries.put(sid, count + 1);
                env.log().warn("restart policy: retry number " + (count + 1) + " for service '" + sid + "'");
                return true;
            }
            env.log().error("unable to start service " + sid + " on local node after " + count + " retries");
            retries.remove(sid);
        } else if (exitCode == JobResult.SUCCESS) {
            retries.remove(sid);
        }
        return false;
    }
}
