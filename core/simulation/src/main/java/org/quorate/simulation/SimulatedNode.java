package org.quorate.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.Member;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ReloadResult;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.Node;
import org.quorate.engine.NodeDependencies;
import org.quorate.engine.NodeEvent;
import org.quorate.engine.NodeOutputs;
import org.quorate.engine.PersistentNodeState;
import org.quorate.engine.ReloadReadResult;
import org.quorate.engine.recording.FlightRecorder;
import org.quorate.engine.recording.Recording;
import org.quorate.engine.recording.RecordingHostEnvironment;
import org.quorate.knet.PreparedDatagram;
import org.quorate.knet.SendError;
import org.quorate.services.framework.ServiceId;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.RingObserver;
import org.quorate.totem.wire.MembJoin;

/**
 * One machine of a simulated cluster: a {@link Node} while it runs, and a disk that outlives it. This class carries out
 * all outputs of the node in order, and adds them to the fingerprint of the run.
 */
public final class SimulatedNode implements NodeOutputs {
    /** The status with which the daemon exits when it cannot write its state (spec 50 §2.1). */
    static final int STORE_FAILED_STATUS = 21;

    /** The times at which {@code exit-watcher.pl} sends the exit notice, in ms after the exit. */
    private static final int[] NOTICE_ROUNDS_MS = {0, 1, 3, 8, 28, 78};

    private final SimulatedCluster cluster;
    private final InnerState innerState = new InnerState();
    private final int position;
    private final int nodeId;
    private final SimulatedHost host;
    private final RandomSource seeds;
    private final SimulatedSocketBuffer waiting = new SimulatedSocketBuffer(this::onArrival);
    private final IcmpRateLimiter refusals = new IcmpRateLimiter();
    private final SimulatedDisk disk = new SimulatedDisk();
    private final SimulatedClock clock = new SimulatedClock();
    private final RingObserver ringObserver = new RingPacketForwarder();

    private final List<FlightRecorder> recorders = new ArrayList<>();
    private @Nullable Node node;
    private HostEnvironment machine;
    private Cmap cmap;
    private RunningConfiguration running;
    private int incarnation;
    private boolean isPaused;
    private boolean isWakeScheduled;
    /** When the process was last resumed, on the machine's clock. */
    private long resumedNanos = -1;

    private long wakeNanos;
    private long wakeAtNanos;
    private long inputNanos;
    private long busyUntilNanos;
    private boolean isDrainScheduled;
    private boolean isMuted;
    private boolean isRefusing;
    private boolean isAddressed = true;
    private boolean isStopping;
    private int lastExitStatus = -1;

    /** The exit notice of the running process. The next field holds that of the last process that exited with one. */
    private List<PreparedDatagram> preparedNotice = List.of();

    private List<PreparedDatagram> lastNotice = List.of();

    /**
     * The virtual time until which the firewall rejects incoming datagrams. The next field is the same for outgoing
     * ones.
     */
    private long rejectsInputUntilNanos;

    private long rejectsOutputUntilNanos;

    SimulatedNode(SimulatedCluster cluster, int position, SimulatedHost host, RandomSource seeds) {
        this.cluster = cluster;
        this.position = position;
        this.host = host;
        this.machine = host;
        ConfigurationResult.Accepted first = SimulatedConfigLoader.on(host);
        this.cmap = first.map();
        this.running = first.configuration();
        this.nodeId = running.cluster().localNodeId();
        this.seeds = seeds;
    }

    // ---- what a test or a scenario does to the machine

    public int nodeId() {
        return nodeId;
    }

    /** Returns the cluster that this machine belongs to. */
    public SimulatedCluster cluster() {
        return cluster;
    }

    /** Returns how many µs per second the machine's clock gains. The value is negative if the clock is slow. */
    public int driftPpm() {
        return clock.driftPpm();
    }

    /** Returns whether the process has been resumed and has yet to run the timers that expired while it was paused. */
    public boolean hasOverdueTimers() {
        return node().nextDeadlineNanos() < now() && node().nextDeadlineNanos() <= resumedNanos;
    }

    /**
     * Returns the configuration of the running process, or of the last one if none is running. Before the first start,
     * it is that of the file.
     */
    public ClusterConfiguration configuration() {
        return running.cluster();
    }

    /** Returns the cmap of the same process as {@link #configuration}. */
    public Cmap cmap() {
        return cmap;
    }

    public boolean isAddressed() {
        return isAddressed;
    }

    SimulatedHost host() {
        return host;
    }

