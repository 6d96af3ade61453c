package org.quorate.simulation.ha;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.lrm.LrmDaemon;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.device.QdeviceSimulation;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.files.SimulatedFileSystem;

/** The HA stack of a run: its machines, its services, an operator, and the invariants. */
public final class HaSimulation {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000 * MILLI;

    /** Resets and returns restart the time of {@link BoundedRecovery}, but they must come to an end too. */
    private static final long LONGEST_AFTERMATH_SECONDS = 4L * BoundedRecovery.BOUND_SECONDS;

    /** What the stack needs from its run. */
    public interface Listener {
        /** Receives what happens on a machine, for the timeline. */
        void onNote(int nodeId, String text);

        /** Sets the expected votes on a node, as a part of one of the operator's commands. */
        void setExpectedVotes(int nodeId, int votes);
    }

    /** Creates the LRM of a process. A test replaces it in order to observe the LRM's calls. */
    interface LrmFactory {
        LrmDaemon create(HaEnvironment env, ResourceDriver driver, Workers workers);
    }

    LrmFactory lrmFactory = LrmDaemon::of;

    private final HaSetup setup;
    private final FileSystemSimulation files;
    private final SimulatedCluster cluster;
    private final SimulatedThreads threads;
    private final Listener listener;
    private final List<HaMachine> machines = new ArrayList<>();
    private final Map<String, ModelService> servicesById = new LinkedHashMap<>();
    private final List<ModelService> services;
    private final SimulatedOperator operator;
    private final @Nullable QdeviceSimulation devices;
    private final ConfigurationFiles configurations;
    private final MembershipChanges membership;
    private final Backup backup = new Backup(this);
    private final ObservedReplicas replicas = new ObservedReplicas(this);
    private final Map<HaMachine, Contact> contacts = new LinkedHashMap<>();
    private final PromisedTimes times = new PromisedTimes(this);
    private final Hazards hazards = new Hazards(this);
    private final BoundedRecovery recovery = new BoundedRecovery(this);
    private final NoNeedlessHarm harm = new NoNeedlessHarm(this);
    private List<HaMachine> members = List.of();
    private long lastStepNanos;
    private boolean isAfterSingleFault;
    private boolean isReference;
    private boolean hasRunTwice;
    private WorkingGroup group = WorkingGroup.NONE;
    private long endNanos = -1;
    private boolean isRepaired;
    private int resets;
    private boolean areVotesSetByHand;
    private boolean isOver;
    private @Nullable InvariantViolation violation;

