package org.quorate.ha.crm;

import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.placement.NodeSelector;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.MoveCommand;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** What the parts of one master's round share. Every change of a service's state goes through here. */
final class Round {
    final HaEnvironment env;
    final HaLog log;
    final ManagerStatus status;
    final NodeStates nodes;
    final LrmReports reports;
    final HaSettings settings;
    final SortedMap<String, Resource> resources;
    final Resources configured;
    final NodeSelector selector;
    final StandbyData data;
    final FailureAvoidance avoidance;
    final LeaseMode leases;

    /** Whether a successor waits for this master's watchdog, as it must if the master renames the files of guests. */
    boolean mayMoveGuests = true;

    boolean wantsToMoveGuests;

    /** Whether a service has changed its state. */
    boolean hasChanged;

    private final PartitionAuthority authority;
    private @Nullable Boolean mayAssign;

    Round(
            HaEnvironment env,
            PartitionAuthority authority,
            NodeStates nodes,
            LrmReports reports,
            HaSettings settings,
            SortedMap<String, Resource> resources,
            Resources configured,
            LeaseMode leases,
            NodeSelector selector) {
        this.configured = configured;
        this.leases = leases;
        this.env = env;
        this.authority = authority;
        this.nodes = nodes;
        this.reports = reports;
        this.settings = settings;
        this.resources = resources;
        data = new StandbyData(selector.status(), selector.rules(), env.store().readObjections(), configured::isWanted);
        avoidance = new FailureAvoidance(selector, reports, data);
        this.selector = avoidance.strictSelector();
        log = env.log();
        status = selector.status();
    }

    static String newUid(HaEnvironment env) {
        byte[] bytes = new byte[16];
        env.random().nextBytes(bytes, 0, bytes.length);
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }

    /**
     * Returns whether this master may give a service a node without the consent of its former one. With two_node, each side has a master,
     * and both would start the service. A master with old files would start one that the other side has moved, and still runs.
     */
    boolean mayAssign() {
        if (mayAssign == null) {
            mayAssign = !env.policy().demandsProof() || hasAuthority(env.view().votes());
            if (!mayAssign) {
                log.warn("no service is placed, because " + FenceWait.NO_MAJORITY.reason());
            }
        }
        return mayAssign;
    }

    private boolean hasAuthority(VoteStatus votes) {
        return authority.areWritesBinding(votes) && authority.isUpToDate(votes);
    }

    /** Returns the resource. A service without one, which happens only while disarming, counts as disabled. */
    Resource resource(String sid) {
        Resource resource = resources.get(sid);
        return resource != null ? resource : new Resource(sid, RequestedState.DISABLED, true, 1, 1, null, null);
    }

    Optional<String> select(String sid, ServiceEntry entry, NodeSelector.Preference preference) {
        return avoidance.select(sid, entry, resource(sid).failback(), preference);
    }

    /** Returns whether a move of the service would take one along that could not be started again. */
    boolean hasPinnedPartner(String sid) {
        return selector.rules().positivePartners(sid).stream()
                .anyMatch(partner -> status.services.containsKey(partner) && configured.isPinned(partner));
    }

    /** Returns whether a failed move keeps the service on its node for now. */
    boolean isHeldBack(String sid) {
        ServiceEntry entry = status.services.get(sid);
        return entry != null && new MoveBackoff(this, sid, entry).holds();
    }

    /** Returns the state in which a service goes on after a move, a recovery or the state {@code freeze}. */
    ServiceState nextSteadyState(String sid) {
        return resource(sid).state() == RequestedState.STARTED ? ServiceState.STARTED : ServiceState.REQUEST_STOP;
    }

    void setRunState(ServiceEntry entry, RunState runState) {
        if (env.policy().tracksRunState()) {
            entry.runState = runState;
        }
    }

    /**
     * Gives the next instance a higher fencing token. An instance that was paused on an isolated node then knows that it was replaced, and
     * is killed instead of resumed.
     */
    void renewToken(String sid, ServiceEntry entry) {
        if (env.policy().tracksRunState() && configured.needsToken(sid)) {
            // The clock keeps the tokens growing when a resource is added again, or the status is lost.
            entry.token = Math.max(entry.token + 1, env.clock().epochSeconds());
        }
    }

