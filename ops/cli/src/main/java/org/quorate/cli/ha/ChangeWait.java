package org.quorate.cli.ha;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.management.OperationException;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.ha.HaSnapshot;
import org.quorate.management.ha.HaStatusEntries;

/** Implements {@code --wait}: it watches the master's status until a change has taken effect. */
final class ChangeWait {
    static final int MAX_SECONDS = 86_400;
    private static final int DEFAULT_SECONDS = 600;
    private static final Duration POLL = Duration.ofMillis(250);

    private final HaHost host;
    private final HaOperations operations;
    private final HaSubcommand.Call call;
    private final HaSnapshot before;

    /** The service, or empty for the maintenance of a node. */
    private final String sid;

    private final String node;

    /** Notes the state before the change, so it must be called before that. */
    ChangeWait(HaHost host, HaSubcommand.Call call) throws OperationException {
        this.host = host;
        this.call = call;
        // The change itself reports the faults of the files.
        operations = new HaOperations(host, _ -> {});
        before = operations.snapshot();
        sid = call.parameters().containsKey("sid") ? operations.sidOf(call.request(), call.parameters()) : "";
        node = call.parameters().getOrDefault("node", "");
    }

    static boolean isRequested(HaSubcommand.Call call) {
        return call.presentation().isOn("wait") || call.presentation().number("wait-timeout", 0) > 0;
    }

    /** Waits, and throws an {@link OperationException} if the change fails or the time is over. */
    void await() throws IOException {
        long seconds = call.presentation().number("wait-timeout", DEFAULT_SECONDS);
        long end = host.time().nanoTime() + Duration.ofSeconds(seconds).toNanos();
        // A status that is written after the master has emptied the queue shows what became of the command.
        Set<Long> writesSinceTaken = new HashSet<>();
        while (true) {
            boolean isTaken = !writesSinceTaken.isEmpty() || !operations.hasQueuedCommands();
            HaSnapshot now = operations.snapshot();
            if (isTaken) {
                writesSinceTaken.add(Objects.requireNonNullElse(now.status().timestamp, 0L));
            }
            boolean isAnswered = writesSinceTaken.size() > 1;
            if (now.members().isQuorate()
                    && (sid.isEmpty() ? isNodeDone(now, isAnswered) : isServiceDone(now, isAnswered))) {
                return;
            }
            if (host.time().nanoTime() - end >= 0) {
                throw failure(
                        "the request stays in force, but has not taken effect within " + seconds + " s", sid, now);
            }
            host.time().pause(POLL);
        }
    }

    private boolean isNodeDone(HaSnapshot now, boolean isAnswered) throws OperationException {
        ManagerStatus status = now.status();
        boolean hasState = call.request() == HaRequest.ENABLE_MAINTENANCE
                ? status.stateOf(node) == NodeState.MAINTENANCE && status.activeServicesOf(node) == 0
                : status.isOnline(node) && !status.isMaintenanceRequested(node);
        List<String> moved = before.status().services.entrySet().stream()
                .filter(each -> each.getValue().running
                        && (node.equals(each.getValue().node) || node.equals(each.getValue().maintenanceNode)))
                .map(Map.Entry::getKey)
                .toList();
        for (String service : moved) {
            requireNoFailedMove(now, service);
        }
        return hasState && areSettled(now, moved, isAnswered);
    }

    /** Throws if a move has failed since the command. The next attempt may be hours away. */
    private void requireNoFailedMove(HaSnapshot now, String service) throws OperationException {
        FailedMove move = now.entry(service).map(entry -> entry.failedMove).orElse(null);
        long formerSeconds = before.entry(service)
                .map(entry -> entry.failedMove)
                .map(FailedMove::atSeconds)
                .orElse(0L);
        if (move != null && move.atSeconds() != formerSeconds) {
            throw new OperationException(service + " stays where it is, because " + move.describe());
        }
    }