    /** Returns the text of the machine's own corosync.conf. */
    public String configurationFile() {
        return host.configuration();
    }

    /** Replaces the machine's own corosync.conf, which the process reads when it starts or reloads. */
    public void writeConfigurationFile(String text) {
        host.writeConfiguration(text);
        cluster.onFault();
    }

    /** Returns the votes that corosync.conf gives this node. The invariants use it, so it shares no code with the product. */
    public int configuredVotes() {
        for (Map.Entry<String, CmapValue> entry :
                cmap.withPrefix("nodelist.node.").entrySet()) {
            String key = entry.getKey();
            if (key.endsWith(".nodeid") && entry.getValue().asLong() == nodeId) {
                CmapValue votes = cmap.get(key.substring(0, key.length() - "nodeid".length()) + "quorum_votes");
                return votes == null ? 1 : (int) votes.asLong();
            }
        }
        return 1;
    }

    /** Returns how often the node has been started. Clients of an earlier incarnation no longer exist. */
    public int incarnation() {
        return incarnation;
    }

    /** Returns whether the process is alive, even if it is paused. */
    public boolean isRunning() {
        return node != null && !node.hasExited() && !isMuted;
    }

    /** Returns whether the process runs and reports quorum to its clients. */
    public boolean isQuorate() {
        return isRunning()
                && node().services().quorum().isQuorate()
                && node().services().quorum().view().length > 0;
    }

    /** Returns whether a clean shutdown is in progress. */
    public boolean isStopping() {
        return isStopping;
    }

    public boolean isPaused() {
        return isPaused;
    }

    /** Returns the status of the last clean or fatal exit, or -1 if the process has never exited by itself. */
    public int lastExitStatus() {
        return lastExitStatus;
    }

    /**
     * Returns the running node, so that it can be queried.
     *
     * @throws IllegalStateException if it is not running
     */
    public Node node() {
        Node running = node;
        if (running == null) {
            throw new IllegalStateException("node " + nodeId + " is not running");
        }
        return running;
    }

    /**
     * Returns the current contents of the flight recorders of all incarnations, oldest first. The list is empty unless
     * recording is enabled.
     */
    public List<Recording> recordings() {
        return recorders.stream()
                .map(recorder -> recorder.snapshot("simulation"))
                .toList();
    }

    /** Returns the state directory, which outlives the process. */
    public SimulatedDisk disk() {
        return disk;
    }

    /** Starts the process with whatever is on the disk. */
    public void start() {
        if (isRunning()) {
            throw new IllegalStateException("node " + nodeId + " is already running");
        }
        incarnation++;
        forgetInputs();
        cluster.onIncarnation(this);
        PersistentNodeState state = disk.read();
        NodeDependencies surroundings = NodeDependencies.of(RandomSource.seeded(seeds.nextLong()), this);
        RecordingHostEnvironment recorded = new RecordingHostEnvironment(host, SimulatedClusterBuilder.PATH);
        machine = cluster.recordingBytes() > 0 ? recorded : host;
        ConfigurationResult.Accepted read = SimulatedConfigLoader.on(machine);
        cmap = read.map();
        running = read.configuration();
        if (cluster.recordingBytes() > 0) {
            FlightRecorder recorder = new FlightRecorder(
                    "simulation",
                    nodeId,
                    SimulatedClusterBuilder.PATH,
                    state,
                    recorded,
                    cluster.recordingBytes(),
                    now() / 1_000_000,
                    now());
            recorders.add(recorder);
            surroundings = recorder.around(surroundings);
        }
        Node started = new Node(running.cluster(), cmap, state, surroundings);
        started.observeRing(ringObserver);
        node = started;
        started.start(now());
        scheduleWake();
    }

    /** Simulates a power failure. What is durable on the disk survives. */
    public void crash() {
        node = null;
        forgetInputs();
        cluster.onEnd(this);
        if (disk.crash()) {
            cluster.observer().onStateLost(this);
        }
    }

    /**
     * Kills the process, after which its machine sends the exit notice. Until the process is started again, the machine
     * answers datagrams with "port unreachable".
     */
    public void crashProcess() {
        announceExit();
        crashProcessAndWatcher();
    }

    /**
     * Kills the process like {@link #crashProcess}, and also the exit watcher, so no exit notice is sent.
     * {@link #sendLastExitNotice} can send it later.
     */
    public void crashProcessAndWatcher() {
        lastNotice = preparedNotice.isEmpty() ? lastNotice : preparedNotice;
        node = null;
        forgetInputs();
        isRefusing = true;
        cluster.onEnd(this);
    }