    /** Creates the stack on the machines of these file systems. Nothing runs before {@link #begin}. */
    public HaSimulation(
            HaSetup setup,
            FileSystemSimulation files,
            @Nullable QdeviceSimulation devices,
            CoroutineThreads carriers,
            Listener listener) {
        this.devices = devices;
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
            if (setup.policy() == HaPolicy.PROXMOX) {
                machine.neverWait();
            }
            machines.add(new HaMachine(this, machine, RandomSource.seeded(seeds.nextLong())));
        }
        configurations = new ConfigurationFiles(this);
        machines.forEach(machine -> contacts.put(machine, new Contact(this, machine)));
        setup.services().forEach(service -> servicesById.put(service.id(), new ModelService(service, this, seeds)));
        services = List.copyOf(servicesById.values());
        operator = new SimulatedOperator(this, RandomSource.seeded(seeds.nextLong()));
        membership = new MembershipChanges(this, operator);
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
        services().forEach(service -> service.setMovable(true));
        operator.arm();
        isRepaired = true;
    }

    /** Blocks or unblocks the selected paths for heartbeats, but not for the ring. */
    public void blockHeartbeats(SimulatedCluster.PathSelection paths, boolean isBlocked) {
        machines.forEach(machine -> machine.heartbeats().setBlocked(paths, isBlocked));
    }

    void setExpectedVotes(HaMachine machine, int votes) {
        listener.setExpectedVotes(machine.nodeId(), votes);
    }

    // ---- queries

    /**
     * Returns the machine with this node id.
     *
     * @throws IllegalArgumentException if there is none
     */
    public HaMachine machine(int nodeId) {
        return machines.get(cluster.positionOf(nodeId));
    }

    HaMachine machine(String name) {
        return machines.stream()
                .filter(machine -> machine.hasHadName(name))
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

    /** Returns the machines that corosync.conf lists. */
    List<HaMachine> members() {
        return members;
    }

    public MembershipChanges membership() {
        return membership;
    }

    public Backup backup() {
        return backup;
    }

    ConfigurationFiles configurations() {
        return configurations;
    }

    Optional<QdeviceSimulation> devices() {
        return Optional.ofNullable(devices);
    }

    boolean hasFenceDevices() {
        LeaseSetup leases = setup.leases();
        return leases != null && leases.hasFenceDevices();
    }

    boolean hasVirtualMachines() {
        LeaseSetup leases = setup.leases();
        return leases != null && leases.isVirtual();
    }

    boolean isSaidNeverToPause() {
        LeaseSetup leases = setup.leases();
        return leases != null && leases.isNeverPaused();
    }

    /** Returns whether the silence of a machine may only be a pause, for all that the others know. */
    boolean mayPauseMachines() {
        return hasVirtualMachines() && !isSaidNeverToPause();
    }

    public ObservedReplicas replicas() {
        return replicas;
    }

    WorkingGroup group() {
        return group;
    }

    Contact contact(HaMachine machine) {
        return requireNonNull(contacts.get(machine));
    }

    PromisedTimes times() {
        return times;
    }

    Hazards hazards() {
        return hazards;
    }

    NoNeedlessHarm harm() {
        return harm;
    }

    long lastStepNanos() {
        return lastStepNanos;
    }

    /** Returns whether the last step has hit a calm cluster, and no machine has been shut down by it. */
    boolean isAfterSingleFault() {
        return isAfterSingleFault;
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
        return members.stream()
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
    public void onStep() {
        sample();
        isRepaired = false;
        recovery.onChange();
        if (nowNanos() > lastStepNanos) {
            isAfterSingleFault = times.isCalm()
                    && services.stream().allMatch(each -> each.isAtRest() || !operator.wantsManaged(each));
        }
        lastStepNanos = nowNanos();
        times.onChange();
    }

    /** Records that an operator has set the expected votes, after which a merge can roll the files back. */
    public void onVotesSetByHand() {
        areVotesSetByHand = true;
    }

    boolean areVotesSetByHand() {
        return areVotesSetByHand;
    }

    void onClockStep(int seconds) {
        if (setup.wallClockLocks() || setup.policy() == HaPolicy.PROXMOX) {
            machines.forEach(harm::onLockLost);
        }
        if (seconds > 0 && group.members().size() < members.size()) {
            hazards.on(UnsafeSchedule.CLOCK_STEP);
        }
    }

    void onShutdown() {
        isAfterSingleFault = false;
        harm.onOrderToMove(services);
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
        harm.onReset(machine);
    }

    // ---- invariants

    /** Makes this the run that another is compared with. It goes on whatever its HA stack does. */
    void beReference() {
        isReference = true;
    }

    boolean hasRunTwice() {
        return hasRunTwice;
    }

    void onDoubleRun(InvariantViolation found) {
        hasRunTwice = true;
        violated(found);
    }

    void violated(@Nullable InvariantViolation found) {
        if (violation == null && !isReference) {
            violation = found;
        }
    }

    private void sample() {
        configurations.distribute();
        members = machines.stream().filter(HaMachine::isListed).toList();
        group = WorkingGroup.in(this);
        Map<List<Integer>, Boolean> soundRings = new HashMap<>();
        contacts.values().forEach(contact -> contact.sample(soundRings));
        times.sample();
        hazards.sample();
        harm.sample();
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
        boolean isComplete = group.members().size() == members.size()
                && members.stream().allMatch(HaMachine::hasQuorum)
                && !operator.hasDisarmed();
        if (isReference || ((isComplete || !isRepaired) && !recovery.isWaiting())) {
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
