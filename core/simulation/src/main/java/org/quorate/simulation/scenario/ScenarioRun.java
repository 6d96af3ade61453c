package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.simulation.CompositeSimulationObserver;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.OrderHistory;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.SimulationObserver;
import org.quorate.simulation.device.QdeviceSimulation;
import org.quorate.simulation.files.FileSystemSimulation;
import org.quorate.simulation.files.FilesRecovery;
import org.quorate.simulation.files.SimulatedFileSystem;
import org.quorate.simulation.ha.CoroutineThreads;
import org.quorate.simulation.ha.HaSetup;
import org.quorate.simulation.ha.HaSimulation;
import org.quorate.simulation.invariant.CpgMembership;
import org.quorate.simulation.invariant.InvariantChecker;
import org.quorate.simulation.invariant.Liveness;

/**
 * One run of a scenario. It creates the cluster and its traffic, applies the steps at their times, and checks all
 * invariants throughout. A violation is thrown as an {@link AssertionError} that says when it happened.
 */
public final class ScenarioRun {
    /** The interval at which violations are collected. A violation is reported at most this long after it happened. */
    private static final long SLICE_MILLIS = 50;

    /** The same for runs with HA, which last many minutes and are mostly idle. */
    private static final long HA_SLICE_MILLIS = 1_000;

    /** The time in which all messages must be delivered once the ring is complete again. */
    private static final long QUIET_MILLIS = 30_000;

    /** The number of clients on each node that take part in the random traffic. */
    private static final int CLIENTS = 3;

    private static final int BURST_WHEN_FULL = 16;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final int MTU = 1500;

    private final Scenario scenario;
    private final OrderHistory history = new OrderHistory();
    private final InvariantChecker invariants = new InvariantChecker();
    private final RingInstallationTracker installations;
    private final SimulatedCluster cluster;
    private final RandomSource random;
    private final @Nullable StepListener listener;
    private final @Nullable FileSystemSimulation files;
    private final @Nullable QdeviceSimulation devices;
    private final @Nullable HaSimulation ha;
    private TrafficProfile traffic;
    private boolean isTrafficScheduled;
    private boolean isSending = true;
    private long repairedAtNanos = -1;
    private long wholeAfterMillis = -1;

    /** Builds the cluster of a run. */
    @FunctionalInterface
    public interface ClusterSource {
        SimulatedCluster build(long seed, SimulationObserver observer);
    }

    /** Is notified of each step of a run and of its results. */
    public interface StepListener extends SimulationObserver {
        /** Called when the run begins. */
        void onCluster(SimulatedCluster started);

        /** Called before that if the scenario has cluster file systems. */
        default void onFileSystems(FileSystemSimulation files) {}

        void onStep(ScenarioStep step);

        /** Called with a remark about a node, such as the result of an action. */
        void onNote(int nodeId, String text);
    }

    public ScenarioRun(Scenario scenario) {
        this(scenario, CoroutineThreads.NONE);
    }

    /** Prepares a run of a scenario that may have an HA stack. */
    public ScenarioRun(Scenario scenario, CoroutineThreads threads) {
        this(scenario, scenario.setup().plan()::build, null, threads);
    }

    /** Prepares a run of a scenario without an HA stack. */
    public ScenarioRun(Scenario scenario, ClusterSource source, @Nullable StepListener listener) {
        this(scenario, source, listener, CoroutineThreads.NONE);
    }

    /**
     * Prepares a run.
     *
     * @param source builds the cluster, instead of the scenario's setup
     * @param listener is notified of the steps, and also observes the nodes
     * @param threads carry the daemons of the HA stack
     */
    public ScenarioRun(
            Scenario scenario, ClusterSource source, @Nullable StepListener listener, CoroutineThreads threads) {
        this.scenario = scenario;
        this.traffic = scenario.setup().traffic();
        this.listener = listener;
        installations = new RingInstallationTracker(this::nowNanos);
        List<SimulationObserver> observers = new ArrayList<>(List.of(history, invariants, installations));
        if (listener != null) {
            observers.add(listener);
        }
        ClientEventRouter clients = new ClientEventRouter(new CompositeSimulationObserver(observers));
        cluster = source.build(scenario.setup().seed(), clients);
        HaSetup haSetup = scenario.setup().ha();
        files = scenario.setup().files() == 0 && haSetup == null
                ? null
                : new FileSystemSimulation(
                        cluster, scenario.setup().files(), scenario.setup().majorityWrites(), this::fileSystemSays);
        devices = QdeviceSimulation.areConfiguredIn(cluster) ? new QdeviceSimulation(cluster, this::note) : null;
        if (files != null && devices != null) {
            files.witnessedBy(devices);
        }
        ha = haSetup == null || files == null
                ? null
                : new HaSimulation(haSetup, files, devices, threads, new HaListener());
        clients.show(files, devices == null ? SimulationObserver.NONE : devices);
        random = RandomSource.seeded(scenario.setup().seed() ^ 0x7261_6666_6963L);
    }

