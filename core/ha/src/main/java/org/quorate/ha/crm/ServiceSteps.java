package org.quorate.ha.crm;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.placement.NodeSelector;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.GuestReport;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** The state machine of a service (spec 75 §5). */
final class ServiceSteps {
    /** The locks of guests that only an operation on the failed node can have left behind. */
    private static final Set<String> LEFTOVER_LOCKS = new LinkedHashSet<>(List.of(
            "backup",
            "mounted",
            "migrate",
            "clone",
            "rollback",
            "snapshot",
            "snapshot-delete",
            "suspending",
            "suspended"));

    private final Round round;
    private final HaLog log;
    private final String sid;
    private final ServiceEntry entry;
    private final RequestedState wanted;
    private final OptionalInt result;
    private final RelocationLimits limits;
    private final MoveBackoff backoff;

    private ServiceSteps(Round round, String sid, ServiceEntry entry) {
        this.round = round;
        this.sid = sid;
        this.entry = entry;
        log = round.log;
        wanted = round.resource(sid).state();
        result = round.reports.resultOf(entry);
        limits = new RelocationLimits(round, sid, entry);
        backoff = new MoveBackoff(round, sid, entry);
    }

    /** Makes one step, and returns whether the service's state has changed. */
    static boolean step(Round round, String sid, ServiceEntry entry) {
        ServiceState before = entry.state;
        if (entry.runState != RunState.PROBING) {
            new ServiceSteps(round, sid, entry).run();
        }
        return entry.state != before;
    }

    private void run() {
        if (entry.unknownState != null) {
            // A later master has written the state, so the service may be running or moving. No step would be known to
            // be safe.
            String message = "unknown service state '" + entry.unknownState + "'";
            HaException.require(round.env.policy().toleratesUnknownStates(), message);
            round.noteNotUnderstood(
                    "the state '" + entry.unknownState + "' of " + sid, "the service was put into the error state");
            round.fail(sid, entry, message);
            return;
        }
        backoff.expire();
        List<Long> reported = round.reports.of(entry.node).guest(sid).hangs();
        if (!reported.isEmpty() || !entry.hangs.isEmpty()) {
            entry.hangs = GuestReport.recentHangs(
                    entry.hangs, reported, round.env.clock().epochSeconds());
        }
        // An answer shows that the present LRM knows the service, so its promise now covers it, and a takeover needs no
        // operator.
        if (entry.runState == RunState.UNKNOWN && (result.isPresent() || entry.running)) {
            round.setRunState(entry, RunState.LRM);
        }
        if (hasLeftUnreported()) {
            if (Objects.equals(round.resource(sid).home(), entry.target)) {
                followGuest();
            } else if (round.mayAssign()) {
                // No move explains this, so an old file may have come back while the guest runs on. Following the file
                // would start the guest a second time.
                round.status.isRebuilding = true;
                round.hasChanged = true;
            }
            return;
        }
        if (wouldLoseStopCommand()) {
            consumeCommand(true);
            return;
        }
        switch (entry.state) {
            case REQUEST_START -> requestStart();
            case REQUEST_STOP -> requestStop();
            case MIGRATE, RELOCATE, REQUEST_START_BALANCE -> moving();
            case STOPPED -> stopped();
            case STARTED -> started();
            case FREEZE -> unmanaged();
            case ERROR -> stopIfDisabled();
            case RECOVERY -> recovery();
            case FENCE -> {}
        }
        boolean settled = entry.state == ServiceState.STARTED
                || entry.state == ServiceState.STOPPED
                || entry.state == ServiceState.REQUEST_STOP;
        // The LRM is about to close its watchdog for an upgrade or a reboot. Its absence must then start no recovery.
        if (settled && round.reports.modeOf(entry.node) == LrmMode.RESTART) {
            round.change(sid, entry, ServiceState.FREEZE);
        }
    }

