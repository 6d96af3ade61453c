package org.quorate.simulation.ha;

import static org.quorate.config.key.TotemKeys.HOLD_MS;
import static org.quorate.config.key.TotemKeys.SEQNO_UNCHANGED_CONST;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.config.TotemParameters;
import org.quorate.ha.spi.Locks;
import org.quorate.simulation.InvariantViolation;

/**
 * Every service that can run is back within {@link #BOUND_SECONDS} with locks, and within {@link #LEASED_BOUND_SECONDS} with leases. The
 * time counts from the latest of these: the service stopped, a step of the script, a change of the {@link WorkingGroup}. If a calm cluster
 * with leases loses one node and nothing else happens, the bound is the failover time, and counts from the fault.
 *
 * <p>A service can run if it is configured as started, HA is armed, and there is a working group. It may still have to
 * wait for a node that is gone and not known to be off, but only if nothing proves that this node does not run it.
 * That is decided from what happened in the model. The managers' status is never read.
 */
public final class BoundedRecovery {
    /**
     * The documented bound, in s. A new master needs 130 s, which is the lifetime of the old one's lock and a round.
     * It then fences a node that is absent within 80 s. It fences one that has returned within 20 s, but then holds
     * that node's lock, which the LRM gets back after another 130 s. Either way, the start takes up to 20 s more.
     */
    public static final int BOUND_SECONDS = 300;

    /** The longest wait is that for a lease, or for a guard that has just started, which is 100 s. The master and the LRM need three rounds. */
    private static final int LEASED_BOUND_SECONDS = 130;

    /** The writes of a failover, each of which can wait for a token that is held after a single idle round. */
    private static final int FAILOVER_WRITES = 10;

    /** An LRM publishes what it has seen in the same round, and the master reads it in its next one. */
    private static final long REPORT_NANOS = 25 * HaSimulation.SECOND;

    /** A master can choose a node until it sees it gone, and the LRM at the source acts a round later. */
    private static final long CHOICE_NANOS = 35 * HaSimulation.SECOND;

    /** Nodes that may have old files wait for 100 s before they ask what runs, and a silent node then gets as long again. */
    private static final int OLD_FILES_SECONDS = 110;

    private final HaSimulation all;

    /** For each service, the machines that may have been given it without a guard when they last had quorum. */
    private final Map<ModelService, Set<HaMachine>> suspects = new HashMap<>();

    private final Map<HaMachine, Long> lastQuorateNanos = new HashMap<>();
    private final Map<HaMachine, Boolean> hadLeaseWithQuorum = new HashMap<>();
    private final Map<HaMachine, Long> lastAbsentNanos = new HashMap<>();
    private final Map<ModelService, Long> lastExcusedNanos = new HashMap<>();
    private final Map<ModelService, Long> lastUnconfiguredNanos = new HashMap<>();
    private final Set<ModelService> owed = new HashSet<>();
    private WorkingGroup group = WorkingGroup.NONE;
    private long changedNanos;
    private long checkedNanos;
    private long worstNanos;
    private boolean mayWaitForLock;
    private boolean mayWaitForRebuild;

    BoundedRecovery(HaSimulation all) {
        this.all = all;
    }

    /** Restarts the time of all services. */
    void onChange() {
        changedNanos = all.nowNanos();
    }

    /** Records that HA does not manage the service now. Any machine may run it afterwards, for all the managers know. */
    void onUnmanaged(ModelService service) {
        service.forgetInspection();
        suspectsOf(service).addAll(all.machines());
    }

    /** Returns the longest time that a service has needed so far, in ns. */
    long worstNanos() {
        return worstNanos;
    }

    /** Returns whether a service that can run is not back yet. */
    boolean isWaiting() {
        return !owed.isEmpty();
    }

