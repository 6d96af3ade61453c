package org.quorate.simulation.ha;

import static java.util.Objects.requireNonNull;
import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.simulation.InvariantViolation;

/**
 * The HA stack resets a machine (NoNeedlessReset), powers one off (NoNeedlessPowerOff), or pauses, kills or stops a service
 * (NoNeedlessStop) only for a documented reason. A fault is a reason only on the machine that it affects, and only once it has lasted for
 * longer than the {@link PromisedTimes}.
 */
final class NoNeedlessHarm {
    /** A watchdog client and a sick node have 60 s, and their last round may have begun 10 s before the fault. */
    private static final long PATIENCE_NANOS = 50 * SECOND;

    /** A lost lock or a fence request shows within three rounds, and a reset follows at most 100 s after that. */
    private static final long AFTERMATH_NANOS = 130 * SECOND;

    private final HaSimulation all;
    private final Map<HaMachine, Long> lockLostNanos = new HashMap<>();

    /** The machines whose services a master could have claimed since their last containment. */
    private final Set<HaMachine> claimable = new HashSet<>();

    private final Set<ModelService> orderedToMove = new HashSet<>();
    private final Set<HaMachine> slowToContain = new HashSet<>();
    private boolean hasOrders;

    NoNeedlessHarm(HaSimulation all) {
        this.all = all;
    }

    void sample() {
        for (HaMachine machine : all.machines()) {
            if (all.contact(machine).withoutRoundNanos() >= PATIENCE_NANOS) {
                onLockLost(machine);
            }
            for (HaMachine other : all.machines()) {
                List<HaMachine> writers = all.contact(other).writers();
                if (!writers.isEmpty() && !(writers.contains(machine) && machine.isHealthy())) {
                    claimable.add(machine);
                }
            }
        }
        if (all.times().isCalm() && all.services().stream().allMatch(ModelService::isAtRest)) {
            hasOrders = false;
        }
    }

    /** Records that a daemon of this machine may never update an open watchdog again. */
    void onLockLost(HaMachine machine) {
        lockLostNanos.put(machine, all.nowNanos());
    }

    /** Records that the operator has asked for something that gives the LRMs work. */
    void onOrder() {
        hasOrders = true;
    }

    void onOrderToMove(List<ModelService> services) {
        orderedToMove.addAll(services);
        onOrder();
    }

    void onReset(HaMachine machine) {
        SimulatedGuardProcess guardProcess = machine.guardProcess();
        long stallNanos = all.times().stallNanos();
        long stalledNanos = all.contact(machine).stalledNanos();
        if (guardProcess == null || stalledNanos >= stallNanos) {
            return;
        }
        Long lostNanos = lockLostNanos.get(machine);
        boolean hasLostLock =
                guardProcess.hasClients() && lostNanos != null && all.nowNanos() - lostNanos <= AFTERMATH_NANOS;
        boolean cannotContain =
                guardProcess.isContaining() && (stalledNanos > SECOND || slowToContain.contains(machine));
        if (!hasLostLock && !cannotContain) {
            violated(
                    "NoNeedlessReset",
                    machine,
                    "is reset",
                    "it has not lost a lock, failed to contain, or stalled for long");
        }
    }

    void onContainment(HaMachine machine) {
        claimable.remove(machine);
        if (machine.longestContainmentNanos() >= all.times().stallNanos()) {
            slowToContain.add(machine);
        } else {
            slowToContain.remove(machine);
        }
        Contact contact = all.contact(machine);
        boolean cannotEndLease = (all.times().mayUseLocks()
                        || requireNonNull(machine.guardProcess()).isRetiring())
                && contact.withoutRoundNanos() > SECOND;
        if (runningOn(machine) > 0
                && contact.withoutRenewalNanos() < all.times().toleranceNanos()
                && !isSick(machine)
                && !cannotEndLease
                && !all.hazards().isEditedByHand(machine)) {
            violated(
                    "NoNeedlessStop",
                    machine,
                    "contains its services",
                    "it could renew its lease " + contact.withoutRenewalNanos() / SECOND + " s ago");
        }
    }

    /** A node whose managers make no progress keeps its services, unless there is work that other nodes can do. */
    private boolean isSick(HaMachine machine) {
        return all.contact(machine).withoutRoundNanos() >= PATIENCE_NANOS
                && (hasOrders
                        || all.hazards().hasOldFiles()
                        || !all.services().stream().allMatch(ModelService::isAtRest))
                && all.members().stream()
                        .anyMatch(other -> all.contact(other).withoutRoundNanos() < PATIENCE_NANOS
                                || (!all.contact(other).writers().isEmpty() && other.areManagersRunning()));
    }

    /**
     * A node that needs the vote of a QDevice cannot tell whether its files are the newest. After a guard that the operator stops,
     * nothing would keep a service paused.
     */
    void onKillOfPaused(HaMachine machine, ModelService service) {
        if (service.canResumeOn(machine)
                && !claimable.contains(machine)
                && !hasOrders
                && !requireNonNull(machine.guardProcess()).isRetiring()
                && !all.configurations().newest().hasDevice()
                && !all.hazards().hasOldFiles()) {
            violated("NoNeedlessStop", machine, "kills the paused " + service.id(), "nobody could take it over");
        }
    }

    void onStop(HaMachine machine, ModelService service) {
        if (service.host() == machine
                && !orderedToMove.contains(service)
                && !all.hazards().isEditedByHand(machine)) {
            violated("NoNeedlessStop", machine, "stops " + service.id(), "nobody has asked for that");
        }
    }

    void onPowerOff(HaMachine machine, HaMachine master) {
        long absentNanos = Math.max(
                all.contact(machine).absentNanos(), all.contact(machine).stalledNanos());
        if (absentNanos < all.times().graceNanos() && !isSick(machine)) {
            violated(
                    "NoNeedlessPowerOff",
                    machine,
                    "is powered off",
                    "it was present " + absentNanos / SECOND + " s ago");
        } else if (all.configurations().newest().isTwoNode()
                && all.isAfterSingleFault()
                && machine.isHealthy()
                && !master.isFenceDeviceBroken()
                && runningOn(machine) > runningOn(master)) {
            violated("NoNeedlessPowerOff", machine, "is powered off", "it has more services than its peer");
        }
    }

    private long runningOn(HaMachine machine) {
        return all.services().stream()
                .filter(each -> each.host() == machine && all.operator().wantsManaged(each))
                .count();
    }

    private void violated(String invariant, HaMachine machine, String harm, String although) {
        all.violated(new InvariantViolation(
                invariant,
                "node %d %s at %d s, although %s"
                        .formatted(machine.nodeId(), harm, all.nowNanos() / SECOND, although)));
    }
}