    public SimulatedCluster cluster() {
        return cluster;
    }

    private long nowNanos() {
        return cluster.nowNanos();
    }

    /** Records that an operator manually sets the expected votes of this node's partition. */
    void onOperator(int nodeId) {
        invariants.onVotesSetByHand(cluster.node(nodeId));
        ha().ifPresent(HaSimulation::onVotesSetByHand);
    }

    RingInstallationTracker installations() {
        return installations;
    }

    /** Ends the run if the condition does not hold now. */
    void demand(ScenarioAssertion assertion) {
        check();
        String failure = assertion.failure(this);
        if (failure != null) {
            throw new ScenarioCheckFailure(assertion, failure);
        }
    }

    /** Returns the traffic, and what the clients have received of it. */
    public OrderHistory history() {
        return history;
    }

    /** Returns how long after {@code repair} all nodes had formed one ring, in ms, or -1 if there was no repair. */
    public long wholeAfterMillis() {
        return wholeAfterMillis;
    }

    void note(int nodeId, String text) {
        if (listener != null) {
            listener.onNote(nodeId, text);
        }
    }

    private void fileSystemSays(int nodeId, Level level, String text) {
        if (level == Level.WARNING || level == Level.CRIT) {
            note(nodeId, "file system: " + text);
        }
    }

    /** Returns the cluster file systems, or null if the scenario has none. */
    public @Nullable FileSystemSimulation files() {
        return files;
    }

    /** Returns the file system of one node, or null if the scenario has none. */
    @Nullable
    SimulatedFileSystem files(int nodeId) {
        return files == null ? null : files.machine(nodeId);
    }

    Optional<QdeviceSimulation> devices() {
        return Optional.ofNullable(devices);
    }

    /** Returns the HA stack, if the scenario has one. */
    public Optional<HaSimulation> ha() {
        return Optional.ofNullable(ha);
    }

    /** Cuts the power of a machine's HA stack and file system, if it has them. */
    void powerOff(int nodeId) {
        if (ha != null) {
            ha.machine(nodeId).powerOff();
        } else if (files != null) {
            files.powerLost(nodeId);
        }
    }

    void repairFiles() {
        if (files != null) {
            files.repair();
        }
    }

    boolean isNamedSilent(int silent, int nodeId) {
        return files != null && files.hasNamedAsAwaited(nodeId, silent);
    }

    void restoreMtus() {
        for (int link = 0; link < scenario.setup().links(); link++) {
            cluster.setMtu(link, MTU);
        }
    }

    void repaired() {
        repairedAtNanos = cluster.nowNanos();
    }

    /**
     * Runs the scenario to its end.
     *
     * @return the fingerprint of the run, which is equal for equal scenarios
     * @throws AssertionError if an invariant was violated
     */
    public long run() {
        begin(scenario.steps());
        if (ha != null) {
            runWithHa(ha);
        } else {
            runUntil(scenario.durationNanos());
            if (repairedAtNanos >= 0) {
                checkRecovery();
            }
        }
        history.check();
        return cluster.fingerprint();
    }

    /** Starts everything but the HA stack, and schedules these steps. */
    void begin(List<ScenarioStep> steps) {
        if (listener != null) {
            if (files != null) {
                listener.onFileSystems(files);
            }
            listener.onCluster(cluster);
        }
        cluster.startAll();
        for (ScenarioStep step : steps) {
            cluster.schedule(step.atNanos(), () -> take(step));
        }
        scheduleTraffic();
        if (files != null) {
            files.begin();
        }
    }

    private void checkRecovery() {
        awaitWholeRing();
        devices().ifPresent(this::awaitVotes);
        awaitFiles();
        isSending = false;
        runUntil(cluster.nowNanos() + QUIET_MILLIS * NANOS_PER_MS);
        cluster.nodes().forEach(history::checkSelfDelivery);
        CpgMembership.check(cluster, history);
        if (files != null) {
            files.checkAtRest();
        }
    }

    /**
     * Runs until every service that can run is back. The checks of {@link #checkRecovery} do not apply, because a
     * watchdog may still reset a node after the repair.
     */
    private void runWithHa(HaSimulation stack) {
        try {
            stack.begin();
            runUntil(scenario.durationNanos());
            while (!stack.hasSettled()) {
                runUntil(cluster.nowNanos() + HA_SLICE_MILLIS * NANOS_PER_MS);
            }
        } finally {
            stack.end();
        }
    }

