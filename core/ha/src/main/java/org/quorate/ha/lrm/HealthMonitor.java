package org.quorate.ha.lrm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceType.Trait;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.StartOrder;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;

/**
 * Checks this node's host services between the rounds, and asks for a round when one needs a job. It touches no file of the cluster, and
 * starts and stops nothing.
 */
final class HealthMonitor {
    /** The standby nodes must know of a failed switch before the node with the address has counted its failed checks. */
    private static final long OBSTACLE_INTERVAL_MILLIS = 500;

    /** Further checks wait for the next poll. */
    private static final int MAX_CONCURRENT_CHECKS = 64;

    private record Check(ServiceHealth service, int generation, Supplier<OptionalInt> outcome) {}

    private final HaEnvironment env;
    private final ResourceAgent agent;
    private final Workers workers;
    private final SortedMap<String, ServiceHealth> services = new TreeMap<>();
    private final SortedMap<String, Check> checks = new TreeMap<>();
    private StartOrder order = new StartOrder(new TreeMap<>());
    private SortedMap<String, FailureReport> reported = new TreeMap<>();
    private long obstaclesDueAt = Long.MIN_VALUE;

    HealthMonitor(HaEnvironment env, ResourceAgent agent, Workers workers) {
        this.env = env;
        this.agent = agent;
        this.workers = workers;
    }

    static boolean isChecked(Resource resource) {
        return resource.isDefined()
                && (resource.options().check() != null || Trait.BUILT_IN_CHECK.appliesTo(resource.sid()));
    }

    /** Takes note of a binding status and of the configuration. */
    void follow(ManagerStatus status, Resources resources) {
        order = resources.order();
        Set<String> managed = new HashSet<>();
        status.services.forEach((sid, entry) -> {
            Resource resource = resources.bySid().get(sid);
            if (resource != null && resource.isManaged() && resource.isDefined() && ServiceIds.isHostService(sid)) {
                managed.add(sid);
                services.computeIfAbsent(sid, _ -> new ServiceHealth(env, resource))
                        .follow(resource, entry);
            }
        });
        services.keySet().retainAll(managed);
    }

    /** Returns the health of a host service. A guest has none. */
    Optional<ServiceHealth> of(String sid) {
        return Optional.ofNullable(services.get(sid));
    }

    /** Ends the checks until each service has had its next job. What the guard does to a service is not a failure of that service. */
    void suspend() {
        services.values().forEach(ServiceHealth::unwatch);
    }

    /** Returns whether a new uid of the entry is to be answered at once. */
    boolean owesResult(String sid, ServiceEntry entry) {
        return of(sid).filter(service -> service.owesResult(entry)).isPresent();
    }

    /** Returns whether an OCF agent of the group is being run. Agents expect one action at a time. */
    boolean isMonitoring(String group) {
        return checks.entrySet().stream()
                .anyMatch(each -> Trait.EXCLUSIVE_CHECK.appliesTo(each.getKey())
                        && order.ruleOf(each.getKey()).equals(group)
                        && each.getValue().outcome().get().isEmpty());
    }

    /** Returns the failures for the next write of lrm_status. They are no news afterwards, so a failing write is not repeated at each poll. */
    SortedMap<String, FailureReport> takeReport() {
        reported = new TreeMap<>();
        services.forEach((sid, service) -> service.report().ifPresent(report -> reported.put(sid, report)));
        return reported;
    }

    /**
     * Collects and begins checks, and returns whether something new needs a round.
     *
     * @param busyGroups the groups that have a job, by {@link StartOrder#ruleOf}
     */
    boolean poll(Set<String> busyGroups) {
        boolean hasNews = collectChecks();
        findObstacles();
        List<ServiceHealth> due = new ArrayList<>();
        for (ServiceHealth service : services.values()) {
            String sid = service.resource().sid();
            if (!checks.containsKey(sid) && (busyGroups.isEmpty() || !busyGroups.contains(order.ruleOf(sid)))) {
                hasNews |= service.advance();
                if (service.isCheckDue() || service.isExitPollDue()) {
                    due.add(service);
                }
            }
        }
        hasNews |= !due.isEmpty() && beginChecks(due);
        SortedMap<String, FailureReport> former = reported;
        return !former.equals(takeReport()) || hasNews;
    }

    private boolean collectChecks() {
        boolean hasNews = false;
        for (Check check : List.copyOf(checks.values())) {
            OptionalInt outcome = check.outcome().get();
            if (outcome.isEmpty()) {
                continue;
            }
            ServiceHealth service = check.service();
            checks.remove(service.resource().sid());
            if (check.generation() == service.generation()) {
                switch (outcome.getAsInt()) {
                    case JobResult.SUCCESS -> hasNews |= service.noteCheck(true);
                    case JobResult.FAILURE -> hasNews |= service.noteCheck(false);
                    default -> service.postponeCheck();
                }
            }
        }
        return hasNews;
    }

    private void findObstacles() {
        long now = env.clock().monotonicMillis();
        if (now >= obstaclesDueAt) {
            obstaclesDueAt = now + OBSTACLE_INTERVAL_MILLIS;
            services.values()
                    .forEach(service -> service.noteObstacle(agent.driver().obstacle(service.resource())));
        }
    }

    private boolean beginChecks(List<ServiceHealth> due) {
        Set<String> running;
        try {
            running = agent.driver()
                    .running(due.stream()
                            .map(service -> service.resource().sid())
                            .toList());
        } catch (HaException failure) {
            env.log().warn("unable to check the host services - " + failure.getMessage());
            due.forEach(ServiceHealth::postponeCheck);
            return false;
        }
        boolean hasNews = false;
        due.sort(Comparator.comparingLong(ServiceHealth::checkedAtMillis));
        for (ServiceHealth service : due) {
            Resource resource = service.resource();
            if (!running.contains(resource.sid()) || agent.driver().isDegraded(resource.sid())) {
                service.checkBegins();
                hasNews |= !service.hasGivenUp() && service.requestJob();
            } else if (!service.isCheckDue()) {
                service.noteRunning();
            } else if (!isChecked(resource)) {
                service.checkBegins();
                hasNews |= service.noteCheck(true);
            } else if (checks.size() < MAX_CONCURRENT_CHECKS) {
                service.checkBegins();
                Set<String> group = order.group(resource.sid());
                boolean isQuiet = service.hasGivenUp();
                checks.put(
                        resource.sid(),
                        new Check(
                                service,
                                service.generation(),
                                workers.begin(() -> agent.check(resource, group, isQuiet))));
            }
        }
        return hasNews;
    }
}
