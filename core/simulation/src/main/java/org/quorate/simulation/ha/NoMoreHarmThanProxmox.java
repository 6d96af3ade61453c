package org.quorate.simulation.ha;

import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.ha.HaTimes;
import org.quorate.ha.store.PveStore;
import org.quorate.simulation.InvariantViolation;

/**
 * Compares two runs that advance together. Quorate interrupts no service and ends no machine more often than Proxmox's policy does, and
 * has each service back no later, unless the schedule is an {@link UnsafeSchedule}. Proxmox manages no units, so only guests count.
 */
public final class NoMoreHarmThanProxmox {
    /** The rounds of the two runs drift apart, so either may notice an event up to one round before the other. */
    private static final long ROUND_NANOS = 11 * SECOND;

    private static final long TAKEOVER_NANOS = HaTimes.LOCK_LIFETIME * SECOND / 1000 + ROUND_NANOS;

    private final HaSimulation ours;
    private final HaSimulation theirs;
    private final List<ModelService> guests;
    private Optional<UnsafeSchedule> lateExcuse = Optional.empty();

    /** Quorate's last master that worked before a fault, and when it must have a successor if that fault has hit it. */
    private int lastMasterId;

    private long takeoverEndNanos;

    /** The last period in which Quorate had obeyed a command to disarm that Proxmox's master had not yet read. */
    private long disarmUnreadFromNanos;

    private long disarmUnreadUntilNanos = -1;

    private long harms;

    /** What had made the schedule unsafe when Quorate last did harm. */
    private Optional<UnsafeSchedule> harmExcuse = Optional.empty();

    public NoMoreHarmThanProxmox(HaSimulation ours, HaSimulation theirs) {
        this.ours = ours;
        this.theirs = theirs;
        guests = ours.services().stream().filter(ModelService::isGuest).toList();
        theirs.beReference();
    }

    /** Notes the master, and returns whether a new fault would mean the same in both runs. It must be called before each fault. */
    public boolean prepareFault() {
        Optional<HaMachine> master = workingMaster(ours);
        if (master.isPresent()) {
            lastMasterId = master.get().nodeId();
            takeoverEndNanos = ours.nowNanos() + TAKEOVER_NANOS;
        }
        // Under either policy, only a master has a guest started again, and chance elects it.
        boolean mastersDiffer = workingMaster(theirs)
                .filter(other -> other.nodeId() != lastMasterId)
                .isPresent();
        boolean awaitsMaster = master.isEmpty()
                ? ours.nowNanos() < takeoverEndNanos
                : guests.stream().anyMatch(this::hasJustEndedOnWorkingMachine);
        return !(mastersDiffer && awaitsMaster) && areAlike();
    }

    private static Optional<HaMachine> workingMaster(HaSimulation run) {
        return run.machines().stream()
                .filter(machine -> machine.isHealthy() && machine.hasQuorum() && machine.isMaster())
                .findFirst();
    }

    private boolean hasJustEndedOnWorkingMachine(ModelService guest) {
        return guest.host() == null
                && ours.nowNanos() - guest.changedNanos() < ROUND_NANOS
                && guest.history().reversed().stream()
                        .filter(placement -> placement.nodeId() != 0)
                        .limit(1)
                        .map(placement -> ours.machine(placement.nodeId()))
                        .anyMatch(machine -> machine.isHealthy() && machine.hasQuorum());
    }

    /** Returns whether both runs have their services on the same nodes, and the same working machines. */
    private boolean areAlike() {
        return guests.stream().allMatch(own -> {
                    ModelService other = theirs.service(own.id());
                    return own.nodeId().equals(other.nodeId())
                            && own.isAtRest() == other.isAtRest()
                            && !isAboutToBeGuarded(own, other);
                })
                && ours.machines().stream().allMatch(own -> {
                    HaMachine other = theirs.machine(own.nodeId());
                    return own.hasPower() == other.hasPower()
                            && own.isHealthy() == other.isHealthy()
                            && own.hasManagers() == other.hasManagers()
                            && own.isListed() == other.isListed();
                });
    }

