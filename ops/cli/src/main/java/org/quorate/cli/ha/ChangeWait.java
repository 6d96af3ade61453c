package org.quorate.cli.ha;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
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
            if (now.members().isQuorate()
                    && (sid.isEmpty() ? isNodeDone(now) : isServiceDone(now, writesSinceTaken.size() > 1))) {
                return;
            }
            if (host.time().nanoTime() - end >= 0) {
                throw failure("the request stays in force, but has not taken effect within " + seconds + " s", now);
            }
            host.time().pause(POLL);
        }
    }

    private boolean isNodeDone(HaSnapshot now) {
        ManagerStatus status = now.status();
        boolean hasState = call.request() == HaRequest.ENABLE_MAINTENANCE
                ? status.stateOf(node) == NodeState.MAINTENANCE && status.activeServicesOf(node) == 0
                : status.isOnline(node) && !status.isMaintenanceRequested(node);
        return hasState
                && before.status().services.entrySet().stream()
                        .filter(each -> each.getValue().running
                                && (node.equals(each.getValue().node) || node.equals(each.getValue().maintenanceNode)))
                        .allMatch(each -> isSettled(now, each.getKey()));
    }

    private boolean isServiceDone(HaSnapshot now, boolean isAnswered) throws OperationException {
        ServiceEntry entry = now.entry(sid).orElse(null);
        if (entry == null) {
            return isSettled(now, sid);
        }
        ServiceEntry former = before.entry(sid).orElse(entry);
        boolean isObeyed = switch (call.request()) {
            case MIGRATE, RELOCATE -> entry.node.equals(node);
            case STOP -> !isWanted(now, sid);
            case RESTART -> entry.restarts != former.restarts;
            case CLEANUP -> entry.cleanups != former.cleanups;
            default -> true;
        };
        if (isAnswered
                && entry.shownState() == ServiceState.ERROR
                && (isWanted(now, sid) || former.shownState() != ServiceState.ERROR)) {
            throw failure("the service has failed", now);
        }
        if (isAnswered && !isObeyed && isSettled(now, sid)) {
            throw failure("the master has refused or undone the request", now);
        }
        boolean isClean = call.request() != HaRequest.CLEANUP
                || isAnswered
                || new HaStatusEntries(now).failures(sid).isEmpty();
        return isObeyed && isClean && isSettled(now, sid) && (!entry.running || isGroupBack(now));
    }

    /** The rest of the group moves with the service. */
    private boolean isGroupBack(HaSnapshot now) {
        return now.resources().order().group(sid).stream()
                .filter(member ->
                        before.entry(member).filter(entry -> entry.running).isPresent())
                .allMatch(member -> isSettled(now, member));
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
                        && (isWanted(now, service) ? entry.running : entry.state == ServiceState.STOPPED))
                .isPresent();
    }

    private OperationException failure(String what, HaSnapshot now) {
        if (sid.isEmpty()) {
            return new OperationException(what + "; see 'ha-manager status'");
        }
        HaStatusEntries entries = new HaStatusEntries(now);
        return new OperationException(what + ": " + sid + " has the state '" + entries.serviceState(sid) + "'"
                + entries.serviceNode(sid).map(name -> " on " + name).orElse("") + "; see 'ha-manager explain " + sid
                + "'");
    }
}
