package org.quorate.ha.lrm;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ServiceState;

/** Carries out jobs with the driver (spec 75 §7.5). It has no state, because it runs on the workers. */
record ResourceAgent(String node, HaPolicy policy, ResourceDriver driver, HaLog log, HaClock clock) {
    private static final long READY_POLL_MILLIS = 250;

    /** Does the job, and returns its exit code. */
    int execute(Job job, @Nullable Resource resource, JobContext context) {
        try {
            return dispatch(job, resource, context);
        } catch (HaException failure) {
            reportFailure(job.sid(), failure);
            context.findings().problem = String.valueOf(failure.getMessage());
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
        if (job.unknownState() != null) {
            return refuse(job.unknownState());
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
        int exitCode = switch (job.state()) {
            case STARTED -> {
                int result = isUp(sid) ? supervise(resource, context) : handleNotRunning(resource, context);
                boolean isBooting = result == JobResult.SUCCESS
                        && context.awaitsCheck()
                        && driver.check(resource).isPresent();
                yield isBooting ? JobResult.WAITING : result;
            }
            case REQUEST_STOP, STOPPED -> stopInOrder(sid, job.timeout(), context);
            case MIGRATE, RELOCATE, REQUEST_START_BALANCE -> move(job, context);
            default -> refuse(job.state().word());
        };
        // A stop for a shutdown may run without quorum.
        if (!job.uid().isEmpty()) {
            context.findings().staleLock = driver.inspectLock(sid).orElse("");
        }
        return exitCode;
    }

    private int refuse(String state) {
        log.error("implement me (cmd '" + state + "')");
        return JobResult.UNKNOWN_COMMAND;
    }

    private boolean runs(String sid) {
        return driver.running(List.of(sid)).contains(sid);
    }

    private boolean isUp(String sid) {
        return runs(sid) && !driver.isDegraded(sid);
    }

    /** Logs a failure of the driver. What counts is the state of the service afterwards. */
    private boolean attempt(String sid, JobContext context, BooleanSupplier operation) {
        try {
            return operation.getAsBoolean();
        } catch (HaException failure) {
            reportFailure(sid, failure);
            context.findings().problem = String.valueOf(failure.getMessage());
            return false;
        }
    }

    /** Records when an action runs. The commands of an agent or a unit can take the cluster's daemons down. */
    private void act(String verb, String sid, Runnable action) {
        log.event(new HaEvent(HaEvent.Kind.ACTION_BEGUN, sid, node, verb + ' ' + sid));
        try {
            action.run();
        } finally {
            log.event(new HaEvent(HaEvent.Kind.ACTION_ENDED, sid, node, verb + ' ' + sid));
        }
    }

    private void reportFailure(String sid, HaException failure) {
        String message = String.valueOf(failure.getMessage());
        log.error(message);
        log.event(new HaEvent(HaEvent.Kind.ACTION_FAILED, sid, node, message));
    }

    /**
     * Checks a running service between two jobs. The result is neither a success nor a failure if it says nothing about the service.
     *
     * @param isQuiet whether the service is known to fail, so that another failure is not logged
     */
    int check(Resource resource, Set<String> group, boolean isQuiet) {
        try {
            Optional<String> problem = driver.check(resource);
            if (problem.isEmpty()) {
                return JobResult.SUCCESS;
            }
            if (isRestarting(resource.sid(), group)) {
                return JobResult.IGNORED;
            }
            if (!isQuiet) {
                logFailedCheck(resource.sid(), problem.get());
            }
            return JobResult.FAILURE;
        } catch (HaException failure) {
            log.error(String.valueOf(failure.getMessage()));
            return JobResult.NOT_EXECUTED;
        }
    }

    private void logFailedCheck(String sid, String problem) {
        log.warn("service " + sid + " has failed its health check - " + problem);
    }

    /** The check of an address usually tests another member of its group. */
    private boolean isRestarting(String sid, Set<String> group) {
        return driver.isRestarting(sid) || group.stream().anyMatch(driver::isRestarting);
    }

    /** Deals with a service that runs. An unhealthy one is not stopped for good here, because no other node may be better. */
    private int supervise(Resource resource, JobContext context) {
        driver.retain(resource.sid());
        if (context.hungAtIo().isPresent()) {
            return restartIfHung(resource, context, context.hungAtIo().getAsLong());
        }
        boolean restarts = context.plan() == ServiceHealth.Plan.RESTART;
        Optional<String> problem =
                restarts || context.plan() == ServiceHealth.Plan.VERIFY ? driver.check(resource) : Optional.empty();
        if (problem.isEmpty()) {
            return JobResult.SUCCESS;
        }
        String sid = resource.sid();
        if (isRestarting(sid, context.group()) || !hasPrerequisites(context)) {
            context.findings().isExcused = true;
            return JobResult.SUCCESS;
        }
        if (restarts && !ResourceType.Trait.STATELESS.appliesTo(sid)) {
            return stopInOrder(sid, null, context) == JobResult.SUCCESS
                    ? start(resource, context)
                    : fail(context, "it could not be stopped for a restart");
        }
        logFailedCheck(sid, problem.get());
        return failCheck(sid, context, problem.get());
    }

    /** Restarts a guest that still hangs. It would ignore a clean shutdown. If even the hard stop fails, it runs on under protection. */
    private int restartIfHung(Resource resource, JobContext context, long io) {
        String sid = resource.sid();
        GuestExamination examination = GuestExamination.of(driver, resource, true, io);
        context.findings().examination = examination;
        if (!examination.activity().isStillSince(io)) {
            return JobResult.SUCCESS;
        }
        context.findings().hasHung = true;
        String text = sid + " is restarted on " + node + ", because it does no I/O, and its health check fails: "
                + examination.problem();
        log.warn(text);
        log.event(new HaEvent(HaEvent.Kind.SERVICE_UNHEALTHY, sid, node, text));
        if (stop(sid, "0", context) != JobResult.SUCCESS) {
            return JobResult.SUCCESS;
        }
        int exitCode = start(resource, context);
        if (exitCode == JobResult.SUCCESS) {
            log.event(new HaEvent(HaEvent.Kind.SERVICE_STARTED, sid, node, sid + " runs again on " + node + "."));
        }
        return exitCode;
    }

    /** Deals with a service that does not run. An exit is counted before a later job starts the service again. */
    private int handleNotRunning(Resource resource, JobContext context) {
        if (context.plan() == ServiceHealth.Plan.START || context.plan() == ServiceHealth.Plan.RESTART) {
            return start(resource, context);
        }
        if (!hasPrerequisites(context)) {
            return JobResult.WAITING;
        }
        if (ResourceType.Trait.STATELESS.appliesTo(resource.sid())) {
            return fail(context, "it has disappeared from its interface");
        }
        // If this fails, the next start or move tries it again.
        boolean _ = stopDependents(context);
        return fail(context, FailureReport.EXITED);
    }

    private static int fail(JobContext context, String problem) {
        context.findings().problem = problem;
        return JobResult.FAILURE;
    }

    private static int failCheck(String sid, JobContext context, String problem) {
        context.findings().isUnhealthy = true;
        context.findings().isRetryDisruptive =
                !ResourceType.Trait.STATELESS.appliesTo(sid) || !context.group().isEmpty();
        return fail(context, "its health check fails: " + problem);
    }

    private boolean hasPrerequisites(JobContext context) {
        return context.mayStart() && context.prerequisites().stream().allMatch(this::isUsable);
    }

    private int start(Resource resource, JobContext context) {
        String sid = resource.sid();
        if (!hasPrerequisites(context)) {
            return JobResult.WAITING;
        }
        // What has lost its file system or its database starts again with it. An address can come and go.
        if (!ResourceType.Trait.STATELESS.appliesTo(sid) && !stopDependents(context)) {
            return fail(context, "a service that depends on it could not be stopped");
        }
        log.info("starting service " + sid);
        context.findings().hasStarted = true;
        String failure = FailureReport.EXITED + " right after its start";
        try {
            act("starting", sid, () -> driver.start(sid, context.token()));
        } catch (HaException refused) {
            if (ServiceIds.isHostService(sid)) {
                // ServiceHealth records the event, but not for each retry.
                log.error(String.valueOf(refused.getMessage()));
            } else {
                reportFailure(sid, refused);
            }
            failure = "its start has failed: " + refused.getMessage();
        }
        // The check of a guest never fails its start, because the brakes of GuestHealth would not apply.
        Optional<String> problem = resource.options().check() == null || !ServiceIds.isHostService(sid)
                ? Optional.empty()
                : awaitReadiness(resource);
        if (!isUp(sid)) {
            log.warn("unable to start service " + sid);
            return fail(context, failure);
        }
        if (problem.isPresent()) {
            return failCheck(sid, context, problem.get());
        }
        log.info("service status " + sid + " started");
        return JobResult.SUCCESS;
    }

    /** An OCF resource counts as running until its stop has succeeded, so only its check shows that a file system is really there. */
    private boolean isUsable(Resource prerequisite) {
        return isUp(prerequisite.sid())
                && (!HealthMonitor.isChecked(prerequisite)
                        || driver.check(prerequisite).isEmpty());
    }

    /** Waits until the service passes its check or exits, and returns why the check fails if it does neither in time. */
    private Optional<String> awaitReadiness(Resource resource) {
        long deadline = clock.monotonicMillis() + resource.options().readySeconds() * 1000L;
        for (long pause = READY_POLL_MILLIS; isUp(resource.sid()); pause = Math.min(2 * pause, 8 * READY_POLL_MILLIS)) {
            Optional<String> problem = driver.check(resource);
            if (problem.isEmpty()) {
                return problem;
            }
            if (clock.monotonicMillis() >= deadline) {
                log.warn("service " + resource.sid() + " has not become ready within "
                        + resource.options().readySeconds() + " s - " + problem.get());
                return problem;
            }
            clock.sleep(pause);
        }
        return Optional.empty();
    }

    private boolean stopDependents(JobContext context) {
        context.findings().stoppedDependents.addAll(context.dependents());
        return context.dependents().stream().allMatch(dependent -> stop(dependent, null, context) == JobResult.SUCCESS);
    }

    private int stopInOrder(String sid, @Nullable String timeout, JobContext context) {
        return stopDependents(context) ? stop(sid, timeout, context) : JobResult.FAILURE;
    }

    private int stop(String sid, @Nullable String timeout, JobContext context) {
        if (!runs(sid)) {
            return JobResult.SUCCESS;
        }
        log.info("stopping service " + sid + (timeout == null ? "" : " (timeout=" + timeout + ")"));
        OptionalInt seconds = timeout != null && timeout.matches("[0-9]{1,9}")
                ? OptionalInt.of(Integer.parseInt(timeout))
                : OptionalInt.empty();
        attempt(sid, context, () -> {
            act("stopping", sid, () -> driver.stop(sid, seconds));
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
        boolean live = job.state() == ServiceState.MIGRATE;
        // A relocation stops the guest first. If Proxmox then refused the migration, the guest would have been
        // interrupted for nothing.
        if (!ServiceIds.isHostService(sid) && !attempt(sid, context, () -> requireMovable(sid, target, live))) {
            return JobResult.FAILURE;
        }
        boolean moved = ServiceIds.isHostService(sid)
                ? stopInOrder(sid, null, context) == JobResult.SUCCESS
                : attempt(sid, context, () -> driver.move(sid, target, live, job.options()));
        if (moved) {
            return JobResult.SUCCESS;
        }
        log.error("service " + sid + " not moved (migration error)");
        return policy.backsOffFailedMoves() && FailedMove.interrupts(sid) && runs(sid)
                ? JobResult.NOT_STOPPED
                : JobResult.FAILURE;
    }

    private boolean requireMovable(String sid, String target, boolean live) {
        driver.moveRefusal(sid, target, live).ifPresent(reason -> {
            throw new HaException("service " + sid + " not moved - " + reason);
        });
        return true;
    }
}