    /** A migration can end without its result, if the LRM dies just then. Proxmox puts the guest into the error state for that. */
    private boolean hasLeftUnreported() {
        String home = round.resource(sid).home();
        boolean working =
                entry.state.isMove() || entry.state == ServiceState.STARTED || entry.state == ServiceState.REQUEST_STOP;
        return round.env.policy().followsGuestFile()
                && working
                && result.orElse(JobResult.SUCCESS) != JobResult.SUCCESS
                && home != null
                && !home.equals(entry.node);
    }

    /** A pending command ends with its state, so the start after a restart or after the move of a host service would ignore it. */
    private boolean wouldLoseStopCommand() {
        return hasStopCommand(entry)
                && wanted == RequestedState.STARTED
                && round.env.policy().completesTransitions()
                && (entry.state == ServiceState.REQUEST_STOP
                        || (entry.state.isMove() && ServiceIds.isHostService(sid)));
    }

    private static boolean hasStopCommand(ServiceEntry service) {
        return !service.command.isEmpty() && service.command.getFirst().equals("stop");
    }

    private void fenceIfLost() {
        if (round.nodes.isLost(entry.node)) {
            round.change(sid, entry, ServiceState.FENCE);
        }
    }

    private void requestStart() {
        if (round.settings.rebalanceOnStart()) {
            // Proxmox moves the service to a node without a name if it finds none (spec 75 §16).
            String node = round.select(sid, entry, NodeSelector.Preference.BEST)
                    .orElse(round.env.policy().checksHostFitness() ? entry.node : "");
            boolean stays = node.equals(entry.node);
            log.info("service " + sid + ": re-balance selected " + (stays ? "current" : "new") + " node " + node
                    + " for startup");
            if (!stays) {
                round.move(
                        sid, entry, ServiceState.REQUEST_START_BALANCE, node, "that is the best node to start it on");
                return;
            }
        }
        round.changeOn(sid, entry, ServiceState.STARTED, entry.node);
    }

    private void requestStop() {
        if (result.isEmpty()) {
            fenceIfLost();
        } else if (result.getAsInt() == JobResult.SUCCESS) {
            round.setRunState(entry, RunState.STOPPED);
            round.change(sid, entry, ServiceState.STOPPED);
            round.env.event(HaEvent.Kind.SERVICE_STOPPED, sid, entry.node, sid + " is stopped on " + entry.node + ".");
        } else {
            // The service may still run, so no other node may get it.
            round.fail(sid, entry, "service '" + sid + "' stop failed (exit code " + result.getAsInt() + ")");
        }
    }

    private void moving() {
        if (result.isPresent()) {
            switch (result.getAsInt()) {
                case JobResult.SUCCESS -> {
                    // A guest that was migrated live runs on its target before the LRM there knows of it. If the target
                    // is cut off just then, no watchdog may be open for the guest.
                    boolean mayRun = entry.state == ServiceState.MIGRATE
                            && ServiceIds.migratesLive(sid)
                            && entry.runState != RunState.STOPPED;
                    round.setRunState(entry, mayRun ? RunState.UNKNOWN : RunState.STOPPED);
                    round.changeOn(
                            sid,
                            entry,
                            round.nextSteadyState(sid),
                            Objects.requireNonNullElse(entry.target, entry.node));
                    return;
                }
                case JobResult.WRONG_NODE ->
                    round.fail(
                            sid, entry, "service '" + sid + "' - migration failed: service registered on wrong node!");
                case JobResult.IGNORED -> {
                    log.info("service '" + sid + "' - rebalance-on-start request ignored - service already running");
                    round.changeOn(sid, entry, round.nextSteadyState(sid), entry.node);
                }
                default -> {
                    if (result.getAsInt() == JobResult.FAILURE
                            && failureReport().filter(FailureReport::hasGivenUp).isPresent()) {
                        // Remains of the service may still run here, so it can neither move nor start again.
                        round.fail(sid, entry, "service '" + sid + "' has failed, and so has its stop");
                        return;
                    }
                    log.error("service '" + sid + "' - migration failed (exit code " + result.getAsInt() + ")");
                    backoff.noteFailure();
                    round.changeOn(sid, entry, round.nextSteadyState(sid), entry.node);
                    return;
                }
            }
        }
        fenceIfLost();
    }