    /** Returns whether the service can be given another node in this round. If not, the master opens its watchdog for the next one. */
    boolean mayMove(String sid) {
        if (ServiceIds.isHostService(sid) || mayMoveGuests) {
            return true;
        }
        wantsToMoveGuests = env.watchdog().isAvailable();
        if (!wantsToMoveGuests) {
            log.error("recovering service '" + sid + "' failed, the master needs a watchdog to move a guest");
        }
        return false;
    }

    void moveGuestFile(String sid, String from, String to) {
        // No term guards a rename. A master that was paused here could take a guest from the node to which its
        // successor has given it.
        BrokenInvariantException.require(
                (mayMoveGuests || ServiceIds.isHostService(sid)) && Boolean.TRUE.equals(mayAssign),
                "a guest's file is moved only in a majority, by a master whose watchdog its successor waits for",
                sid);
        env.store().moveGuest(sid, from, to);
        resources.computeIfPresent(sid, (_, resource) -> resource.withHome(to));
    }

    void change(String sid, ServiceEntry entry, ServiceState state) {
        apply(sid, entry, state, "", () -> {});
    }

    void changeOn(String sid, ServiceEntry entry, ServiceState state, String node) {
        apply(sid, entry, state, "node = " + node, () -> {
            if (!node.equals(entry.node)) {
                entry.failedMove = null;
            }
            entry.node = node;
        });
    }

    void move(String sid, ServiceEntry entry, ServiceState state, String target, String reason) {
        move(sid, entry, state, target, Map.of(), reason);
    }

    void move(
            String sid,
            ServiceEntry entry,
            ServiceState state,
            String target,
            Map<String, String> options,
            String reason) {
        String prefix = options.isEmpty() ? "" : "migrate-options = " + MoveCommand.formatOptions(options) + ", ";
        apply(sid, entry, state, prefix + "node = " + entry.node + ", target = " + target, () -> {
            entry.target = target;
            entry.migrateOptions = options;
        });
        env.event(
                HaEvent.Kind.SERVICE_MOVING,
                sid,
                target,
                sid + " moves from " + entry.node + " to " + target + ", because " + reason + ".");
    }

    void stopWithin(String sid, ServiceEntry entry, String timeoutSeconds) {
        apply(
                sid,
                entry,
                ServiceState.REQUEST_STOP,
                "timeout = " + timeoutSeconds,
                () -> entry.timeout = timeoutSeconds);
    }

    /** Records for the operator what the master does not understand. Whoever has asked for it may have been told that it is under way. */
    void noteNotUnderstood(String text, String outcome) {
        status.noteNotUnderstood(env.clock().epochSeconds(), text, outcome);
    }

    /** Logs the error, and puts the service into the state that only the operator ends. */
    void fail(String sid, ServiceEntry entry, String message) {
        log.error(message);
        change(sid, entry, ServiceState.ERROR);
        env.event(
                HaEvent.Kind.SERVICE_FAILED,
                sid,
                entry.node,
                sid + " is in the error state on " + entry.node + ": " + message);
    }

    private void apply(String sid, ServiceEntry entry, ServiceState state, String parameters, Runnable setParameters) {
        String former = entry.stateWord();
        entry.clearParameters();
        entry.unknownState = null;
        entry.state = state;
        // A result counts only under its uid. The success of an earlier order must not pass for that of this one, least
        // of all for a stop.
        entry.uid = newUid(env);
        setParameters.run();
        hasChanged = true;
        if (state == ServiceState.STARTED && (entry.runState == RunState.STOPPED || entry.token == 0)) {
            renewToken(sid, entry);
        }
        // The LRM may start the service as soon as it reads this. If its node is lost just then, the service must not
        // count as stopped.
        if (state == ServiceState.STARTED && entry.runState == RunState.STOPPED) {
            entry.runState = RunState.LRM;
        }
        selector.usage().recount(sid, entry);
        log.info("service '" + sid + "': state changed from '" + former + "' to '" + state.word() + "'"
                + (parameters.isEmpty() ? "" : "  (" + parameters + ")"));
    }
}
