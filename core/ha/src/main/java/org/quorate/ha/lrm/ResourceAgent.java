package org.quorate.ha.lrm;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ServiceState;

/** Carries out jobs with the driver (spec 75 §7.5). It has no state, because it runs on the workers. */
record ResourceAgent(String node, HaPolicy policy, ResourceDriver driver, HaLog log) {
    /** Does the job, and returns its exit code. */
    int execute(Job job, @Nullable Resource resource) {
        try {
            return dispatch(job, resource);
        } catch (HaException failure) {
            log.error(String.valueOf(failure.getMessage()));
            log.error("resource agent " + job.sid() + " finished - failed to execute");
            return JobResult.NOT_EXECUTED;
        }
    }

    private int dispatch(Job job, @Nullable Resource resource) {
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
        boolean needsHome = !ServiceIds.isUnit(sid) && !(job.uid().isEmpty() && policy == HaPolicy.SAFE);
        if (needsHome && !node.equals(resource.home())) {
            log.error("service '" + sid + "' not on this node");
            return JobResult.WRONG_NODE;
        }
        return switch (job.state()) {
            case STARTED -> start(sid);
            case REQUEST_STOP, STOPPED -> stop(sid, job.timeout());
            case MIGRATE, RELOCATE, REQUEST_START_BALANCE -> move(job);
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

    private int start(String sid) {
        if (runs(sid)) {
            return JobResult.SUCCESS;
        }
        log.info("starting service " + sid);
        attempt(() -> {
            driver.start(sid);
            return true;
        });
        if (!runs(sid)) {
            log.warn("unable to start service " + sid);
            return JobResult.FAILURE;
        }
        log.info("service status " + sid + " started");
        return JobResult.SUCCESS;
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

    private int move(Job job) {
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
        boolean moved = ServiceIds.isUnit(sid)
                ? stop(sid, null) == JobResult.SUCCESS
                : attempt(() -> driver.move(sid, target, job.state() == ServiceState.MIGRATE));
        if (!moved) {
            log.error("service " + sid + " not moved (migration error)");
        }
        return moved ? JobResult.SUCCESS : JobResult.FAILURE;
    }
}
