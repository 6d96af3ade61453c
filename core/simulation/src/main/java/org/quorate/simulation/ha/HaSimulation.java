package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.files.SimulatedFileSystem;

/** The HA stack of a run: its machines, its services, an operator, and the invariants. */
public final class HaSimulation {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000 * MILLI;

    /** Resets and returns restart the time of {@link BoundedRecovery}, but they must come to an end too. */
    private static final long LONGEST_AFTERMATH_SECONDS = 4L * BoundedRecovery.BOUND_SECONDS;

    /** Receives what happens on the machines, for the timeline. */
    @FunctionalInterface
    public interface Listener {
        void onNote(int nodeId, String text);
    }

    private final HaSetup setup;
    private final FileSystemSimulation files;
    private final SimulatedCluster cluster;
    private final SimulatedThreads threads;
    private final Listener listener;
    private final List<HaMachine> machines = new ArrayList<>();
    private final Map<String, ModelService> servicesById = new LinkedHashMap<>();
    private final List<ModelService> services;
    private final SimulatedOperator operator;
    private final ConfiguredRoster configured;
    private final BoundedRecovery recovery = new BoundedRecovery(this);
    private final NoNeedlessReset needlessResets = new NoNeedlessReset();
    private WorkingGroup group = WorkingGroup.NONE;
    private long endNanos = -1;
    private boolean isRepaired;
    private int resets;
    private boolean areVotesSetByHand;
    private boolean isOver;
    private @Nullable InvariantViolation violation;

    /** Creates the stack on the machines of these file systems. Nothing runs before {@link #begin}. */
    public HaSimulation(HaSetup setup, FileSystemSimulation files, CoroutineThreads carriers, Listener listener) {
        this.setup = setup;
        this.files = files;
        this.listener = listener;
        cluster = files.cluster();
        threads = new SimulatedThreads(cluster, carriers);
        files.outliveEngines();
        RandomSource seeds = RandomSource.seeded(cluster.seed() ^ 0x68_6173_696dL);
        for (SimulatedFileSystem machine : files.machines()) {
            if (setup.wallClockLocks()) {
                machine.ageLocksByWallClock();
            }
            machines.add(new HaMachine(this, machine, RandomSource.seeded(seeds.nextLong())));
        }
        configured = ConfiguredRoster.of(machines);
        setup.services().forEach(service -> servicesById.put(service.id(), new ModelService(service, this)));
        services = List.copyOf(servicesById.values());
        operator = new SimulatedOperator(this, RandomSource.seeded(seeds.nextLong()));
    }

    /** Starts the daemons and the services. The cluster daemons must have been started. */
    public void begin() {
        machines.forEach(HaMachine::start);
        setup.services().forEach(service -> service(service.id()).startOn(machine(service.nodeId())));
        operator.setUp();
    }

    /** Frees the threads. It must be called however the run ends. */
    public void end() {
        isOver = true;
        threads.killAll();
    }

    /** Starts and resumes all machines and daemons, and arms HA. */
    public void repair() {
        machines.forEach(HaMachine::repair);
        operator.arm();
        isRepaired = true;
    }

    // ---- queries

    /**
     * Returns the machine with this node id.
     *
     * @throws IllegalArgumentException if there is none
     */
    public HaMachine machine(int nodeId) {
        for (HaMachine machine : machines) {
            if (machine.nodeId() == nodeId) {
                return machine;
            }
        }
        throw new IllegalArgumentException("no node " + Integer.toUnsignedString(nodeId) + " in this cluster");
    }

