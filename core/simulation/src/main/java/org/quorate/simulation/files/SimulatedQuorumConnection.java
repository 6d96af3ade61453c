package org.quorate.simulation.files;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.base.JoinCounts;
import org.quorate.base.RingId;
import org.quorate.base.VotequorumFlag;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.node.ReplicatedTreeWriter;
import org.quorate.clusterfs.node.WriteQuorumRule;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.config.VotingConfig;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.cmap.JoinCountReader;
import org.quorate.engine.QuorumView;
import org.quorate.services.votequorum.VotequorumInfo;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.files.ProcessScheduler.ConnectionQueue;

/** The connection over which a simulated pmxcfs process learns of rings, votes and quorum. */
final class SimulatedQuorumConnection {
    private static final long VOTES_EVERY_NANOS = 10 * ProcessScheduler.SECOND;
    /**
     * The votequorum flags under which quorum is not a plain majority. Only {@link MajorityWrites} uses them, because
     * it must not rely on the rule that it checks to decide when a majority is needed.
     */
    private static final int MORE_THAN_ARITHMETIC = VotequorumFlag.mask(
            VotequorumFlag.TWO_NODE,
            VotequorumFlag.LAST_MAN_STANDING,
            VotequorumFlag.AUTO_TIE_BREAKER,
            VotequorumFlag.QDEVICE_REGISTERED);

    private final SimulatedFileSystem machine;
    private final SimulatedNode node;
    private final ProcessScheduler scheduler;
    private final ReplicatedTreeWriter writing;
    private final Runnable onInterruption;
    private final ConnectionQueue queue;

    /** The incarnation of the engine that this process is connected to, or 0 if it is not connected. */
    private int engine;

    private RingTimeouts ringTimeouts = RingTimeouts.UNKNOWN;
    private QdeviceTimeouts deviceTimeouts = QdeviceTimeouts.DEFAULT;

    private boolean heardQuorate;
    private RingId heardRing = RingId.NONE;
    private List<Integer> heardNodes = List.of();
    private boolean isArithmetic;
    private boolean hasDevice;

    /** The engine's latest quorum decision, whether or not this process has been notified of it. */
    private boolean isEngineQuorate;

    private RingId engineRing = RingId.NONE;
    private RingId countedRing = RingId.NONE;
    private JoinCounts heardJoins = JoinCounts.NONE;
    private JoinCounts engineJoins = JoinCounts.NONE;
    private ClusterInformation lastInformation = new ClusterInformation("", 0, List.of());

    /**
     * Creates a connection that is not open yet.
     *
     * @param onInterruption runs when the node loses quorum or changes sides in a partition
     */
    SimulatedQuorumConnection(
            SimulatedFileSystem machine,
            ProcessScheduler scheduler,
            ReplicatedTreeWriter writing,
            Runnable onInterruption) {
        this.machine = machine;
        this.node = machine.node();
        this.scheduler = scheduler;
        this.writing = writing;
        this.onInterruption = onInterruption;
        this.queue = scheduler.newQueue();
    }

    ConnectionQueue queue() {
        return queue;
    }

    int engineIncarnation() {
        return engine;
    }

    boolean hasEngine() {
        return engine != 0 && node.isRunning() && node.incarnation() == engine;
    }

    boolean isEngineQuorate() {
        return isEngineQuorate;
    }

    RingId engineRing() {
        return engineRing;
    }

    List<Integer> heardNodes() {
        return heardNodes;
    }

    boolean isArithmetic() {
        return isArithmetic;
    }

    BoundedWaits boundedWaits() {
        return new BoundedWaits(ringTimeouts, deviceTimeouts);
    }

    /** Connects, unless the connection is open or no engine answers. */
    void tryToConnect(CpgProcessId id) {
        if (engine == 0 && node.isRunning() && !node.isPaused()) {
            engine = node.incarnation();
            writing.clusterChanged(information());
            QuorumView now = node.node().quorumStatus();
            isEngineQuorate = now.quorate();
            engineRing = now.ringId();
            heardQuorate = isEngineQuorate;
            heardRing = engineRing;
            heardNodes = now.members().stream().map(QuorumView.Voter::nodeId).toList();
            engineJoins = joinCounts(heardNodes);
            readVotes();
            writing.identified(id, engine);
            scheduler.later(VOTES_EVERY_NANOS, this::readVotesNowAndThen);
        }
    }

    /** Queues the end of an engine. The action runs when the process notices that it has lost its connection. */
    void engineGone(int incarnation, Runnable onLoss) {
        if (engine != incarnation) {
            return;
        }
        queue.add(() -> {
            if (engine != 0 && !hasEngine()) {
                engine = 0;
                writing.quorumUnknown(heardRing, heardNodes, heardQuorate);
                heardQuorate = false;
                onLoss.run();
            }
        });
    }

