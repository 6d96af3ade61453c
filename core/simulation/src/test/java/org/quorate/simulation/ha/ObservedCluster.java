package org.quorate.simulation.ha;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulation.ha.HaSimulation.MILLI;
import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.ha.store.PveStore;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.VirtualCoroutineThreads;
import org.quorate.simulation.files.SimulatedPmxcfsProcess;
import org.quorate.simulation.ha.GuaranteesTable.Writes;
import org.quorate.simulation.scenario.ScenarioRun;

/**
 * A simulated cluster that a test drives step by step, so that a fault can aim at the master and a run can end as soon as its result is
 * known. Every node creates files meanwhile. They are judged here, because the file system's invariants excuse the documented losses.
 */
final class ObservedCluster {
    /** Longer than any documented recovery. */
    private static final int PATIENCE_SECONDS = 420;

    /** A disk is synced a second after a change, and the sync takes time too. */
    private static final long UNSYNCED_NANOS = 2 * SECOND;

    /** Not a divisor of the managers' round, so that the writes meet each of its phases. */
    private static final int WRITE_EVERY_SECONDS = 13;

    private final String setup;
    private final ScenarioRun run;
    private final HaSimulation ha;
    private final List<Write> acknowledged = new ArrayList<>();
    private int files;
    private long nextWriteNanos;
    private long powerFailureNanos = Long.MIN_VALUE;
    private long overlapNanos;
    private boolean hasRaisedVotes;

    private static final class Write {
        final String path;
        final long atNanos;
        boolean isSynced;

        Write(String path, long atNanos) {
            this.path = path;
            this.atNanos = atNanos;
        }
    }

    private ObservedCluster(String setup) {
        this.setup = setup;
        run = new ScenarioRun(HaScripts.parseAsItIs(setup), new VirtualCoroutineThreads());
        ha = run.ha().orElseThrow();
    }

    /** Starts the cluster that these lines of a script describe, with all invariants, and hands it to the test. */
    static <T> T with(String setup, Function<ObservedCluster, T> test) {
        return HaScripts.onVirtualThread(() -> {
            ObservedCluster cluster = new ObservedCluster(setup);
            try {
                cluster.ha.cluster().startAll();
                cluster.ha.files().begin();
                cluster.ha.begin();
                return test.apply(cluster);
            } finally {
                cluster.ha.end();
            }
        });
    }

    HaSimulation ha() {
        return ha;
    }

    long nowNanos() {
        return ha.nowNanos();
    }

    /** Takes an action of the script language now. */
    void take(String action) {
        ha.onStep();
        HaScripts.parseAsItIs(setup + "at 0s " + action + "\n")
                .steps()
                .getFirst()
                .action()
                .apply(run);
    }

    void runFor(long millis) {
        for (long left = millis; left > 0; left -= 1_000) {
            if (nowNanos() >= nextWriteNanos) {
                nextWriteNanos = nowNanos() + WRITE_EVERY_SECONDS * SECOND;
                writeOnEachNode(files % 2 == 0);
            }
            ha.cluster().runFor(Math.min(left, 1_000));
            check();
        }
    }

    private void check() {
        try {
            run.check();
        } catch (InvariantViolation violation) {
            // QuorumSafety knows of lowered expected votes, but not of an operator who gives a node more votes.
            if (!hasRaisedVotes || !violation.invariant().equals("QuorumSafety")) {
                throw violation;
            }
            ha.files().check();
        }
    }

    void await(String what, BooleanSupplier condition) {
        assertThat(happens(condition))
                .as("%s within %d s", what, PATIENCE_SECONDS)
                .isTrue();
    }

    /** Runs until the condition holds, and returns false if it does not do so in any documented time. */
    boolean happens(BooleanSupplier condition) {
        for (int waited = 0; waited < PATIENCE_SECONDS; waited++) {
            if (condition.getAsBoolean()) {
                return true;
            }
            runFor(1_000);
        }
        return false;
    }

    // ---- writes

    /** Writes densely for three seconds, so that a fault which follows finds changes in every state. */
    void writeUntilTheFault(boolean syncsLate) {
        nextWriteNanos = nowNanos() + 4 * SECOND;
        for (int gapMillis : List.of(1_500, 1_000, 400, 80, 15, 4)) {
            writeOnEachNode(syncsLate && gapMillis == 400);
            runFor(gapMillis);
        }
        writeOnEachNode(false);
        ha.cluster().runForNanos(MILLI / 2);
    }

    void writeOnEachNode(boolean syncs) {
        files++;
        for (HaMachine machine : ha.machines()) {
            SimulatedPmxcfsProcess process = machine.files().process();
            if (process != null && !machine.suspension().isAsleep()) {
                write(process, "file-" + files + "-of-" + machine.name(), syncs);
            }
        }
    }