    HaMachine machine(String name) {
        return machines.stream()
                .filter(machine -> machine.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node '" + name + "' in this cluster"));
    }

    /**
     * Returns the service with this id.
     *
     * @throws IllegalArgumentException if the setup has none
     */
    public ModelService service(String id) {
        ModelService service = servicesById.get(id);
        if (service == null) {
            throw new IllegalArgumentException("no service " + id + " in this cluster");
        }
        return service;
    }

    /** Returns the services in the order of the setup. */
    public List<ModelService> services() {
        return services;
    }

    public SimulatedOperator operator() {
        return operator;
    }

    /** Returns how often a watchdog has reset a machine. */
    public int resets() {
        return resets;
    }

    /** Returns the longest time that a service has needed to come back, in ns, as {@link BoundedRecovery} counts it. */
    public long worstRecoveryNanos() {
        return recovery.worstNanos();
    }

    HaSetup setup() {
        return setup;
    }

    List<HaMachine> machines() {
        return Collections.unmodifiableList(machines);
    }

    ConfiguredRoster configured() {
        return configured;
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    FileSystemSimulation files() {
        return files;
    }

    SimulatedThreads threads() {
        return threads;
    }

    long nowNanos() {
        return cluster.nowNanos();
    }

    void schedule(long nanos, Runnable action) {
        cluster.schedule(cluster.nowNanos() + nanos, action);
    }

    /** Returns whether all machines work and reach this one, although some may be shutting down. */
    boolean isWhole(HaMachine from) {
        return machines.stream()
                .allMatch(each -> each.hasNoFault()
                        && each.hasQuorum()
                        && (each == from || WorkingGroup.areLinked(cluster, from, each)));
    }

    // ---- reports

    void note(int nodeId, String text) {
        if (!isOver) {
            listener.onNote(nodeId, text);
        }
    }

    /** Records that a step of the script is about to change something. */
    public void onStep(boolean isFault) {
        sample();
        isRepaired = false;
        recovery.onChange();
        if (isFault) {
            needlessResets.onFault(nowNanos());
        }
    }

    /** Records that an operator has set the expected votes, after which a merge can roll the files back. */
    public void onVotesSetByHand() {
        areVotesSetByHand = true;
    }

    boolean areVotesSetByHand() {
        return areVotesSetByHand;
    }

    void onOperatorDone() {
        recovery.onChange();
    }

    void onUnmanaged(ModelService service) {
        recovery.onUnmanaged(service);
    }

    void onReset(HaMachine machine) {
        resets++;
        note(machine.nodeId(), "is RESET by its watchdog");
        violated(needlessResets.violation(machine, nowNanos()));
    }

    // ---- invariants

    void violated(@Nullable InvariantViolation found) {
        if (violation == null) {
            violation = found;
        }
    }

    private void sample() {
        group = WorkingGroup.among(machines, cluster, configured.deviceVotes());
        needlessResets.sample(machines, group, nowNanos());
        violated(recovery.check(group));
    }

    /**
     * Checks that all invariants have held so far. It must be called about once a second.
     *
     * @throws InvariantViolation for the first violation
     */
    public void check() {
        sample();
        if (violation != null) {
            throw violation;
        }
    }

    /**
     * Returns whether every service that can run is back, once the script has ended. If its last step was the
     * repair, all machines must work again too.
     *
     * @throws InvariantViolation if the cluster has not come to rest for too long
     */
    public boolean hasSettled() {
        if (isRepaired) {
            // A cluster daemon that was leaving at the time of the repair has to be started now.
            machines.stream().filter(HaMachine::hasPower).forEach(HaMachine::start);
        }
        boolean isComplete = group.members().size() == machines.size()
                && machines.stream().allMatch(HaMachine::hasQuorum)
                && !operator.hasDisarmed();
        if ((isComplete || !isRepaired) && !recovery.isWaiting()) {
            return true;
        }
        if (endNanos < 0) {
            endNanos = nowNanos();
        }
        if (nowNanos() - endNanos > LONGEST_AFTERMATH_SECONDS * SECOND) {
            throw new InvariantViolation(
                    "BoundedRecovery",
                    "the cluster has not come to rest " + LONGEST_AFTERMATH_SECONDS + " s after the end of the script");
        }
        return false;
    }
}