    /** Returns whether this decision, not yet passed to {@link #decided}, means that the QDevice has withdrawn its vote. */
    boolean isDeviceVoteLost(RingId ring, boolean quorate) {
        return hasDevice && isEngineQuorate && !quorate && ring.equals(engineRing);
    }

    /** Notes a quorum decision of the engine and queues its notification. */
    void decided(RingId ring, boolean quorate, List<Integer> nodes) {
        isEngineQuorate = quorate;
        JoinCounts joins = joinCounts(nodes);
        if (!quorate || hasChangedSides(engineJoins, joins)) {
            onInterruption.run();
        }
        engineJoins = joins;
        engineRing = ring;
        int from = engine;
        queue.addStalling(() -> {
            if (engine == from) {
                heardQuorate = quorate;
                heardRing = ring;
                heardNodes = nodes;
                readVotes();
            }
        });
    }

    private void readVotesNowAndThen() {
        if (hasEngine()) {
            if (machine.all().needMajority() || writing.waitsForNewerFiles()) {
                readVotes();
            }
            scheduler.later(VOTES_EVERY_NANOS, this::readVotesNowAndThen);
        }
    }

    private void readVotes() {
        // The real process passes a loss of quorum on without a query, so it needs no engine that runs.
        if (!hasEngine() && heardQuorate) {
            return;
        }
        if (node.isPaused() && heardQuorate) {
            scheduler.later(ProcessScheduler.RETRY_NANOS, this::readVotes);
            return;
        }
        VotequorumInfo votes = hasEngine() ? node.node().quorumStatus().votes() : null;
        hasDevice = votes != null && votes.qdeviceVotes() > 0;
        isArithmetic = votes != null && (votes.flags() & MORE_THAN_ARITHMETIC) == 0;
        // The real process does not read the votes of a ring without quorum.
        WriteQuorumRule rule = votes == null || !heardQuorate
                ? WriteQuorumRule.ofRing(information())
                : WriteQuorumRule.of(report(votes), information(), machine.all().needMajority());
        if (votes != null) {
            int configured =
                    rule.votes().values().stream().mapToInt(Integer::intValue).sum();
            machine.history()
                    .quorumHeard(
                            machine.all().nowNanos(),
                            heardQuorate,
                            heardRing,
                            heardNodes,
                            votes,
                            configured,
                            machine.all()
                                    .witness()
                                    .filter(WitnessHistory::isTrusted)
                                    .isPresent());
            if (heardQuorate) {
                machine.all()
                        .witness()
                        .ifPresent(witness -> witness.quorumHeard(machine.node().nodeId(), heardNodes));
            }
        }
        if (heardQuorate && !heardRing.equals(countedRing)) {
            countedRing = heardRing;
            JoinCounts joins = joinCounts(heardNodes);
            // A process that reads the counts late cannot tell two ring changes from one.
            if (hasChangedSides(heardJoins, joins)) {
                onInterruption.run();
            }
            heardJoins = joins;
        }
        writing.quorumChanged(heardRing, heardQuorate, rule.inRing(heardNodes, heardJoins));
    }

    private boolean hasChangedSides(JoinCounts before, JoinCounts after) {
        Set<Integer> stayed = after.stayedSince(before);
        return !after.joinedSince(before).isEmpty()
                && !stayed.containsAll(before.byNode().keySet())
                && !machine.all().isMajorityOf(stayed);
    }

    private JoinCounts joinCounts(List<Integer> nodes) {
        return JoinCountReader.read(
                key -> Optional.ofNullable(node.node().cmap().get(key)), nodes);
    }

    private static WriteQuorumRule.Report report(VotequorumInfo votes) {
        return new WriteQuorumRule.Report(
                votes.flags(), votes.quorum(), votes.highestExpected(), votes.totalVotes(), votes.qdeviceVotes());
    }

    /** Polls the keys that the daemon tracks. */
    void readTimeouts() {
        if (!hasEngine()) {
            return;
        }
        ringTimeouts = RingTimeouts.read(this::number);
        deviceTimeouts = QdeviceTimeouts.read(this::number);
        writing.timeoutsChanged(ringTimeouts, deviceTimeouts);
    }

    private Optional<Long> number(String key) {
        return Optional.ofNullable(node.node().cmap().get(key)).map(CmapValue::asLong);
    }

    /** Returns the cluster as the engine's cmap describes it. */
    private ClusterInformation information() {
        if (!hasEngine()) {
            return lastInformation;
        }
        List<ClusterInformation.Node> nodes =
                VotingConfig.ofValues(node.node().cmap().withPrefix(VotingConfig.NODE_PREFIX)).nodesWithId().stream()
                        .map(each -> new ClusterInformation.Node(
                                each.name().orElse("node" + Integer.toUnsignedString(each.id())),
                                each.id(),
                                each.cappedVotes()))
                        .toList();
        lastInformation = new ClusterInformation("simulated", 1, nodes);
        return lastInformation;
    }
}