    private void write(SimulatedPmxcfsProcess process, String path, boolean syncs) {
        process.request(List.of(new Operation.Create(TreePath.of(path))), result -> {
            if (result != null && result.isOk()) {
                Write write = new Write(path, nowNanos());
                acknowledged.add(write);
                if (syncs) {
                    process.sync(synced -> write.isSynced = synced.isOk());
                }
            }
        });
    }

    void cutAllPower() {
        powerFailureNanos = nowNanos();
        ha.machines().forEach(machine -> take("kill " + machine.nodeId()));
    }

    /** Brings all nodes back, lets them merge their files, and returns what has become of the acknowledged writes. */
    Writes repair(int watchSeconds) {
        take("repair");
        runFor(watchSeconds * 1_000L);
        await("all file systems have merged", () -> {
            // A cluster daemon exits if it meets a newer corosync.conf, and systemd then starts it again.
            ha.machines().stream().filter(HaMachine::hasPower).forEach(HaMachine::start);
            return ha.files().stragglers().isEmpty();
        });
        List<Write> due = List.copyOf(acknowledged);
        assertThat(due).as("synced writes").anyMatch(write -> write.isSynced);
        nextWriteNanos = Long.MAX_VALUE;
        runFor(2_000);
        List<Write> lost = due.stream()
                .filter(write -> ha.machines().stream()
                        .filter(HaMachine::hasPower)
                        .anyMatch(machine -> machine.files().process() != null && machine.peek(write.path) == null))
                .toList();
        if (lost.isEmpty()) {
            return Writes.SURVIVE;
        }
        return lost.stream().allMatch(this::wasUnsyncedAtThePowerFailure) ? Writes.UNSYNCED_LOST : Writes.LOST;
    }

    private boolean wasUnsyncedAtThePowerFailure(Write write) {
        return !write.isSynced
                && write.atNanos <= powerFailureNanos
                && write.atNanos + UNSYNCED_NANOS > powerFailureNanos;
    }

    // ---- services

    /** Waits until all services run on nodes that are together, and returns how long after that moment the last one started. */
    double awaitServices(long sinceNanos) {
        await("all services run", () -> ha.machines().stream().anyMatch(each -> seesAllServices(each, sinceNanos)));
        long lastNanos = ha.services().stream()
                .mapToLong(ModelService::changedNanos)
                .max()
                .orElseThrow();
        return (double) (lastNanos - sinceNanos) / SECOND;
    }

    private boolean seesAllServices(HaMachine machine, long sinceNanos) {
        if (!machine.hasQuorum()) {
            return false;
        }
        Set<Integer> members = requireNonNull(machine.files().process()).memberNodes();
        return ha.services().stream().anyMatch(service -> service.changedNanos() > sinceNanos)
                && ha.services().stream()
                        .allMatch(service -> members.contains(service.nodeId().orElse(0)));
    }

    /** Resumes a paused machine, and waits until it has none of the services that another node runs. */
    void resume(HaMachine machine) {
        long sinceNanos = nowNanos();
        ha.onStep();
        machine.suspension().end();
        // SingleInstance excuses a machine for its first moments, but the table does not.
        await(
                "the resumed machine has ended its outdated services",
                () -> ha.services().stream().noneMatch(each -> each.host() != machine && each.existsOn(machine)));
        overlapNanos = nowNanos() - sinceNanos;
    }

    boolean hasRunTwice() {
        return ha.hasRunTwice() || overlapNanos > 0;
    }

    // ---- the operator

    /**
     * Does on a lone node what {@code pvecm expected 1 --others-are-off} does, or {@code pvecm qdevice remove --others-are-off} if there is
     * a QDevice. {@link SimulatedOperator} cannot do it, because it confirms only what is true.
     */
    void forceQuorum(HaMachine lone) {
        int id = lone.nodeId();
        boolean hasDevice = ha.devices().isPresent();
        take("expect 1 on " + id);
        if (hasDevice) {
            await("pmxcfs is alone", lone.files()::markQuorumForced);
            hasRaisedVotes = true;
            lone.node().input(running -> {
                var _ = running.setVotes(lone.node().clockNanos(), id, 2);
            });
        }
        await(
                "the node takes writes",
                () -> requireNonNull(lone.files().process()).takesWrites());
        SimulatedMount mount = new SimulatedMount(lone, ha.threads(), "pvecm");
        PveStore store = new PveStore(mount, Map::of, new SimulatedHaClock(lone, ha.threads(), false), _ -> {});
        SimulatedThread command = ha.threads().start(() -> {
            for (HaMachine other : ha.machines()) {
                if (other != lone) {
                    store.confirmOff(other.name(), "root@pam", lone.name(), lone.bootId(), List.of(lone.name()));
                    other.confirmOff(List.of(lone));
                }
            }
            if (hasDevice) {
                ha.configurations()
                        .publish(mount, ha.configurations().sharedOf(lone).withoutDevice());
            }
        });
        await("the command has ended", command::isOver);
        if (hasDevice) {
            await("the reload has taken the vote away", () -> !lone.isRingQuorate());
            take("expect 1 on " + id);
        }
    }
}
