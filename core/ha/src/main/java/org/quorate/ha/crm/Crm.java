package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.Keyword;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.LockWatch;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.fencing.RoundScheduler;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;

/**
 * The cluster resource manager of one node (spec 75 §3). Every node has one, and the one with the manager lock is the master. All methods
 * must be called on one thread.
 */
public final class Crm {
    private static final int MAX_IDLE_ROUNDS = 90;
    private static final long HURRIED_ROUND_MILLIS = 1000;

    private enum State implements Keyword {
        STARTUP,
        WAIT_FOR_QUORUM,
        SLAVE,
        MASTER,
        LOST_MANAGER_LOCK
    }

    /** What the files say at the start of a round. */
    private enum Demand {
        UNHEALTHY,
        /** There is nothing to manage or to clean up. */
        NONE,
        /** There is no resource and no service, but something is left to clean up. */
        CLEANUP,
        /** There is no resource, and the master that is recorded will remove the rest. */
        OTHER_MASTER,
        WORK
    }

    private final HaEnvironment env;
    private final HaLog log;
    private final LockWatch lockWatch;
    private final PartitionAuthority authority;
    private final ManagerLock lock;
    private final LeaseMode leases;
    private final StatusReader statuses;
    private final RoundScheduler scheduler;
    private final MasterSuccession succession;
    private final MasterDeviceTester deviceTester;

    /** The present and former members. A removed node may have to be fenced too. */
    private final SortedSet<String> knownNodes = new TreeSet<>();

    private State state = State.STARTUP;
    private Demand demand = Demand.UNHEALTHY;
    private @Nullable Master master;
    private int idleRounds;
    private boolean disarmed;
    private boolean exitRequested;
    private boolean ended;
    private boolean managedLastRound;

    public Crm(HaEnvironment env) {
        this.env = env;
        log = env.log();
        lockWatch = new LockWatch(env);
        leases = new LeaseMode(env);
        statuses = new StatusReader(env, leases);
        authority = new PartitionAuthority(env, leases);
        lock = new ManagerLock(env, lockWatch);

        scheduler = new RoundScheduler(env, leases, authority, HURRIED_ROUND_MILLIS);
        deviceTester = new MasterDeviceTester(env);
        succession = new MasterSuccession(env, leases, lockWatch, authority);
        enter(State.WAIT_FOR_QUORUM);
    }

    /** Asks the CRM to end in its next round. */
    public void requestExit() {
        if (!exitRequested) {
            log.info("server received shutdown request");
        }
        exitRequested = true;
    }

    /** Returns whether the CRM has ended. It then gets no further round. */
    public boolean hasEnded() {
        return ended;
    }

    /** Returns whether the last round found a working cluster that needs no CRM on this node. */
    public boolean isIdle() {
        return state == State.WAIT_FOR_QUORUM && (demand == Demand.NONE || demand == Demand.OTHER_MASTER);
    }

    /** Returns how many milliseconds of the wait after a round may pass before {@link #isRoundDue} is asked. */
    public long pollMillis() {
        return scheduler.pollMillis();
    }

    /** Returns whether the next round is to begin before its time. */
    public boolean isRoundDue() {
        return scheduler.isRoundDue()
                || (master != null && managedLastRound && (master.canRecover() || master.hasNews()));
    }

    /** Does one round, and returns the milliseconds to wait before the next one. */
    public long round() {
        long start = env.clock().monotonicMillis();
        scheduler.roundBegins(start);
        managedLastRound = false;
        boolean refreshed = env.refresh();
        leases.update();
        if (env.policy().demandsProof()) {
            authority.notePresentNodes(refreshed);
            if (refreshed) {
                observe();
            }
        }
        changeState(refreshed);
        work(refreshed);
        if (demand == Demand.WORK
                && !ended
                && state == State.MASTER
                && env.policy().demandsProof()) {
            concealSecrets();
        }
        scheduler.follow(master == null ? new ManagerStatus() : master.status());
        return env.restOfRound(start, state == State.MASTER);
    }

    private void concealSecrets() {
        try {
            env.store().concealSecrets();
        } catch (HaException failure) {
            log.warn("unable to move the secrets of the resources, trying again in the next round - "
                    + failure.getMessage());
        }
    }

    /** Every CRM times the locks, so that a new master need not start from zero. */
    private void observe() {

        SortedMap<String, Boolean> members = env.view().members();
        try {
            lockWatch.observe(Locks.MASTER);
            knownNodes.addAll(members.keySet());
            knownNodes.forEach(node -> lockWatch.observe(Locks.agent(node)));
            if (state == State.MASTER) {
                endConfirmations(members);
            }
        } catch (HaException failure) {
            log.warn("unable to check the locks and the confirmations of other nodes - " + failure.getMessage());
        }
    }