    /** Sends the exit notice. Like the real watcher, this sends nothing once the next process has bound the port. */
    private void announceExit() {
        List<PreparedDatagram> notice = preparedNotice;
        if (notice.isEmpty()) {
            return;
        }
        lastNotice = notice;
        int exited = incarnation;
        for (int millis : NOTICE_ROUNDS_MS) {
            cluster.schedule(cluster.nowNanos() + millis * 1_000_000L, () -> {
                if (exited == incarnation) {
                    sendFromMachine(notice);
                }
            });
        }
    }

    /**
     * Sends the exit notice of the last dead process now, regardless of what runs on the machine. This models a very
     * late or replayed notice.
     */
    public void sendLastExitNotice() {
        sendFromMachine(lastNotice);
    }

    private void sendFromMachine(List<PreparedDatagram> datagrams) {
        if (!isAddressed || cluster.nowNanos() < rejectsOutputUntilNanos) {
            return;
        }
        for (PreparedDatagram datagram : datagrams) {
            int to = cluster.positionOf(datagram.hostId());
            byte[] bytes = datagram.bytes();
            // A notice is smaller than any MTU.
            boolean _ =
                    cluster.network().send(cluster.nowNanos(), position, to, datagram.link(), bytes, 0, bytes.length);
        }
    }

    /**
     * Makes the machine's firewall reject corosync's datagrams with "port unreachable" for the given time from now. A
     * time of 0 ends that.
     *
     * @param outgoing whether it also rejects what the process sends, which then fails with EPERM
     */
    public void reject(long nanos, boolean outgoing) {
        if (nanos > 0 || isRejecting()) {
            cluster.onFault();
            cluster.schedule(cluster.nowNanos() + nanos, cluster::onFault);
        }
        rejectsInputUntilNanos = cluster.nowNanos() + nanos;
        rejectsOutputUntilNanos = outgoing ? rejectsInputUntilNanos : 0;
    }

    /** Returns whether {@link #reject} is in effect. */
    public boolean isRejecting() {
        return cluster.nowNanos() < rejectsInputUntilNanos;
    }

    /** Returns whether the machine answers this datagram with "port unreachable". */
    boolean answersPortUnreachable(IpAddress source) {
        return (isRefusing || isRejecting()) && isAddressed && refusals.allows(source, cluster.nowNanos());
    }

    /** Reports to the node that the machine at this address has answered a datagram with "port unreachable". */
    void onRefused(int link, IpAddress destination) {
        input(running -> running.onPeerError(now(), link, destination, destination, "Connection refused"));
    }

    private void forgetInputs() {
        preparedNotice = List.of();
        isRefusing = false;
        isPaused = false;
        isMuted = false;
        isStopping = false;
        isWakeScheduled = false;
        busyUntilNanos = 0;
        waiting.clear();
    }

    /** Erases the state directory. This takes effect at the next start. */
    public void loseDisk() {
        disk.lose();
        cluster.observer().onStateLost(this);
    }

    /** Takes a backup of the state directory for {@link #restoreDisk}. */
    public void snapshotDisk() {
        disk.snapshot();
    }

    /**
     * Restores the last backup of the state directory, or an empty one if there is none. This takes effect at the next
     * start.
     */
    public void restoreDisk() {
        disk.restore();
        cluster.observer().onStateLost(this);
    }

    /** Asks all nodes to reload their configuration, as {@code corosync-cfgtool -R} does. */
    public void reload() {
        input(asked -> asked.reload(now(), 0));
    }

    /** Makes each input keep the CPU busy for this long. Meanwhile, datagrams wait in the socket buffer. */
    public void slowCpu(long nanosPerInput) {
        inputNanos = nanosPerInput;
    }

    /**
     * Makes the machine's clock drift from now on.
     *
     * @param ppm how many µs per second the clock gains, -500000..500000; negative if it is slow
     */
    public void driftClock(int ppm) {
        if (Math.abs(ppm) > 500_000) {
            throw new IllegalArgumentException("a clock drift must be -500000..500000 ppm, not " + ppm);
        }
        clock.drift(cluster.nowNanos(), ppm);
        isWakeScheduled = false;
        scheduleWake();
    }

    /**
     * Removes or restores the machine's addresses, as {@code ip addr del} or a link failure of the only interface does.
     * Without them, the kernel rejects whatever the process sends, and nothing reaches it.
     */
    public void setAddressed(boolean addressed) {
        isAddressed = addressed;
        cluster.onFault();
    }