    /** Samples the model, about once a second. Returns the violation, or null if there is none. */
    @Nullable
    InvariantViolation check(WorkingGroup current) {
        long now = all.nowNanos();
        long sampleNanos = now - checkedNanos;
        checkedNanos = now;
        if (!current.equals(group)) {
            group = current;
            changedNanos = now;
        }
        for (HaMachine machine : all.machines()) {
            if (machine.hasQuorum()) {
                lastQuorateNanos.put(machine, now);
                hadLeaseWithQuorum.put(machine, machine.holdsLease());
            }
            if (!group.has(machine) || !machine.isGuarded()) {
                lastAbsentNanos.put(machine, now);
            }
        }
        mayWaitForLock &= isWaiting();
        mayWaitForRebuild &= isWaiting();
        owed.clear();
        for (ModelService service : all.services()) {
            updateSuspects(service, now);
            HaMachine host = service.host();
            if ((host != null && (group.has(host) || keepsServices(host))) || !canRun(service) || mustWait(service)) {
                lastExcusedNanos.put(service, now);
                continue;
            }
            long since = Math.max(changedNanos, lastExcusedNanos.getOrDefault(service, 0L));
            if (awaitsDelayedLock(service)) {
                // The time pauses, and does not start again.
                lastExcusedNanos.put(service, Math.min(now, since + sampleNanos));
                continue;
            }
            owed.add(service);
            long waited = now - since;
            worstNanos = Math.max(worstNanos, waited);
            if (isPlainFailover(service) && now - all.lastStepNanos() > failoverNanos()) {
                return violation(service, failoverNanos() / HaSimulation.SECOND);
            }
            mayWaitForLock |= all.times().mayUseLocks();
            mayWaitForRebuild |= all.hazards().hasOldFiles();
            int bound = (mayWaitForLock ? BOUND_SECONDS : LEASED_BOUND_SECONDS)
                    + (mayWaitForRebuild ? OLD_FILES_SECONDS : 0);
            if (waited > bound * HaSimulation.SECOND) {
                return violation(service, bound);
            }
        }
        return null;
    }

    private InvariantViolation violation(ModelService service, long seconds) {
        return new InvariantViolation(
                "BoundedRecovery",
                "at %d s, %s has been able to run on nodes %s for more than %d s, but does not"
                        .formatted(all.nowNanos() / HaSimulation.SECOND, service.id(), ids(group.members()), seconds));
    }

    /** A service that runs on a node which the others still reach is not owed, whatever else is wrong there. */
    private boolean keepsServices(HaMachine host) {
        return !isLost(host) && (host.holdsLease() || host.hasQuorum());
    }

    private boolean isLost(HaMachine machine) {
        return !machine.hasPower()
                || machine.suspension().isAsleep()
                || group.members().stream().noneMatch(each -> WorkingGroup.areLinked(all.cluster(), each, machine));
    }

    private boolean isPlainFailover(ModelService service) {
        HaMachine host = service.lastHost();
        return all.isAfterSingleFault()
                && !all.times().mayUseLocks()
                && !all.configurations().newest().isTwoNode()
                && host != null
                && isLost(host)
                && group.members().size() == all.members().size() - 1;
    }

    private long failoverNanos() {
        TotemParameters totem =
                group.members().getFirst().node().configuration().totem();
        long nanos = all.times().failoverNanos(totem);
        long driftPpm = all.members().stream()
                .mapToLong(each -> Math.abs(each.node().driftPpm()))
                .max()
                .orElse(0);
        return nanos
                + nanos / 1_000_000 * driftPpm
                + (totem.get(SEQNO_UNCHANGED_CONST) > 1
                        ? 0
                        : FAILOVER_WRITES * HaSimulation.MILLI * totem.get(HOLD_MS));
    }

    private static List<Integer> ids(List<HaMachine> machines) {
        return machines.stream().map(HaMachine::nodeId).toList();
    }

    private Set<HaMachine> suspectsOf(ModelService service) {
        return suspects.computeIfAbsent(service, _ -> new HashSet<>());
    }

    private void updateSuspects(ModelService service, long now) {
        Set<HaMachine> machines = suspectsOf(service);
        boolean isUnconfigured = all.machines().stream()
                .anyMatch(each -> each.hasQuorum() && !SimulatedOperator.isConfiguredAsStarted(service, each));
        if (isUnconfigured) {
            lastUnconfiguredNanos.put(service, now);
        }
        if (isUnconfigured || all.operator().hasDisarmed()) {
            onUnmanaged(service);
        }
        HaMachine host = service.lastHost();
        if (host != null && host.hasQuorum() && isSettled(service, host, now)) {
            if (group.has(host)) {
                machines.clear();
            }
            return;
        }
        for (HaMachine machine : all.machines()) {
            long lastQuorate = lastQuorateNanos.getOrDefault(machine, Long.MIN_VALUE);
            boolean mayBeTarget =
                    service.handledNanos() > lastQuorate && service.handledNanos() <= lastQuorate + CHOICE_NANOS;
            if (machine.hasQuorum() || mayBeTarget) {
                machines.add(machine);
            }
        }
    }

    /**
     * Returns whether the host's LRM is guarded and has had the time to report the service. A fault of the host does
     * not undo that, but closing the watchdog does.
     */
    private boolean isSettled(ModelService service, HaMachine host, long now) {
        if (!host.isGuarded() || service.inspectedNanos() == Long.MAX_VALUE) {
            return false;
        }
        boolean wasSettled = suspectsOf(service).isEmpty();
        long since = Math.max(service.inspectedNanos(), lastAbsentNanos.getOrDefault(host, 0L));
        return wasSettled || now - since >= REPORT_NANOS;
    }