    /**
     * Ends the confirmations of nodes that are back, or the next cut would release their services at once. Without resources the daemons
     * exit, and nobody would notice that a node has returned. All confirmations end then.
     */
    private void endConfirmations(SortedMap<String, Boolean> members) {
        SortedSet<String> ending = new TreeSet<>(env.store().readConfirmations().keySet());
        if (!ending.isEmpty() && !env.store().readResources().bySid().isEmpty()) {
            ending.removeIf(node -> !members.getOrDefault(node, false));
        }
        if (!ending.isEmpty() && env.view().isQuorate()) {
            env.store().removeConfirmations(ending);
        }
    }

    private Demand readDemand(boolean refreshed) {
        String reading = "manager status";
        try {
            StatusReader.Reading found = statuses.read();
            ManagerStatus status = found.status();
            if (found.isBinding()) {
                authority.noteBindingStatus();
            }
            // A node that is about to be reset must not become master, because the cluster would lose its master again
            // in the middle of the recovery.
            if (!env.view().isQuorate()
                    || !refreshed
                    || (found.isBinding() && status.hasServiceInFence(env.node()) && expectsReset())) {
                return Demand.UNHEALTHY;
            }
            reading = "service config";
            return env.store().readResources().bySid().isEmpty() ? demandWithoutResources(status) : Demand.WORK;
        } catch (HaException failure) {
            log.error("could not read " + reading + ": " + failure.getMessage());
            return Demand.UNHEALTHY;
        }
    }

    /**
     * A node with a lease, or without an open watchdog, is not reset by a fence request. It may be the only one left that can become master
     * and withdraw that request.
     */
    private boolean expectsReset() {
        GuardReport guard = env.policy().demandsProof()
                ? env.store().readLrmStatus(env.node()).guard()
                : null;
        return guard == null
                || (guard.state() != GuardState.RELEASED && !guard.state().isLeased());
    }

    private Demand demandWithoutResources(ManagerStatus status) {
        String recorded = status.masterNode;
        // Without resources, another CRM would take the lock and open a watchdog only to find nothing to do.
        if (state != State.MASTER && recorded != null && !recorded.equals(env.node()) && status.isOnline(recorded)) {
            return Demand.OTHER_MASTER;
        }
        if (!status.services.isEmpty() || status.disarm != null) {
            return Demand.WORK;
        }
        boolean staleMaintenance = status.nodes.keySet().stream()
                .anyMatch(
                        node -> status.stateOf(node) == NodeState.MAINTENANCE && !status.isMaintenanceRequested(node));
        return staleMaintenance || env.store().hasCommands() ? Demand.CLEANUP : Demand.NONE;
    }

    private void changeState(boolean refreshed) {
        if (state == State.MASTER) {
            stayMaster(refreshed);
            return;
        }
        demand = readDemand(refreshed);
        if (demand != Demand.WORK && demand != Demand.CLEANUP) {
            enter(State.WAIT_FOR_QUORUM);
        } else if (env.policy().guardsEveryRound() && (exitRequested || !canBeMaster())) {
            // A CRM that is about to exit, or that could not recover guests, would only keep the lock from one that
            // can.
            enter(State.SLAVE);
        } else {
            succession.removeLockOfLostMaster();
            if (!succession.awaitsEviction() && lock.take() != Locks.Outcome.REFUSED) {
                becomeMaster();
            } else {
                enter(State.SLAVE);
            }
        }
    }

    /** With leases, a master needs a watchdog only to recover guests. It leaves those to a node that has one. */
    private boolean canBeMaster() {
        try {
            return env.watchdog().isAvailable()
                    || (leases.isOn()
                            && (env.store().readResources().bySid().keySet().stream()
                                            .allMatch(ServiceIds::isHostService)
                                    || env.view().members().entrySet().stream()
                                            .noneMatch(node -> node.getValue() && hasWatchdog(node.getKey()))));
        } catch (HaException failure) {
            log.error("could not read whether another node has a watchdog - " + failure.getMessage());
            return leases.isOn();
        }
    }

    private boolean hasWatchdog(String node) {
        GuardReport guard = env.store().readLrmStatus(node).guard();
        return !node.equals(env.node()) && guard != null && guard.hasWatchdog();
    }

    private void becomeMaster() {
        try {
            openWatchdogIfNeeded();
            // The claim precedes the read of the status. A predecessor that was paused could otherwise write once more,
            // and give a service to a node of which this master knows nothing.
            if (env.policy().hasTerms()) {
                env.store()
                        .claimTerm(
                                env.node(),
                                Round.newUid(env),
                                env.view().members().keySet());
            }
            enter(State.MASTER);
            master = new Master(env, lockWatch, authority, leases, statuses.read());
            env.event(HaEvent.Kind.BECAME_MASTER, "", env.node(), "Node " + env.node() + " is now the HA master.");
        } catch (HaException failure) {
            log.error("unable to become master - " + failure.getMessage());
            lock.release();
            lock.closeWatchdog();
            enter(State.SLAVE);
        }
    }

