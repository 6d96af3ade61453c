package org.quorate.simulation.ha;

import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.ha.lease.Roster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;

/** What one machine has been able to reach, judged by the faults of the model and by the membership of its file system. */
final class Contact {
    /** An LRM extends its lease once in a short round, so the last extension can be this old when a fault begins. */
    private static final long EXTENSION_NANOS = 3 * SECOND;

    private final HaSimulation all;
    private final HaMachine machine;

    /** The first exchange after an outage only shows that the requests are fresh. */
    private final Streak grants = new Streak(2 * SECOND);

    private final Streak extensions = new Streak(EXTENSION_NANOS);

    /** A lock is renewed once in a round. */
    private final Streak rounds = new Streak(12 * SECOND);

    /** A file system hears of a new ring up to 1.5 s late. */
    private final Streak sameWriters = new Streak(2 * SECOND);

    private final Streak feeding = new Streak(0);

    /** A fence agent that has been started still needs a few seconds. */
    private final Streak presence = new Streak(5 * SECOND);

    private List<HaMachine> writers = List.of();
    private boolean isComplete;
    private boolean hasSteadyWriters;

    Contact(HaSimulation all, HaMachine machine) {
        this.all = all;
        this.machine = machine;
    }

    /**
     * Records what the machine reaches now.
     *
     * @param soundRings the verdicts on rings at this instant, which the machines share because each needs a look at all pairs of members
     */
    void sample(Map<List<Integer>, Boolean> soundRings) {
        long now = all.nowNanos();
        List<HaMachine> before = writers;
        writers = findWriters(soundRings);
        hasSteadyWriters = sameWriters.sample(!writers.isEmpty() && writers.equals(before), now);
        boolean commits = writers.equals(before)
                && machine.canWork()
                && machine.areManagersRunning()
                && WorkingGroup.mayAct(writers, all);
        // A ring that has lost its token keeps its members until the next one has formed, even if the network is sound
        // again.
        extensions.sample(commits && !machine.node().node().isFormingRing(), now);
        rounds.sample(commits, now);
        presence.sample(2 * writers.size() > all.members().size(), now);
        SimulatedGuardProcess guardProcess = machine.guardProcess();
        feeding.sample(!machine.hasPower() || (guardProcess != null && guardProcess.isReading()), now);
        List<Integer> grantors = grantors();
        grants.sample(
                rosterOf(machine).filter(roster -> roster.isBlocking(grantors)).isPresent(), now);
        int size = all.members().size();
        isComplete = commits && writers.size() == size && (!machine.hasGuard() || grantors.size() == size);
    }

    private List<HaMachine> findWriters(Map<List<Integer>, Boolean> soundRings) {
        SimulatedPmxcfsProcess process = machine.files().process();
        if (process == null
                || !machine.hasQuorum()
                || machine.awaitsNewerFiles()
                || !machine.isListed()
                || !machine.isRingQuorate()
                || machine.node().node().services().gate().isInSync()) {
            return List.of();
        }
        List<HaMachine> found = new ArrayList<>();
        process.members().forEach(member -> found.add(all.machine(member.nodeId())));
        List<Integer> ring = Arrays.stream(
                        machine.node().node().services().quorum().view())
                .boxed()
                .toList();
        if (!soundRings.computeIfAbsent(ring, this::isSound)) {
            return List.of();
        }
        boolean hasHangingMember = found.removeIf(each -> !each.replicates());
        // A majority commits without a member that hangs, but cannot synchronize without it.
        boolean canCommit = !hasHangingMember
                || (found.contains(machine)
                        && 2L * WorkingGroup.votes(found)
                                > all.configurations().newest().votes());
        return canCommit && process.mode() == SyncMode.SYNCED ? found : List.of();
    }

    private boolean isSound(List<Integer> ring) {
        for (int id : ring) {
            HaMachine other = all.machine(id);
            SimulatedNode node = other.node();
            if (!node.isRunning() || node.isPaused() || !node.isAddressed()) {
                return false;
            }
            for (int peer : ring) {
                if (peer != id && !WorkingGroup.isSound(all.cluster(), other, all.machine(peer))) {
                    return false;
                }
            }
        }
        return true;
    }

    private List<Integer> grantors() {
        List<Integer> ids = new ArrayList<>();
        for (HaMachine other : all.members()) {
            if (machine.isListed()
                    && rosterOf(other).isPresent()
                    && (other == machine || (hears(machine, other) && hears(other, machine)))) {
                ids.add(other.nodeId());
            }
        }
        return ids;
    }

    private boolean hears(HaMachine to, HaMachine from) {
        return from.heartbeats().reaches(to) && WorkingGroup.isSound(all.cluster(), from, to);
    }

    private static Optional<Roster> rosterOf(HaMachine machine) {
        SimulatedGuardProcess guardProcess = machine.guardProcess();
        return guardProcess == null ? Optional.empty() : guardProcess.roster();
    }

    /** Returns the machines that store what this one writes, or none if it cannot write. */
    List<HaMachine> writers() {
        return writers;
    }

    boolean hasSteadyWriters() {
        return hasSteadyWriters;
    }

    /** Returns whether the machine reaches all file systems and all guards. */
    boolean isComplete() {
        return isComplete;
    }

    /** Returns for how long neither the guards nor the file system could have renewed a lease. */
    long withoutRenewalNanos() {
        return Math.min(grants.missingNanos(all.nowNanos()), extensions.missingNanos(all.nowNanos()) + EXTENSION_NANOS);
    }

    /** Returns for how long the managers could not have completed a round in a majority. */
    long withoutRoundNanos() {
        return rounds.missingNanos(all.nowNanos());
    }

    /** Returns for how long watchdog-mux has not run. */
    long stalledNanos() {
        return feeding.missingNanos(all.nowNanos());
    }

    /** Returns for how long the file system has not been together with those of most nodes. */
    long absentNanos() {
        return presence.missingNanos(all.nowNanos());
    }
}
