package org.quorate.ha.crm;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.base.log.Level;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Takes the cluster into and out of the state in which no watchdog is open (spec 75 §4.4). */
final class Disarming {
    private final Round round;
    private final ManagerStatus status;
    private final HaLog log;

    Disarming(Round round) {
        this.round = round;
        status = round.status;
        log = round.log;
    }

    void disarm(String line, String mode) {
        if (status.disarm != null) {
            log.notice("ignoring disarm-ha command - already in disarm state (" + status.disarm.state() + ")");
            return;
        }
        log.info("got crm command: " + line);
        status.disarm = new Disarm(mode, false);
        if (status.disarm.ignoresServices()) {
            status.services
                    .keySet()
                    .forEach(sid -> log.info("disarm: suspending HA tracking for service '" + sid + "'"));
        }
        round.env.event(
                HaEvent.Kind.DISARM,
                "",
                round.env.node(),
                "HA is being disarmed, with the resource mode " + mode + ".");
    }

    void arm(String line) {
        Disarm disarm = status.disarm;
        if (disarm == null) {
            log.notice("ignoring arm-ha command - HA stack is not disarmed");
            return;
        }
        log.info("got crm command: " + line);
        if (disarm.ignoresServices()) {
            // A unit may now run anywhere, so it is probed again like a new one.
            status.services.keySet().removeIf(ServiceIds::isHostService);
            status.services.forEach(this::resume);
        }
        status.disarm = null;
        round.env.event(HaEvent.Kind.DISARM, "", round.env.node(), "HA is armed again.");
    }

    private void resume(String sid, ServiceEntry entry) {
        String home = round.resource(sid).home();
        // The operator has moved a guest off a node that is being fenced. With its new node in the entry, that healthy
        // node would be fenced instead. The recovery follows the file once the old node is proven to run nothing.
        boolean awaitsRecovery = isFenced(entry) && round.env.policy().followsGuestFile();
        if (home != null && !home.equals(entry.node) && !awaitsRecovery) {
            log.info("service '" + sid + "': updating node '" + entry.node + "' => '" + home
                    + "' (changed while disarmed)");
            entry.node = home;
            // The file may have moved without its guest, which its new node would then start a second time.
            status.isRebuilding |= round.env.policy().followsGuestFile();
        }
        if (round.env.policy().tracksRunState()) {
            // The operator may have started the guest by hand meanwhile. If an earlier report still cleared it, the
            // loss of its node would release it without a proof.
            entry.runState = RunState.UNKNOWN;
            entry.running = false;
            entry.uid = Round.newUid(round.env);
        }
    }

    private static boolean isFenced(ServiceEntry entry) {
        return entry.state == ServiceState.FENCE || entry.state == ServiceState.RECOVERY;
    }

    /** Returns the services that must settle before the cluster is disarmed. */
    SortedSet<String> deferringServices() {
        SortedSet<String> deferring = new TreeSet<>();
        status.services.forEach((sid, entry) -> {
            boolean fenced = isFenced(entry);
            // A move for a start must end too: its LRM may be carrying it out, and the result would be lost.
            boolean moving = entry.state.isMove()
                    && (entry.state != ServiceState.REQUEST_START_BALANCE
                            || round.env.policy().completesTransitions());
            if (fenced || moving) {
                log.log(
                        fenced ? Level.WARNING : Level.INFO,
                        "deferring disarm - service '" + sid + "' is in '" + entry.state.word() + "' state");
                deferring.add(sid);
            }
        });
        return deferring;
    }

    /** Suspends all services but these. Their LRMs release their watchdogs without waiting for the others. */
    void suspend(Disarm disarm, Set<String> deferring) {
        status.services.values().removeIf(entry -> entry.runState == RunState.PROBING);
        status.services.forEach((sid, entry) -> {
            if (deferring.contains(sid)) {
                return;
            }
            if (disarm.ignoresServices()) {
                strip(entry);
                entry.runState = RunState.UNKNOWN;
            } else if (entry.state != ServiceState.FREEZE && entry.state != ServiceState.ERROR) {
                log.info("disarm: freezing service '" + sid + "' (was '" + entry.state.word() + "')");
                strip(entry);
                entry.state = ServiceState.FREEZE;
                entry.uid = Round.newUid(round.env);
            }
        });
    }

    /** Returns whether all LRMs have released their watchdogs. */
    boolean complete(Disarm disarm) {
        boolean allReleased = status.nodes.keySet().stream().allMatch(this::hasReleased);
        if (allReleased && !disarm.complete()) {
            log.info("all LRMs disarmed, HA stack is now fully disarmed");
            status.disarm = new Disarm(disarm.mode(), true, disarm.unknownMembers());
        }
        return allReleased || disarm.complete();
    }

    /**
     * An LRM reports the mode {@code disarm} as soon as it knows of the request, and not at all in maintenance. If the master went by that,
     * the operator could cut the network while a watchdog is still open.
     */
    private boolean hasReleased(String node) {
        GuardReport guard =
                round.env.policy().demandsProof() ? round.reports.of(node).guard() : null;
        if (guard != null && round.env.view().isPresent(node)) {
            return guard.state() == GuardState.RELEASED && round.reports.modeOf(node) != LrmMode.ACTIVE;
        }
        return !status.isOnline(node) || round.reports.modeOf(node) == LrmMode.DISARM;
    }

    private static void strip(ServiceEntry entry) {
        entry.clearParameters();
        entry.failedNodes = List.of();
    }
}