    /** Shuts the process down cleanly, as SIGTERM does. */
    public void shutDown() {
        input(running -> {
            isStopping = true;
            cluster.onFault();
            running.shutDown(now());
        });
    }

    /**
     * Pauses the process, as SIGSTOP does. Nothing is handled until {@link #resume}, and datagrams wait in the socket
     * buffer.
     */
    public void pause() {
        isPaused = true;
        cluster.onFault();
    }

    /** Resumes the process, as SIGCONT does. */
    public void resume() {
        if (isPaused) {
            resumedNanos = now();
            cluster.onFault();
        }
        isPaused = false;
        wake();
        drain();
    }

    /**
     * Applies an input from a client or the operator at the current time. It is ignored if the process is not running
     * or is paused.
     */
    public void input(NodeCall input) {
        Node running = node;
        if (running == null || running.hasExited() || isPaused) {
            return;
        }
        input.apply(running);
        scheduleWake();
    }

    /** A call on the running node. */
    @FunctionalInterface
    public interface NodeCall {
        void apply(Node running);
    }

    void onArrival(int link, IpAddress source, int port, byte[] buffer, int length) {
        Node running = node;
        if (running == null || running.hasExited() || !isAddressed || isRejecting()) {
            return;
        }
        if (isPaused || isBusy()) {
            waiting.keep(link, source, port, buffer, length);
            scheduleDrain();
            return;
        }
        running.onDatagram(now(), link, source, port, buffer, 0, length);
        spendTime();
        scheduleWake();
    }

    private boolean isBusy() {
        return busyUntilNanos > cluster.nowNanos();
    }

    private void spendTime() {
        if (inputNanos > 0) {
            busyUntilNanos = Math.max(busyUntilNanos, cluster.nowNanos()) + inputNanos;
        }
    }

    private void scheduleDrain() {
        if (!isPaused && !isDrainScheduled && !waiting.isEmpty()) {
            isDrainScheduled = true;
            cluster.schedule(busyUntilNanos, () -> {
                isDrainScheduled = false;
                drain();
            });
        }
    }

    private void drain() {
        while (!waiting.isEmpty() && !isPaused && !isBusy()) {
            waiting.deliverNext();
        }
        scheduleDrain();
    }

    /** Returns the node's monotonic clock, in ns. */
    public long clockNanos() {
        return clock.local(cluster.nowNanos());
    }

    private long now() {
        return clockNanos();
    }

    private void wake() {
        if (isBusy() && !isPaused) {
            int scheduledFor = incarnation;
            cluster.schedule(busyUntilNanos, () -> {
                if (scheduledFor == incarnation) {
                    wake();
                }
            });
            return;
        }
        Node running = node;
        if (running != null && !running.hasExited() && !isPaused) {
            running.onTimers(now());
            spendTime();
            scheduleWake();
        }
    }

    private void scheduleWake() {
        Node running = node;
        if (running == null || running.hasExited()) {
            return;
        }
        TimeProgress.check(this, running.unfinishedInputs());
        innerState.afterInput(this);
        long deadline = running.nextDeadlineNanos();
        if (deadline == Long.MAX_VALUE || (isWakeScheduled && wakeNanos <= deadline)) {
            return;
        }
        // Waking too early is harmless, but waking too late is not. A stale wake-up finds no timer due.
        isWakeScheduled = true;
        wakeNanos = deadline;
        wakeAtNanos = Math.max(clock.global(deadline), cluster.nowNanos());
        cluster.wakeAt(wakeAtNanos, this, incarnation);
    }

    void onWake(int scheduledFor) {
        if (scheduledFor != incarnation || !isWakeScheduled || wakeAtNanos != cluster.nowNanos()) {
            return;
        }
        isWakeScheduled = false;
        wake();
    }

    // ---- the outputs of the node

    @Override
    public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {
        if (isMuted) {
            return;
        }
        if (!isAddressed) {
            refuse(link, hostId, SendError.UNREACHABLE, 0);
            return;
        }
        if (cluster.nowNanos() < rejectsOutputUntilNanos) {
            refuse(link, hostId, SendError.NOT_PERMITTED, 0);
            return;
        }
        int to = cluster.positionOf(hostId);
        for (int at = 0; at < length; at += segmentSize) {
            int piece = Math.min(segmentSize, length - at);
            cluster.hash().add(((long) nodeId << 32) | piece);
            cluster.hash().add(buffer, offset + at, piece);
            if (!cluster.network().send(cluster.nowNanos(), position, to, link, buffer, offset + at, piece)) {
                refuse(
                        link,
                        hostId,
                        SendError.MESSAGE_TOO_BIG,
                        cluster.network().mtu(link));
            }
        }
    }