    private boolean canRun(ModelService service) {
        List<HaMachine> members = group.members();
        return !members.isEmpty()
                && members.stream().allMatch(HaMachine::isRingQuorate)
                && members.stream().noneMatch(HaMachine::awaitsNewerFiles)
                && !all.operator().hasDisarmed()
                && members.stream().anyMatch(each -> !all.operator().hasDrained(each) && !lacksData(each, service))
                && SimulatedOperator.isConfiguredAsStarted(service, members.getFirst());
    }

    /** Returns whether the files say now that the machine's replica is overdue, and the service may still belong to its source. */
    private boolean lacksData(HaMachine machine, ModelService service) {
        return all.machines().stream()
                .filter(home -> owns(home, service) || suspectsOf(service).contains(home))
                .anyMatch(home -> ObservedReplicas.isOverdue(service, home.name(), machine.name(), machine));
    }

    /**
     * A recovery needs the manager lock, the agent lock of a node that may have the service, and that of the member which is to get it.
     * The member with the lowest id decides when a lock has expired.
     */
    private boolean awaitsDelayedLock(ModelService service) {
        HaMachine leader = group.members().getFirst();
        return leader.delays(Locks.MASTER)
                || all.machines().stream()
                        .filter(each -> group.has(each)
                                || owns(each, service)
                                || suspectsOf(service).contains(each))
                        .anyMatch(each -> leader.delays(Locks.agent(each.name())));
    }

    /** Returns whether a node that is gone may still run the service, for all that the others can know.  */
    private boolean mustWait(ModelService service) {
        boolean trustsWatchdogs = group.members().stream().allMatch(HaMachine::hasOnlyMajorityQuorums);
        for (HaMachine machine : all.machines()) {
            if (group.has(machine) || isKnownNotToRun(machine, service)) {
                continue;
            }
            boolean isOwner = owns(machine, service);
            boolean mayHaveIt = isOwner || all.hazards().isUnheard(machine);
            if (all.hazards().isPromiseUnknown(machine) || (mayHaveIt && (machine.isDetached() || !trustsWatchdogs))) {
                return true;
            }
            if (mayHaveIt && all.mayPauseMachines() && (!all.hasFenceDevices() || machine.isFenceDeviceBroken())) {
                all.hazards().on(UnsafeSchedule.SUSPENDED_NODE);
                return true;
            }
            if (isOwner && hasUnprovableLease(machine)) {
                return true;
            }
            if (((isOwner || !service.isGuest()) && suspectsOf(service).contains(machine))
                    || (isOwner && hasUnguardedService(machine))) {
                if (!machine.hasQuorum()) {
                    all.hazards().on(UnsafeSchedule.UNGUARDED_NODE);
                }
                return true;
            }
        }
        // This comes last, so that a node with an unguarded service is recognized however it was lost.
        return all.machines().stream()
                .anyMatch(each -> all.hazards().isEditedByHand(each) && (owns(each, service) || !service.isGuest()));
    }

    /** Only the guards of a majority can confirm the end of a lease, and a member may have booted without its guard since. */
    private boolean hasUnprovableLease(HaMachine machine) {
        return hadLeaseWithQuorum.getOrDefault(machine, false)
                && (!all.hasFenceDevices() || machine.isFenceDeviceBroken())
                && !WorkingGroup.mayAct(
                        group.members().stream().filter(HaMachine::hasGuard).toList(), all);
    }

    /**
     * The report of a clean shutdown covers only the services that the LRM had answered for. The machine may have booted since, for
     * all that the others know, and somebody may have started a service there that was not managed yet.
     */
    private boolean isKnownNotToRun(HaMachine machine, ModelService service) {
        return machine.isKnownToBeOff()
                && (machine.isConfirmedOff()
                        || all.services().stream()
                                .filter(each -> each == service
                                        || (owns(machine, each)
                                                && all.operator().hasAdded(each)))
                                .allMatch(each -> Math.max(
                                                        lastUnconfiguredNanos.getOrDefault(each, 0L),
                                                        each.arrivedNanos(machine))
                                                + REPORT_NANOS
                                        < machine.lrmEndedNanos()));
    }

    /** A node is fenced as a whole, so one service without a guard makes all its services wait. */
    private boolean hasUnguardedService(HaMachine machine) {
        return all.services().stream()
                .anyMatch(each -> owns(machine, each)
                        && suspectsOf(each).contains(machine)
                        && all.operator().hasAdded(each));
    }

    private boolean owns(HaMachine machine, ModelService service) {
        return service.lastHost() == machine
                || service.lastMigrationSource() == machine
                || (service.isGuest() && group.members().getFirst().peek(service.configurationOn(machine)) != null);
    }
}