    /** An LRM that is starting or restarting has no watchdog open yet, and Proxmox's takes longer for that. */
    private boolean isAboutToBeGuarded(ModelService own, ModelService other) {
        HaMachine host = own.host();
        HaMachine otherHost = other.host();
        return host != null
                && otherHost != null
                && ours.operator().wantsManaged(own)
                && host.isGuarded()
                && otherHost.areManagersRunning()
                && !otherHost.isGuarded();
    }

    /** Looks for a service that is late, and throws unless that is excused. It must be called about once a second. */
    public void sample() {
        long before = harms;
        harms = ours.machines().stream().mapToLong(HaMachine::fencings).sum()
                + guests.stream().mapToLong(ModelService::interruptions).sum();
        if (harms > before) {
            harmExcuse = hazards().filter(UnsafeSchedule::excusesHarm).findFirst();
        }

        noteUnreadDisarm();
        for (ModelService own : guests) {
            ModelService other = theirs.service(own.id());
            long sinceNanos = Math.max(own.changedNanos(), other.changedNanos());
            if (lateExcuse.isEmpty()
                    && ours.operator().wantsManaged(own)
                    && own.host() == null
                    && other.host() != null
                    && other.interruptions() >= own.interruptions()
                    && ours.nowNanos() - sinceNanos > ROUND_NANOS
                    && !hasChangedWhileDisarmWasUnread(other)) {

                // What happens later is no excuse.
                lateExcuse = Optional.of(require(
                        hazards().findFirst(),
                        "%s is down at %d s, but has been back since %d s under Proxmox's policy"
                                .formatted(own.id(), ours.nowNanos() / SECOND, other.changedNanos() / SECOND)));
            }
        }
    }

    private void noteUnreadDisarm() {
        if (ours.operator().hasDisarmed()
                && shows(ours, PveStore.MANAGER_STATUS, "\"disarm\"")
                && shows(theirs, PveStore.COMMANDS, "disarm-ha")) {
            if (disarmUnreadUntilNanos < ours.nowNanos()) {
                disarmUnreadFromNanos = ours.nowNanos();
            }
            disarmUnreadUntilNanos = ours.nowNanos() + SECOND;
        }
    }

    private static boolean shows(HaSimulation run, String path, String text) {
        return run.machines().stream()
                .filter(HaMachine::hasQuorum)
                .map(machine -> machine.peek(path))
                .anyMatch(content -> content != null && content.contains(text));
    }

    /**
     * Proxmox's master dies, the operator disarms HA, and a node returns and starts its guest before a new master reads the command.
     * With another master, the same policy leaves the guest down. The model disarm-race.pml shows that no design matches both.
     */
    private boolean hasChangedWhileDisarmWasUnread(ModelService guest) {
        return guest.changedNanos() >= disarmUnreadFromNanos && guest.changedNanos() <= disarmUnreadUntilNanos;
    }

    /** Returns whether more time could change the verdict. */
    public boolean isOpen() {
        boolean mayBeLate = lateExcuse.isEmpty()
                && guests.stream()
                        .anyMatch(each -> each.host() == null && ours.operator().wantsManaged(each));
        return !theirs.hasRunTwice() && (mayBeLate || extraHarm().isPresent());
    }

    private Optional<String> extraHarm() {
        Stream<String> machines = ours.machines().stream()
                .filter(own -> own.fencings() > theirs.machine(own.nodeId()).fencings())
                .map(own -> "node " + own.nodeId() + " is reset or powered off");
        Stream<String> services = guests.stream()
                .filter(own -> own.interruptions() > theirs.service(own.id()).interruptions())
                .map(own -> own.id() + " is interrupted");
        return Stream.concat(machines, services)
                .findFirst()
                .map(harm -> harm + " more often than under Proxmox's policy");
    }

    /**
     * Returns the kind of schedule that excuses a difference, or nothing if Quorate did no worse.
     *
     * @throws InvariantViolation if it did worse without an excuse
     */
    public Optional<UnsafeSchedule> verdict() {
        return extraHarm().map(harm -> require(harmExcuse, harm)).or(() -> lateExcuse);
    }

    private Stream<UnsafeSchedule> hazards() {
        return Stream.concat(ours.hazards().seen().stream(), theirs.hazards().seen().stream())
                .sorted();
    }

    private static UnsafeSchedule require(Optional<UnsafeSchedule> excuse, String difference) {
        return excuse.orElseThrow(() -> new InvariantViolation("NoMoreHarmThanProxmox", difference));
    }
}