    /** Reports a send error to the node as a separate input, as the kernel does. */
    private void refuse(int link, int hostId, SendError error, int mtu) {
        int sentBy = incarnation;
        cluster.schedule(cluster.nowNanos(), () -> {
            if (sentBy == incarnation) {
                input(running -> running.onSendError(now(), link, hostId, error, mtu, 1));
            }
        });
    }

    @Override
    public void prepareExitNotice(List<PreparedDatagram> datagrams) {
        if (!isMuted) {
            preparedNotice = datagrams;
        }
    }

    @Override
    public void storeRingSequence(long sequence) {
        PersistentNodeState before = disk.read();
        if (Long.compareUnsigned(sequence, before.ringSequence()) < 0) {
            throw new IllegalStateException("node " + nodeId + ": the ring sequence went back from "
                    + Long.toHexString(before.ringSequence()) + " to " + Long.toHexString(sequence));
        }
        store(new PersistentNodeState(sequence, before.expectedVotesTracking()));
        cluster.hash().add(sequence);
    }

    /**
     * Stores the state. A process that cannot make its state durable exits here, before it sends anything that depends
     * on that state. The rest of the input, which a real process would not have reached, is neither carried out nor
     * shown to observers.
     */
    private void store(PersistentNodeState state) {
        if (!isMuted && !disk.write(state)) {
            isMuted = true;
            exit(STORE_FAILED_STATUS, "");
        }
    }

    @Override
    public void storeExpectedVotesTracking(int barrier) {
        store(new PersistentNodeState(disk.read().ringSequence(), barrier));
    }

    @Override
    public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return cluster.isLogEnabled(subsystem, level);
    }

    @Override
    public void log(LogEvent event) {
        cluster.observer().onLog(this, event);
    }

    @Override
    public void openLinks(ClusterConfiguration opened) {
        for (Member member : opened.members()) {
            cluster.positionOf(member.nodeId());
        }
    }

    @Override
    public void ready() {
        cluster.hash().add(nodeId);
        cluster.observer().onReady(this);
    }

    @Override
    public void serviceUnloading(ServiceId service) {
        if (!isMuted) {
            cluster.observer().onServiceUnloading(this, service);
        }
    }

    @Override
    public ReloadReadResult readConfiguration() {
        ReloadResult result = ConfigurationReload.prepare(SimulatedClusterBuilder.PATH, machine, cmap, running);
        if (result instanceof ReloadResult.Ready ready) {
            running = ready.configuration();
        }
        return new ReloadReadResult.Validated(result);
    }

    @Override
    public void reopenLogs() {
        // A simulated node has no log files.
    }

    @Override
    public void exit(int status, String where) {
        lastExitStatus = status;
        cluster.observer().onExit(this, status, where);
        int ended = incarnation;
        cluster.schedule(cluster.nowNanos(), () -> {
            if (node != null && ended == incarnation) {
                announceExit();
                node = null;
                forgetInputs();
                cluster.onEnd(this);
            }
        });
    }

    @Override
    public void event(NodeEvent event) {
        if (!isMuted) {
            cluster.observer().onEvent(this, event);
        }
    }

    @Override
    public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        if (isMuted) {
            return;
        }
        cluster.hash().add(buffer, offset, length);
        cluster.observer().onMessage(this, client, senderNodeId, pid, buffer, offset, length);
    }

    @Override
    public void cpgConfiguration(long client, CpgConfiguration change) {
        if (!isMuted) {
            cluster.observer().onConfiguration(this, client, change);
        }
    }

    @Override
    public String toString() {
        return "node " + nodeId;
    }

    /** Forwards the Totem packets to the observer of the run. */
    private final class RingPacketForwarder implements RingObserver {
        @Override
        public void onSend(byte[] packet, int offset, int length) {
            if (!isMuted) {
                cluster.observer().onRingPacketSent(SimulatedNode.this, packet, offset, length);
            }
        }

        @Override
        public void onJoinReceived(MembJoin join) {
            cluster.observer().onJoinReceived(SimulatedNode.this, join);
        }

        @Override
        public void onDeliver(byte[] packet, int offset, int length) {
            if (!isMuted) {
                cluster.observer().onRingPacketDelivered(SimulatedNode.this, packet, offset, length);
            }
        }

        @Override
        public void onConfigurationChange(ConfigurationChange change) {
            if (!isMuted) {
                cluster.observer().onRingConfiguration(SimulatedNode.this, change);
            }
        }
    }
}