    private void stopped() {
        String home = round.resource(sid).home();
        if (home != null && !home.equals(entry.node)) {
            log.info("fixup service '" + sid + "' location (" + entry.node + " => " + home + ")");
            entry.node = home;
            entry.failedMove = null;
            // The operator has moved the guest by hand, and may have started it there.
            round.setRunState(entry, RunState.UNKNOWN);
        }
        if (!entry.command.isEmpty()) {
            consumeCommand(false);
            if (entry.state != ServiceState.STOPPED) {
                return;
            }
        }
        if (round.env.policy().tracksRunState()
                && entry.runState == RunState.UNKNOWN
                && wanted != RequestedState.STARTED
                && round.status.isOnline(entry.node)) {
            // An idle LRM does not look at a stopped service, so nothing else would ever prove that it does not run. If
            // the node were lost, all of its services would wait for confirm-off.
            round.change(sid, entry, ServiceState.REQUEST_STOP);
            return;
        }
        if (wanted == RequestedState.DISABLED) {
            return;
        }
        if (round.nodes.isLost(entry.node) && round.status.stateOf(entry.node) != NodeState.MAINTENANCE) {
            round.change(sid, entry, ServiceState.FENCE);
        } else if (wanted == RequestedState.STARTED) {
            round.changeOn(sid, entry, ServiceState.REQUEST_START, entry.node);
        } else if (wanted == RequestedState.IGNORED) {
            reportIgnored();
        }
    }

    private void reportIgnored() {
        log.error("service '" + sid + "' - unknown state '" + wanted.word() + "' in service configuration");
    }

    /** Uses up the operator's command. */
    private void consumeCommand(boolean running) {
        String task = entry.command.getFirst();
        String argument = entry.command.size() > 1 ? entry.command.get(1) : "";
        Map<String, String> options = task.equals("migrate") ? entry.commandOptions() : Map.of();
        entry.command = List.of();
        String ignoring = "ignore service '" + sid + "' " + task + " request - ";
        if (task.equals("stop")) {
            if (running) {
                stopOnCommand(argument);
            } else {
                log.info(ignoring + "service already stopped");
            }
        } else if (!task.equals("migrate") && !task.equals("relocate")) {
            log.error("unknown command '" + task + "' for service '" + sid + "'");
            round.noteNotUnderstood("the command '" + task + "' for " + sid, "it was not carried out");
        } else if (!round.status.isOnline(argument)) {
            log.error(ignoring + "node '" + argument + "' not online");
        } else if (argument.equals(entry.node)) {
            log.info(ignoring + "service already on node '" + argument + "'");
        } else {
            log.info(task + " service '" + sid + "' to node '" + argument + "'");
            round.move(
                    sid,
                    entry,
                    task.equals("migrate") ? ServiceState.MIGRATE : ServiceState.RELOCATE,
                    argument,
                    options,
                    "a command asked for it");
        }
    }

    private void stopOnCommand(String timeout) {
        log.info(
                timeout.matches("0+")
                        ? "request immediate service hard-stop for service '" + sid + "'"
                        : "request graceful stop with timeout '" + timeout + "' for service '" + sid + "'");
        round.stopWithin(sid, entry, timeout);
        round.env.store().requestStopped(sid);
    }

