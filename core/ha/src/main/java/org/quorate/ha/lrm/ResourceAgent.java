package org.quorate.ha.lrm;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ServiceState;

/** Carries out jobs with the driver (spec 75 §7.5). It has no state, because it runs on the workers. */
record ResourceAgent(String node, HaPolicy policy, ResourceDriver driver, HaLog log, HaClock clock) {
    /** The service has failed its check, and has been dealt with as the plan says. The master never sees this code. */
    static final int UNHEALTHY = 101;

    private static final long READY_POLL_MILLIS = 250;
    /** Does the job, and returns its exit code. */
    int execute(Job job, @Nullable Resource resource, JobContext context) {
        try {
            return dispatch(job, resource, context);
        } catch (HaException failure) {
            log.error(String.valueOf(failure.getMessage()));
            log.error("resource agent " + job.sid() + " finished - failed to execute");
            return JobResult.NOT_EXECUTED;
        }
    }

    private int dispatch(Job job, @Nullable Resource resource, JobContext context) {
        String sid = job.sid();
        if (!driver.supports(ServiceIds.type(sid))) {
            log.error("service type '" + ServiceIds.type(sid) + "' not implemented");
            return JobResult.UNKNOWN_TYPE;
        }
        if (resource == null) {
            log.error("missing resource configuration for '" + sid + "'");
            return JobResult.UNKNOWN_SERVICE;
        }
        if (job.state() == ServiceState.ERROR) {
            log.error(
                    "service " + sid
                            + " is in an error state and needs manual intervention. Look up 'ERROR RECOVERY' in the documentation.");
            return JobResult.SUCCESS;
        }
        // A guest that has just migrated away counts as stopped for a shutdown. Proxmox fails that stop, and so resets
        // the node.
        boolean needsHome = !ServiceIds.isHostService(sid) && !(job.uid().isEmpty() && policy.followsGuestFile());
        if (needsHome && !node.equals(resource.home())) {
            log.error("service '" + sid + "' not on this node");
            return JobResult.WRONG_NODE;
        }
        return switch (job.state()) {
            case STARTED -> runs(sid) ? supervise(resource, context) : start(resource, context);
            case REQUEST_STOP, STOPPED -> stopInOrder(sid, job.timeout(), context);
            case MIGRATE, RELOCATE, REQUEST_START_BALANCE -> move(job, context);
            default -> {
                log.error("implement me (cmd '" + job.state().word() + "')");
                yield JobResult.UNKNOWN_COMMAND;
            }
        };
    }

    private boolean runs(String sid) {
        return driver.running(List.of(sid)).contains(sid);
    }

    /** Logs a failure of the driver. What counts is the state of the service afterwards. */
    private boolean attempt(BooleanSupplier operation) {
        try {
            return operation.getAsBoolean();
        } catch (HaException failure) {
            log.error(String.valueOf(failure.getMessage()));
            return false;
        }
    }

    private int supervise(Resource resource, JobContext context) {
        Optional<String> problem =
                context.health() == HealthMonitor.Plan.NO_CHECK ? Optional.empty() : driver.check(resource);
        if (problem.isEmpty()) {
            return JobResult.SUCCESS;
        }
        String sid = resource.sid();
        log.warn("service " + sid + " has failed its health check - " + problem.get());
        if (context.health() == HealthMonitor.Plan.COUNT) {
            return UNHEALTHY;
        }
        boolean restarts = context.health() == HealthMonitor.Plan.RESTART;
        log.event(new HaEvent(
                HaEvent.Kind.SERVICE_UNHEALTHY,
                sid,
                node,
                sid + " is " + (restarts ? "restarted" : "given up") + " on " + node
                        + ", because its health check fails: " + problem.get()));
        if (stopInOrder(sid, null, context) == JobResult.SUCCESS && restarts) {
            // If this fails, the next job finds the service stopped.
            int _ = start(resource, context);
        }
        return UNHEALTHY;
    }