    void take(ScenarioStep step) {
        if (listener != null) {
            listener.onStep(step);
        }
        if (ha != null && !(step.action() instanceof ScenarioAction.Check)) {
            ha.onStep();
        }
        step.action().apply(this);
    }

    void runUntil(long endNanos) {
        while (cluster.nowNanos() < endNanos) {
            long left = endNanos - cluster.nowNanos();
            cluster.runForNanos(Math.min((ha == null ? SLICE_MILLIS : HA_SLICE_MILLIS) * NANOS_PER_MS, left));
            check();
        }
    }

    /**
     * Checks that all invariants have held so far. Callers that drive the steps themselves use this.
     *
     * @throws AssertionError if an invariant was violated
     */
    public void check() {
        if (ha != null) {
            ha.check();
        }
        if (devices != null) {
            devices.check();
        }
        invariants.throwIfViolated();
        history.checkEachStep();
        if (files != null) {
            files.check();
        }
    }

    /** Waits for one ring of all nodes. The traffic continues, because the ring must be able to form under load. */
    private void awaitWholeRing() {
        long bound = Liveness.boundMillis(cluster.nodes().getFirst().node().configuration());
        long endNanos = repairedAtNanos + bound * NANOS_PER_MS;
        while (!Liveness.stragglers(cluster).isEmpty()) {
            if (cluster.nowNanos() >= endNanos) {
                throw Liveness.violation(cluster, bound);
            }
            cluster.runFor(SLICE_MILLIS);
            check();
            // This restarts nodes whose clean shutdown was still in progress at the time of the repair.
            cluster.nodes().stream().filter(node -> !node.isRunning()).forEach(SimulatedNode::start);
        }
        wholeAfterMillis = Math.max(0, (cluster.nowNanos() - repairedAtNanos) / NANOS_PER_MS);
    }

    private void awaitVotes(QdeviceSimulation all) {
        if (!cluster.runUntilEach(SLICE_MILLIS, () -> all.withoutVote().isEmpty(), all.recoveryMillis())) {
            throw new InvariantViolation(
                    "Liveness",
                    "nodes " + all.withoutVote() + " lack the device's vote " + all.recoveryMillis()
                            + " ms after their ring was complete");
        }
    }

    /** Waits until all file systems are writable. The workers continue until then. */
    private void awaitFiles() {
        FileSystemSimulation all = files;
        if (all == null) {
            return;
        }
        long endNanos = cluster.nowNanos() + FilesRecovery.boundMillis() * NANOS_PER_MS;
        while (!all.stragglers().isEmpty() && cluster.nowNanos() < endNanos) {
            // A process that notices an earlier disk failure only now must be restarted too.
            all.repair();
            runUntil(cluster.nowNanos() + SLICE_MILLIS * NANOS_PER_MS);
        }
        all.endWork();
    }

    // ---- traffic

    private void scheduleTraffic() {
        if (traffic != TrafficProfile.NONE && !isTrafficScheduled) {
            long gap = traffic.nextGapMillis(random) * NANOS_PER_MS;
            isTrafficScheduled = true;
            cluster.schedule(cluster.nowNanos() + gap, () -> {
                isTrafficScheduled = false;
                if (isSending) {
                    sendSome();
                    scheduleTraffic();
                }
            });
        }
    }

    /** Sets how much the clients send from now on. */
    void changeTraffic(TrafficProfile amount) {
        traffic = amount;
        scheduleTraffic();
    }

    private void sendSome() {
        if (traffic == TrafficProfile.NONE) {
            return;
        }
        if (traffic == TrafficProfile.FULL) {
            cluster.nodes().forEach(node -> {
                int burst = 0;
                while (burst < BURST_WHEN_FULL && sendOne(node, 1)) {
                    burst++;
                }
            });
            return;
        }
        SimulatedNode node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        sendOne(node, 1 + random.nextInt(CLIENTS));
    }

    private boolean sendOne(SimulatedNode node, int client) {
        if (!node.isRunning() || node.isPaused()) {
            return false;
        }
        if (client == 1) {
            history.join(node);
        }
        return history.send(node, client, traffic.nextSize(random));
    }

    private final class HaListener implements HaSimulation.Listener {
        @Override
        public void onNote(int nodeId, String text) {
            note(nodeId, text);
        }

        @Override
        public void setExpectedVotes(int nodeId, int votes) {
            new ScenarioAction.ExpectedVotes(votes, nodeId).apply(ScenarioRun.this);
        }
    }
}