    private void started() {
        limits.resetIfRecovered();
        NodeState nodeState = round.status.stateOf(entry.node);
        if (nodeState != NodeState.ONLINE) {
            fenceIfLost();
            // Proxmox goes on even from the state fence, and so orders a lost node to move the service.
            if (nodeState != NodeState.MAINTENANCE
                    || (entry.state == ServiceState.FENCE && round.env.policy().completesTransitions())) {
                return;
            }
            if (!entry.node.equals(entry.maintenanceNode)) {
                backoff.end();
            }
            entry.maintenanceNode = entry.node;
        }
        if (wanted == RequestedState.STOPPED || wanted == RequestedState.DISABLED) {
            round.change(sid, entry, ServiceState.REQUEST_STOP);
        } else if (wanted == RequestedState.IGNORED) {
            reportIgnored();
        } else if (hasStopCommand(entry) || (!entry.command.isEmpty() && !backoff.awaitsRestart())) {
            consumeCommand(true);
        } else if (hasHostServiceFailed()) {
            hostServiceFailed();
        } else if (result.isEmpty() || result.getAsInt() == JobResult.SUCCESS) {
            result.ifPresent(_ -> noteRunning());
            place(NodeSelector.Preference.STAY);
        } else if (result.getAsInt() == JobResult.WAITING || backoff.isOnLeavingNode()) {
            // A node that shuts down may refuse a start. In the error state, the guest would not be recovered
            // afterwards.
            entry.running = false;
            entry.isFailing = false;
            place(NodeSelector.Preference.STAY);
        } else {
            startFailed(result.getAsInt());
        }
    }

    private void noteRunning() {
        if (!entry.failedNodes.isEmpty()) {
            log.info("relocation policy successful for '" + sid + "' on node '" + entry.node + "', failed nodes: "
                    + failedNodes());
            entry.failedNodes = List.of();
        }
        if (!entry.running) {
            entry.runningSinceMillis = round.env.clock().monotonicMillis();
            round.env.event(HaEvent.Kind.SERVICE_STARTED, sid, entry.node, sid + " runs on " + entry.node + ".");
        }
        entry.running = true;
        entry.isFailing = false;
        if (entry.token == 0) {
            // The service was started by a master that gave it none.
            round.renewToken(sid, entry);
        }
    }

    private String failedNodes() {
        return String.join(", ", entry.failedNodes);
    }

    private Optional<FailureReport> failureReport() {
        return Optional.ofNullable(round.reports.of(entry.node).failures().get(sid));
    }

    private boolean hasHostServiceFailed() {
        if (result.isEmpty()) {
            return entry.isFailing
                    && failureReport().filter(FailureReport::isBlocked).isPresent();
        }
        return ServiceIds.isHostService(sid)
                && result.getAsInt() != JobResult.SUCCESS
                && result.getAsInt() != JobResult.WAITING;
    }

    /** Moves the service if that can help. Otherwise it stays in the state {@code started}, and its LRM keeps trying. */
    private void hostServiceFailed() {
        limits.noteFailure();
        entry.running = false;
        // A node that cannot tell whether the service runs could not report its stop either.
        boolean mayMove = result.orElse(JobResult.FAILURE) == JobResult.FAILURE && limits.permitsMove();
        Optional<String> other = mayMove ? round.avoidance.selectOther(sid, entry) : Optional.empty();
        if (other.isPresent()) {
            log.warn("service " + sid + " has failed on node '" + entry.node + "', relocating service.");
            limits.noteMove();
            moveTo(other.get(), NodeSelector.Preference.NEXT);
            return;
        }
        if (!entry.isFailing) {
            entry.isFailing = true;
            String text = sid + " has failed on " + entry.node + " and cannot move now. It is tried again.";
            log.error(text);
            round.env.event(HaEvent.Kind.SERVICE_FAILED, sid, entry.node, text);
        }
        place(NodeSelector.Preference.STAY);
    }