    private void stayMaster(boolean refreshed) {
        Locks.Outcome outcome = lock.take();
        // If the lock was free in between, another master may have moved services. This one works from memory, and
        // would write their old places back.
        if (outcome == Locks.Outcome.REFUSED
                || (outcome == Locks.Outcome.ACQUIRED && !env.policy().trustsLocks())) {
            enter(State.LOST_MANAGER_LOCK);
            return;
        }
        try {
            // A successor has replaced this master while it was paused. The write of the status checks the term again,
            // but by then the round has taken the operator's commands, which would be lost.
            if (env.policy().hasTerms() && !env.store().holdsTerm()) {
                throw new HaException("another CRM has ended its term");
            }
            if (leases.isOn() && !canBeMaster()) {
                throw new HaException("only a node with a watchdog can recover guests");
            }
            openWatchdogIfNeeded();
        } catch (HaException failure) {
            log.error("unable to stay master - " + failure.getMessage());
            lock.release();
            enter(State.LOST_MANAGER_LOCK);
            return;
        }
        demand = readDemand(refreshed);
        idleRounds = demand == Demand.NONE || demand == Demand.CLEANUP ? idleRounds + 1 : 0;
        if (idleRounds > MAX_IDLE_ROUNDS) {
            idleRounds = 0;
            log.info("cluster had no service configured for " + MAX_IDLE_ROUNDS + " rounds, going idle.");
            lock.release();
            lock.closeWatchdog();
            enter(State.WAIT_FOR_QUORUM);
        }
    }

    private void openWatchdogIfNeeded() {
        // With leases, the term stops a former master. A watchdog would only reset its node, and the services there, in
        // an outage that the lease tolerates.
        if (master == null ? leases.isOn() : !master.needsWatchdog()) {
            lock.closeWatchdog();
            return;
        }
        if (lock.hasOpenWatchdog()) {
            return;
        }
        // The operator has been told that no watchdog is open, and may cut the network now.
        if (!disarmed && isRecordedAsDisarmed()) {
            log.info("taking over as disarmed master, skipping watchdog");
            disarmed = true;
        }
        // The round that arms HA again can already assign services. A master that hung in it without a watchdog could
        // go on after its successor has taken over.
        if (!disarmed || (env.policy().guardsEveryRound() && (env.store().hasCommands() || !isRecordedAsDisarmed()))) {
            lock.openWatchdog();
        }
    }

    private boolean isRecordedAsDisarmed() {
        try {
            Disarm disarm = env.store().readManagerStatus().disarm;
            return disarm != null && disarm.complete();
        } catch (HaException unreadable) {
            // The round has reported this already. In doubt the watchdog is opened.
            return false;
        }
    }

    private void work(boolean refreshed) {
        if (state == State.LOST_MANAGER_LOCK) {
            demand = Demand.UNHEALTHY;
            lock.closeWatchdog();
            env.event(
                    HaEvent.Kind.LOST_MASTER,
                    "",
                    env.node(),
                    "Node " + env.node() + " has lost the manager lock, and is no longer the HA master.");
            if (!exitRequested) {
                enter(State.WAIT_FOR_QUORUM);
            }
        } else if (state == State.MASTER && exitRequested) {
            lock.closeWatchdog();
            log.info("voluntary release CRM lock");
            if (!lock.release()) {
                log.notice("CRM lock release failed, let the lock timeout");
            }
        } else if (state == State.MASTER && !refreshed) {
            log.notice("temporary inconsistent cluster state (cfs restart?), skip round");
        } else if (state == State.MASTER) {
            manage(requireNonNull(master));
        } else if (state == State.SLAVE && env.policy().demandsProof()) {
            deviceTester.round();
        }
        ended = exitRequested;
    }

    private void manage(Master present) {
        try {
            if (env.policy().demandsProof()) {
                // Taking the lock may have waited for a new membership, or for the files of other nodes. With the
                // earlier view, the master would fence a node that is back, or place services on one that has left.
                env.view().refresh();
            }
            present.round(
                    lock.renewedAtMillis(),
                    lock.hasOpenWatchdog() || !env.policy().guardsEveryRound());
            managedLastRound = true;
        } catch (HaException failure) {
            log.error("got unexpected error - " + failure.getMessage());
            return;
        }
        if (present.isFullyDisarmed() != disarmed) {
            disarmed = present.isFullyDisarmed();
            log.info(disarmed ? "HA stack fully disarmed, releasing CRM watchdog" : "re-arming HA stack");
        }
        if (disarmed || !present.needsWatchdog()) {
            lock.closeWatchdog();
        }
        if (present.isBusy()) {
            scheduler.shortenRounds();
        }
    }

    private void enter(State next) {
        if (next != state) {
            log.info("status change " + state.word() + " => " + next.word());
            state = next;
            master = null;
        }
    }
}