    private boolean isServiceDone(HaSnapshot now, boolean isAnswered) throws OperationException {
        ServiceEntry entry = now.entry(sid).orElse(null);
        if (entry == null) {
            return isSettled(now, sid);
        }
        ServiceEntry former = before.entry(sid).orElse(entry);
        if (call.request() == HaRequest.MIGRATE || call.request() == HaRequest.RELOCATE) {
            requireNoFailedMove(now, sid);
        }
        boolean isObeyed = switch (call.request()) {
            case MIGRATE, RELOCATE -> entry.node.equals(node);
            case STOP -> !isWanted(now, sid);
            case RESTART -> entry.restarts != former.restarts;
            case CLEANUP -> entry.cleanups != former.cleanups;
            default -> true;
        };
        if (!areSettled(now, List.of(sid), isAnswered)) {
            return false;
        }
        if (isAnswered && !isObeyed) {
            throw failure("the master has refused or undone the request", sid, now);
        }
        boolean isClean = call.request() != HaRequest.CLEANUP
                || isAnswered
                || new HaStatusEntries(now).failures(sid).isEmpty();
        return isObeyed && isClean && (!entry.running || areSettled(now, formerlyRunningGroup(now), isAnswered));
    }

    /** The rest of the group moves with the service. */
    private List<String> formerlyRunningGroup(HaSnapshot now) {
        return now.resources().order().group(sid).stream()
                .filter(member ->
                        before.entry(member).filter(entry -> entry.running).isPresent())
                .toList();
    }

    /** Returns whether all services are in their requested states, and throws if one has failed on its way there. */
    private static boolean areSettled(HaSnapshot now, List<String> services, boolean isAnswered)
            throws OperationException {
        for (String service : services) {
            ServiceEntry entry = now.entry(service).orElse(null);
            if (isAnswered && entry != null) {
                if (entry.state == ServiceState.ERROR
                        ? !endsError(now, service)
                        : entry.isFailing && isWanted(now, service)) {
                    throw failure("the service has failed", service, now);
                }
                if (entry.state == ServiceState.STOPPED
                        && !isWanted(now, service)
                        && hasResult(now, entry, JobResult.FAILURE)) {
                    throw failure("the stop has failed, so the service may still run", service, now);
                }
            }
        }
        return services.stream().allMatch(service -> isSettled(now, service));
    }

    private static boolean endsError(HaSnapshot now, String service) {
        return now.resource(service)
                .filter(resource -> resource.isManaged() && resource.state() != RequestedState.DISABLED)
                .isEmpty();
    }

    private static boolean hasResult(HaSnapshot now, ServiceEntry entry, int exitCode) {
        JobResult result = now.lrm(entry.node).results().get(entry.uid);
        return result != null && result.exitCode() == exitCode;
    }

    /** A service that is disabled in the error state has the state {@code stopped} before its node has stopped it. */
    private static boolean isStopped(HaSnapshot now, ServiceEntry entry) {
        return entry.state == ServiceState.STOPPED
                && (entry.runState != RunState.LRM || hasResult(now, entry, JobResult.SUCCESS));
    }

    /** The entry of a service whose node has died says that it runs, until the fencing begins. */
    private static boolean isRunning(HaSnapshot now, ServiceEntry entry) {
        return entry.running && now.members().presence().getOrDefault(entry.node, true);
    }

    private static boolean isWanted(HaSnapshot now, String service) {
        return now.resource(service)
                .filter(resource -> resource.state() == RequestedState.STARTED)
                .isPresent();
    }

    /** Returns whether the service is in its requested state. */
    private static boolean isSettled(HaSnapshot now, String service) {
        if (now.resource(service).filter(Resource::isManaged).isEmpty()) {
            return now.entry(service).isEmpty();
        }
        return now.entry(service)
                .filter(entry -> entry.command.isEmpty()
                        && (isWanted(now, service) ? isRunning(now, entry) : isStopped(now, entry)))
                .isPresent();
    }

    private static OperationException failure(String what, String sid, HaSnapshot now) {
        if (sid.isEmpty()) {
            return new OperationException(what + "; see 'ha-manager status'");
        }
        HaStatusEntries entries = new HaStatusEntries(now);
        return new OperationException(what + ": " + sid + " has the state '" + entries.serviceState(sid) + "'"
                + entries.serviceNode(sid).map(name -> " on " + name).orElse("") + "; see 'ha-manager explain " + sid
                + "'");
    }
}