    private void startFailed(int exitCode) {
        round.env.event(
                HaEvent.Kind.SERVICE_GIVEN_UP, sid, entry.node, sid + " has failed to start on " + entry.node + ".");
        entry.running = false;
        entry.failedNodes =
                Stream.concat(entry.failedNodes.stream(), Stream.of(entry.node)).toList();
        if (exitCode != JobResult.FAILURE && exitCode != JobResult.WRONG_NODE) {
            round.fail(sid, entry, "service '" + sid + "' got unrecoverable error (exit code " + exitCode + ")");
        } else if (entry.failedNodes.size() > round.resource(sid).maxRelocate()) {
            round.fail(
                    sid,
                    entry,
                    "recovery policy for service " + sid + " failed, entering error state. Failed nodes: "
                            + failedNodes());
        } else {
            log.warn("starting service " + sid + " on node '" + entry.node + "' failed, relocating service.");
            place(NodeSelector.Preference.NEXT);
        }
    }

    private void place(NodeSelector.Preference preference) {
        Optional<String> held = preference == NodeSelector.Preference.STAY ? backoff.heldOn() : Optional.empty();
        if (held.isPresent() && !held.get().equals(entry.node)) {
            round.move(sid, entry, ServiceState.RELOCATE, held.get(), "a service of its group cannot leave that node");
            return;
        }
        Optional<String> selected = held.or(() -> round.select(sid, entry, preference));
        if (selected.isPresent() && !selected.get().equals(entry.node)) {
            moveTo(selected.get(), preference);
            return;
        }
        noteHold(selected.isEmpty() && !round.status.isOnline(entry.node));
        if (preference == NodeSelector.Preference.NEXT && selected.isEmpty()) {
            log.warn("Start Error Recovery: Tried all available nodes for service '" + sid
                    + "', retry start on current node. Tried nodes: " + failedNodes());
        }
        if (entry.node.equals(entry.maintenanceNode) && round.status.isOnline(entry.node)) {
            log.info("service '" + sid + "': clearing stale maintenance node '" + entry.node
                    + "' setting (is current node)");
            entry.maintenanceNode = null;
        }
        if (result.isPresent()) {
            // A new uid makes the LRM check the service again.
            entry.uid = Round.newUid(round.env);
        }
    }

    /** Records whether only the data on the other nodes keeps the service where it is. The event raises an alert. */
    private void noteHold(boolean lacksNode) {
        boolean wasHeld = !entry.hold.isEmpty();
        entry.hold = lacksNode ? round.avoidance.hold(sid, entry) : "";
        if (!wasHeld && !entry.hold.isEmpty() && entry.state == ServiceState.RECOVERY) {
            round.env.event(
                    HaEvent.Kind.SERVICE_FAILED, sid, entry.node, StandbyData.explainHold(sid, entry.node, entry.hold));
        }
    }

    private void moveTo(String node, NodeSelector.Preference preference) {
        String reason = preference == NodeSelector.Preference.NEXT
                ? failureReport().map(FailureReport::reason).orElse("it failed to start")
                : !round.status.isOnline(entry.node)
                        ? "its node is in maintenance"
                        : node.equals(entry.maintenanceNode)
                                ? "that node is back from maintenance"
                                : "a rule demands it";
        if (node.equals(entry.maintenanceNode)) {
            log.info("moving service '" + sid + "' back to '" + node + "', node came back from maintenance.");
            entry.maintenanceNode = null;
        } else if (entry.maintenanceNode != null && !entry.maintenanceNode.equals(entry.node)) {
            log.info("dropping maintenance fallback node '" + entry.maintenanceNode + "' for '" + sid + "'");
            entry.maintenanceNode = null;
        }
        boolean live = ServiceIds.migratesLive(sid);
        log.info(
                live
                        ? "migrate service '" + sid + "' to node '" + node + "' (running)"
                        : "relocate service '" + sid + "' to node '" + node + "'");
        round.move(sid, entry, live ? ServiceState.MIGRATE : ServiceState.RELOCATE, node, reason);
        if (preference == NodeSelector.Preference.NEXT) {
            takePartnersTo(node);
        }
    }

