package org.quorate.ha.lrm;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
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

    /** When a service's state is unknown in this many rounds in a row, the master is told, so that the operator sees an error. */
    private static final int MAX_FAILED_QUERIES = 12;

    private static final class Slot {
        final Job job;
        int waits;
        int maxRestart;

        @Nullable
        Supplier<OptionalInt> outcome;

        Slot(Job job, int waits) {
            this.job = job;
            this.waits = waits;
        }
    }

    private final HaEnvironment env;
    private final ResourceAgent agent;
    private final Workers workers;
    private final SortedMap<String, Slot> waiting = new TreeMap<>();
    private final SortedMap<String, Slot> begun = new TreeMap<>();
    private final SortedMap<String, JobResult> results = new TreeMap<>();
    private final Map<String, Integer> retries = new HashMap<>();
    private final Map<String, Integer> failedQueries = new HashMap<>();
    private boolean stopFailed;
    private boolean newResult;

    JobQueue(HaEnvironment env, ResourceDriver driver, Workers workers) {
        this.env = env;
        this.workers = workers;
        agent = new ResourceAgent(env.node(), env.policy(), driver, env.log());
    }

    SortedMap<String, JobResult> results() {
        return new TreeMap<>(results);
    }

    boolean isEmpty() {
        return waiting.isEmpty() && begun.isEmpty();
    }

    /** Returns the services on which a worker is busy. */
    Set<String> busyServices() {
        return begun.keySet();
    }

    /** Returns whether a stop on the LRM's own initiative has failed since {@link #forgetFailedStops}. */
    boolean hasFailedStop() {
        return stopFailed;
    }

    void forgetFailedStops() {
        stopFailed = false;
    }

    /** Queues the job in place of a waiting one of its service. */
    void add(Job job) {
        // Proxmox drops a job whose service is busy, even the stop for a shutdown.
        if (!begun.containsKey(job.sid()) || (job.uid().isEmpty() && env.isSafe())) {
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
            if (!passive
                    && filter.test(entry)
                    && !entry.uid.isEmpty()
                    && (!results.containsKey(entry.uid) || entry.state == ServiceState.STOPPED)) {
                add(Job.of(sid, entry));
            }
        });
    }

    /**
     * Begins and collects jobs for a while, and returns whether none is left.
     *
     * @param permitted drops a waiting job if it is false for it
     * @throws HaException if the configuration cannot be read
     */
    boolean run(ManagerStatus status, Predicate<Job> permitted) {
        long deadline = env.clock().monotonicMillis() + RUN_MILLIS;
        Resources resources = env.store().readResources();
        int maxWorkers = env.settings().maxWorkers();
        waiting.values().removeIf(slot -> !permitted.test(slot.job));
        List<Slot> order = new ArrayList<>(waiting.values());
        order.sort(Comparator.comparingInt(slot -> -slot.waits));
        Deque<Slot> next = new ArrayDeque<>(order);
        while (true) {
            collect();
            long left = deadline - env.clock().monotonicMillis();
            if (left <= 0 || (next.isEmpty() && begun.isEmpty())) {
                break;
            }
            if (next.isEmpty() || begun.size() >= maxWorkers) {
                workers.awaitAny(left);
            } else {
                Slot slot = next.remove();
                if (!begun.containsKey(slot.job.sid())) {
                    begin(slot, resources.bySid().get(slot.job.sid()));
                }
            }
        }
        waiting.values().forEach(slot -> slot.waits++);
        if (newResult) {
            results.keySet()
                    .retainAll(status.services.values().stream()
                            .map(entry -> entry.uid)
                            .collect(Collectors.toSet()));
            newResult = false;
        }
        return isEmpty();
    }

    private void begin(Slot slot, @Nullable Resource resource) {
        waiting.remove(slot.job.sid());
        // The operator may act on a service as soon as it is ignored or removed, before the master has dropped its
        // entry.
        if (env.isSafe() && (resource == null || !resource.isManaged())) {
            return;
        }
        begun.put(slot.job.sid(), slot);
        slot.maxRestart = resource == null ? 0 : resource.maxRestart();
        slot.outcome = workers.begin(() -> agent.execute(slot.job, resource));
    }

    private void collect() {
        for (Slot slot : List.copyOf(begun.values())) {
            requireNonNull(slot.outcome).get().ifPresent(exitCode -> {
                begun.remove(slot.job.sid());
                finish(slot.job, exitCode, slot.maxRestart);
            });
        }
    }

    private void finish(Job job, int exitCode, int maxRestart) {
        String sid = job.sid();
        if (job.uid().isEmpty()) {
            stopFailed |= exitCode != JobResult.SUCCESS;
            return;
        }
        // Without a result, the next round tries again. Proxmox reports it, and its master then gives up a service that
        // still runs, because one query of its state has failed.
        boolean mayRepeat = exitCode == JobResult.NOT_EXECUTED && !job.state().isMove() && env.isSafe();
        if (mayRepeat && failedQueries.merge(sid, 1, Integer::sum) < MAX_FAILED_QUERIES) {
            return;
        }
        failedQueries.remove(sid);
        if (job.state() == ServiceState.STARTED && exitCode == JobResult.FAILURE) {
            int count = retries.getOrDefault(sid, 0);
            if (count < maxRestart) {
                retries.put(sid, count + 1);
                env.log().warn("restart policy: retry number " + (count + 1) + " for service '" + sid + "'");
                return;
            }
            env.log().error("unable to start service " + sid + " on local node after " + count + " retries");
            retries.remove(sid);
        } else if (job.state() == ServiceState.STARTED && exitCode == JobResult.SUCCESS) {
            retries.remove(sid);
        }
        results.put(job.uid(), new JobResult(sid, job.state().word(), exitCode));
        newResult = true;
    }
}
