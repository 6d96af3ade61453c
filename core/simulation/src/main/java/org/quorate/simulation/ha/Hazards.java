package org.quorate.simulation.ha;

import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;

/** Recognizes each {@link UnsafeSchedule} from what happens in the model, and tracks which nodes old files leave in doubt. */
final class Hazards {
    private static final long LONG_SUSPENSION_NANOS = 55 * SECOND;

    /** A master asks in one round, and reads the answer in the round after the next. */
    private static final long REPORT_NANOS = 30 * SECOND;

    private static final long COLD_MILLIS = 100_000;

    private final HaSimulation all;
    private final Set<UnsafeSchedule> seen = EnumSet.noneOf(UnsafeSchedule.class);
    private final Set<HaMachine> editedByHand = new HashSet<>();

    /** The machines that could not yet say what they run since the files went back in time. */
    private final Map<HaMachine, Streak> unheard = new HashMap<>();

    private final Map<HaMachine, Streak> watching = new HashMap<>();

    /** The machines whose managers have not watched the files since before those went back in time. */
    private final Set<HaMachine> forgetful = new HashSet<>();

    private final Set<HaMachine> withoutQuorum = new HashSet<>();

    private final Map<HaMachine, Long> versions = new HashMap<>();

    /** The machines that have the latest changes. */
    private List<HaMachine> upToDate = List.of();

    Hazards(HaSimulation all) {
        this.all = all;
    }

    void sample() {
        unheard.entrySet().removeIf(each -> each.getValue().sample(all.group().has(each.getKey()), all.nowNanos()));
        for (HaMachine machine : all.members()) {
            Contact contact = all.contact(machine);
            boolean watches = machine.hasQuorum() && machine.canWork() && machine.areManagersRunning();
            if (!watching.computeIfAbsent(machine, _ -> new Streak(REPORT_NANOS))
                    .sample(watches, all.nowNanos())) {
                forgetful.add(machine);
            } else if (!hasOldFiles()) {
                forgetful.remove(machine);
            }
            if (machine.suspension().isAsleep() && contact.stalledNanos() >= LONG_SUSPENSION_NANOS) {
                seen.add(UnsafeSchedule.SUSPENDED_NODE);
            }
            if (!machine.hasQuorum()) {
                withoutQuorum.add(machine);
            }
            if (machine.hasQuorum()
                    && machine.awaitsNewerFiles()
                    && !machine.files().isVouchedFor()) {
                seen.add(kindOfMinority(machine));
            }
            boolean hasWritten = noteVersion(machine);
            if (contact.hasSteadyWriters()) {
                judge(machine, contact.writers());
            } else if (hasWritten && !Collections.disjoint(contact.writers(), upToDate)) {
                // A moment is enough for a write that the others miss.
                upToDate = upToDate.stream().filter(contact.writers()::contains).toList();
            }
            if (contact.absentNanos() >= REPORT_NANOS
                    && !machine.isGuarded()
                    && all.services().stream()
                            .anyMatch(each ->
                                    each.host() == machine && all.operator().wantsManaged(each))) {
                seen.add(UnsafeSchedule.UNGUARDED_NODE);
            }
        }
    }

    /** Returns whether the machine's files have changed since the last sample. */
    private boolean noteVersion(HaMachine machine) {
        SimulatedPmxcfsProcess process = machine.files().process();
        long version = process == null ? 0 : process.tree().modifications();
        return !Objects.equals(versions.put(machine, version), version);
    }

    private void judge(HaMachine machine, List<HaMachine> writers) {
        CorosyncConf conf = all.configurations().newest();
        if (2L * WorkingGroup.votes(writers) > conf.votes()) {
            if (withoutQuorum.remove(machine) && isColdStart(writers, conf)) {
                seen.add(UnsafeSchedule.COLD_START);
            }
            upToDate = writers;
            return;
        }
        if (upToDate.isEmpty()) {
            // The cluster is still forming, so it has no files that could be old.
            return;
        }
        UnsafeSchedule kind = kindOfMinority(machine);
        if (machine.files().isVouchedFor() && machine.boots() > 1) {
            seen.add(UnsafeSchedule.COLD_START);
        } else if (Collections.disjoint(writers, upToDate)) {
            onOldFiles(kind);
        } else if (kind != UnsafeSchedule.MOVED_DEVICE_VOTE || withoutQuorum.contains(machine)) {
            seen.add(kind);
        }
        upToDate = writers;
    }

    private UnsafeSchedule kindOfMinority(HaMachine machine) {
        return all.configurations().newest().isTwoNode()
                ? UnsafeSchedule.TWO_NODE
                : !machine.hasOnlyMajorityQuorums()
                        ? UnsafeSchedule.LOWERED_VOTES
                        : machine.hasDeviceVote()
                                ? UnsafeSchedule.MOVED_DEVICE_VOTE
                                : UnsafeSchedule.MINORITY_OF_FILE_SYSTEMS;
    }

    private boolean isColdStart(List<HaMachine> writers, CorosyncConf conf) {
        List<HaMachine> warm = writers.stream()
                .filter(each -> each.boots() == 1 || each.monotonicMillis() > COLD_MILLIS)
                .toList();
        return writers.size() < all.members().size() && 2L * WorkingGroup.votes(warm) < conf.votes();
    }

    void on(UnsafeSchedule kind) {
        seen.add(kind);
    }

    void onOldFiles(UnsafeSchedule kind) {
        seen.add(kind);
        all.members().forEach(machine -> unheard.put(machine, new Streak(REPORT_NANOS)));
    }

    void onHandEdit(HaMachine machine) {

        editedByHand.add(machine);
    }

    /** Returns whether the node was renamed or removed although the command would have refused. Only safety is guaranteed for it. */
    boolean isEditedByHand(HaMachine machine) {
        return editedByHand.contains(machine);
    }

    boolean hasOldFiles() {
        return !unheard.isEmpty();
    }

    /** Returns whether the files may lack a service that this machine has been given. */
    boolean isUnheard(HaMachine machine) {
        return unheard.containsKey(machine);
    }

    /** Returns whether the master may have only an old report of the machine, which may have ended its protection since. */
    boolean isPromiseUnknown(HaMachine machine) {
        return isUnheard(machine)
                && !Collections.disjoint(forgetful, all.group().members());
    }

    Set<UnsafeSchedule> seen() {
        return Collections.unmodifiableSet(seen);
    }
}