    /** The rule of a group would otherwise bring the service back to where most of the group is. */
    private void takePartnersTo(String node) {
        for (String partner : limits.partners()) {
            ServiceEntry other = round.status.services.get(partner);
            if (other != null
                    && (other.state == ServiceState.STARTED || other.state == ServiceState.STOPPED)
                    && !other.node.equals(node)
                    && !hasStopCommand(other)) {
                other.command = List.of(ServiceIds.migratesLive(partner) ? "migrate" : "relocate", node);
            }
        }
    }

    private void unmanaged() {
        LrmMode mode = round.reports.modeOf(entry.node);
        // Proxmox leaves the services in this state if their node reboots straight into maintenance.
        if (mode == LrmMode.ACTIVE
                || (mode == LrmMode.MAINTENANCE && round.env.policy().completesTransitions())) {
            round.change(sid, entry, round.nextSteadyState(sid));
        }
    }

    private void stopIfDisabled() {
        if (wanted == RequestedState.DISABLED) {
            entry.failedNodes = List.of();
            round.change(sid, entry, ServiceState.STOPPED);
        }
    }

    private void recovery() {
        // A migration ended just before the node was lost, or an earlier master died between the rename and its write.
        // The guest may run on the file's node, and the proof covers only the fenced one.
        if (round.env.policy().followsGuestFile()
                && !ServiceIds.isHostService(sid)
                && !entry.node.equals(round.resource(sid).home())) {
            followGuest();
            return;
        }
        // Since the proof, this partition may have lost its majority. The other side could recover the same service.
        if (!round.mayAssign()) {
            return;
        }
        Optional<String> selected = round.select(sid, entry, NodeSelector.Preference.BEST);
        noteHold(selected.isEmpty());
        if (selected.isEmpty()) {
            log.error("recovering service '" + sid + "' from fenced node '" + entry.node
                    + "' failed, no recovery node found" + (entry.hold.isEmpty() ? "" : " - " + entry.hold));
            stopIfDisabled();
            return;
        }
        // A master that can be replaced at once might rename the guest's file after its successor has started the
        // guest elsewhere. It first opens its watchdog, and recovers the guest in a later round.
        if (!round.mayMove(sid)) {
            return;
        }
        String from = entry.node;
        String to = selected.get();
        log.info(
                from.equals(to)
                        ? "recover service '" + sid + "' to previous failed and fenced node '" + to + "' again"
                        : "recover service '" + sid + "' from fenced node '" + from + "' to node '" + to + "'");
        // A backup or a migration that died with the node has left its lock in the guest's file, which would refuse the
        // start.
        if (!ServiceIds.isHostService(sid)) {
            round.env
                    .store()
                    .removeGuestLock(sid, from, LEFTOVER_LOCKS)
                    .ifPresent(lock -> log.warn("removed leftover lock '" + lock + "' from recovered service '" + sid
                            + "' to allow its start."));
            round.moveGuestFile(sid, from, to);
        }
        round.changeOn(sid, entry, round.nextSteadyState(sid), to);
        round.env.event(
                HaEvent.Kind.SERVICE_RECOVERED,
                sid,
                to,
                sid + " was recovered from the fenced node " + from + " to " + to + ".");
    }

    /**
     * Handles a guest whose file has left its node, because a migration or an earlier recovery got that far. It may run on its new
     * node, so it stays there. Proxmox fails the whole round instead, again and again.
     */
    private void followGuest() {
        String home = round.resource(sid).home();
        if (home == null) {
            round.fail(sid, entry, "service '" + sid + "' cannot be recovered, because its guest no longer exists");
        } else {
            log.info("fixup service '" + sid + "' location (" + entry.node + " => " + home + ")");
            round.setRunState(entry, RunState.UNKNOWN);
            round.changeOn(sid, entry, round.nextSteadyState(sid), home);
        }
    }
}