    private int start(Resource resource, JobContext context) {
        String sid = resource.sid();
        if (!context.mayStart() || !context.prerequisites().stream().allMatch(this::isUsable)) {
            return JobResult.WAITING;
        }
        // What has lost its file system or its database starts again with it. An address can come and go.
        if (!ServiceIds.isAddress(sid) && !stopDependents(context)) {
            return JobResult.FAILURE;
        }
        log.info("starting service " + sid);
        attempt(() -> {
            driver.start(sid, context.token());
            return true;
        });
        if (resource.options().check() != null && !becomesReady(resource)) {
            int _ = stop(sid, null);
            return JobResult.FAILURE;
        }
        if (!runs(sid)) {
            log.warn("unable to start service " + sid);
            return JobResult.FAILURE;
        }
        log.info("service status " + sid + " started");
        return JobResult.SUCCESS;
    }

    /** An OCF resource counts as running until its stop has succeeded, so only its check shows that a file system is really there. */
    private boolean isUsable(Resource prerequisite) {
        return runs(prerequisite.sid())
                && (!HealthMonitor.isChecked(prerequisite)
                        || driver.check(prerequisite).isEmpty());
    }

    private boolean becomesReady(Resource resource) {
        long deadline = clock.monotonicMillis() + resource.options().readySeconds() * 1000L;
        for (long pause = READY_POLL_MILLIS; runs(resource.sid()); pause = Math.min(2 * pause, 8 * READY_POLL_MILLIS)) {
            Optional<String> problem = driver.check(resource);
            if (problem.isEmpty()) {
                return true;
            }
            if (clock.monotonicMillis() >= deadline) {
                log.warn("service " + resource.sid() + " has not become ready within "
                        + resource.options().readySeconds() + " s - " + problem.get());
                return false;
            }
            clock.sleep(pause);
        }
        log.warn("unable to start service " + resource.sid());
        return false;
    }

    private boolean stopDependents(JobContext context) {
        return context.dependents().stream().allMatch(dependent -> stop(dependent, null) == JobResult.SUCCESS);
    }

    private int stopInOrder(String sid, @Nullable String timeout, JobContext context) {
        return stopDependents(context) ? stop(sid, timeout) : JobResult.FAILURE;
    }

    private int stop(String sid, @Nullable String timeout) {
        if (!runs(sid)) {
            return JobResult.SUCCESS;
        }
        log.info("stopping service " + sid + (timeout == null ? "" : " (timeout=" + timeout + ")"));
        OptionalInt seconds = timeout != null && timeout.matches("[0-9]{1,9}")
                ? OptionalInt.of(Integer.parseInt(timeout))
                : OptionalInt.empty();
        attempt(() -> {
            driver.stop(sid, seconds);
            return true;
        });
        if (runs(sid)) {
            log.info("unable to stop service " + sid + " (still running)");
            return JobResult.FAILURE;
        }
        log.info("service status " + sid + " stopped");
        return JobResult.SUCCESS;
    }

    private int move(Job job, JobContext context) {
        String sid = job.sid();
        String target = job.target();
        if (target == null || target.isEmpty()) {
            throw new HaException(job.state().word() + " '" + sid + "' failed - missing target");
        }
        if (target.equals(node)) {
            return JobResult.SUCCESS;
        }
        if (job.state() == ServiceState.REQUEST_START_BALANCE && runs(sid)) {
            log.info("ignoring rebalance-on-start for service " + sid + " - already running");
            return JobResult.IGNORED;
        }
        boolean moved = ServiceIds.isHostService(sid)
                ? stopInOrder(sid, null, context) == JobResult.SUCCESS
                : attempt(() -> driver.move(sid, target, job.state() == ServiceState.MIGRATE));
        if (!moved) {
            log.error("service " + sid + " not moved (migration error)");
        }
        return moved ? JobResult.SUCCESS : JobResult.FAILURE;
    }
}
