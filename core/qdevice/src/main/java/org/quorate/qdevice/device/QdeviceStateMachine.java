package org.quorate.qdevice.device;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.RingId;
import org.quorate.base.VoteTenure;
import org.quorate.base.WitnessRecord;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.device.VoteLease.VoteState;
import org.quorate.qdevice.wire.QnetNodeListEntry;

/**
 * Implements corosync-qdevice as a deterministic, single-threaded object. It starts working with the first
 * {@link #onRing}.
 */
public final class QdeviceStateMachine {
    /** The CPG group in which QDevices that have two qnetd servers agree on one of them. */
    public static final String GROUP = "quorate_qdevice_v1";

    /** A poll that was sent to corosync. */
    record Poll(boolean castsVote, RingId ring, long nanos) {}

    final QdeviceSettings settings;
    final QdeviceOutputs host;
    final Timers timers;
    final RandomSource random;
    final LocalPartitionState partition;
    final HeuristicsScheduler heuristics;
    final List<QnetdClientConnection> links = new ArrayList<>();
    final QnetdServerSelector choice;
    final WitnessRelay witness;
    Poll lastPoll = new Poll(false, RingId.NONE, 0);

    /** Whether corosync has a new ring and serves no clients until it is polled or {@code sync_timeout} expires. */
    boolean engineWaits;

    private final Timer nextVote;
    private boolean isHandingOver;
    private long contestedSinceNanos = VoteLease.NEVER;
    private @Nullable VoteTenure tenure;

    /**
     * Creates the device.
     *
     * @param map the cmap values from which the settings were read
     */
    public QdeviceStateMachine(
            QdeviceSettings settings, Map<String, String> map, QdeviceOutputs host, Timers timers, RandomSource random)
            throws InvalidSettingException {
        this.settings = settings;
        this.host = host;
        this.timers = timers;
        this.random = random;
        partition = new LocalPartitionState(ConfiguredNodeList.read(new CmapSettingsReader(map), settings));
        heuristics = new HeuristicsScheduler(
                HeuristicsSettings.read(new CmapSettingsReader(map), settings, host), host, timers, this::sendNews);
        nextVote = timers.create("vote", this::vote);
        choice = new QnetdServerSelector(this);
        witness = new WitnessRelay(this);
        for (int index = 0; index < settings.servers.size(); index++) {
            links.add(new QnetdClientConnection(this, index));
        }
    }

    // ---- Events from corosync

    public void onRing(RingId ring, List<Integer> members) {
        if (members.isEmpty()) {
            // corosync has only just started.
            return;
        }
        boolean isFirst = partition.members.isEmpty();
        partition.ring = ring;
        partition.members = List.copyOf(members);
        engineWaits = true;
        heuristics.run(HeuristicsScheduler.Cause.MEMBERSHIP);
        vote();
        if (isFirst) {
            links.forEach(QnetdClientConnection::connect);
        }
    }

    public void onQuorum(boolean isQuorate, List<QnetNodeListEntry> states) {
        partition.isQuorate = isQuorate;
        partition.states = List.copyOf(states);
        partition.quorumNotices++;
        engineWaits = false;
        sendNews();
        vote();
    }

    public void onExpectedVotes(int votes) {
        partition.expectedVotes = votes;
    }

    /** Applies a change of the cmap to the node list and the heuristics. */
    public void onConfiguration(Map<String, String> values) throws InvalidSettingException {
        CmapSettingsReader map = new CmapSettingsReader(values);
        if (!QdeviceSettings.servers(map).equals(settings.servers)) {
            host.log(
                    Level.WARNING,
                    "The qnetd servers in corosync.conf have changed. Restart corosync-qdevice on every node");
            choice.retire();
        }
        if (QdeviceSettings.timeout(map) != settings.timeoutMillis) {
            // A reload raises the timeout from 10 s to 30 s. corosync now counts the vote of a dead QDevice for 30 s,
            // and a handover that is still computed from 10 s would end before that.
            throw new InvalidSettingException(
                    "quorum.device.timeout has changed. Exiting, because the new value needs a restart");
        }
        partition.configured = ConfiguredNodeList.read(map, settings);
        HeuristicsSettings plan = HeuristicsSettings.read(map, settings, host);
        if (!plan.equals(heuristics.plan)) {
            heuristics.plan = plan;
            heuristics.run(HeuristicsScheduler.Cause.REGULAR);
        }
        sendNews();
        vote();
    }

    /** Sets the nodes that have a member in {@link #GROUP}. Only a device with two qnetd servers joins that group. */
    public void onGroup(Set<Integer> nodeIds) {
        choice.onGroup(nodeIds);
    }

    public void onGroupMessage(int senderNodeId, byte[] message) {
        choice.onMessage(senderNodeId, message);
    }

    /**
     * Carries out a request of pmxcfs. The caller gets nothing if a qnetd whose vote this node needs is out of reach, or if
     * another request comes first.
     */
    public void askWitness(WitnessRecord.Request request, Consumer<Optional<WitnessRecord>> caller) {
        witness.ask(request, caller);
    }

    // ---- Reactions

    private void sendNews() {
        // The fault that has split the ring has also cut this node's uplink. If the ring were reported with the result
        // from before, qnetd could give the vote to this side.
        if (!heuristics.isAwaited()) {
            links.forEach(QnetdClientConnection::sendNews);
        }
    }

    boolean isContested() {
        return partition.isContested(settings.algorithm);
    }

    /**
     * Combines the votes of the servers. In a split, the first server may choose A and the second B, so a node that
     * took either vote would be quorate beside the other. It needs the weakest of those that {@link
     * QnetdServerSelector} requires. Without a possible rival, any one server is enough, so that the failure of the
     * other costs nothing.
     */
    private VoteState stance() {
        return isContested()
                ? Collections.min(choice.needed().stream()
                        .map(link -> link.voteLease.stance())
                        .toList())
                : Collections.max(
                        links.stream().map(link -> link.voteLease.stance()).toList());
    }

    long handoverLeftMillis() {
        return choice.needed().stream()
                .mapToLong(link -> link.voteLease.handoverLeftMillis())
                .max()
                .orElseThrow();
    }

    private void reportTenure(long now) {
        contestedSinceNanos = isContested() ? Math.min(contestedSinceNanos, now) : VoteLease.NEVER;
        long since = choice.needed().stream()
                .mapToLong(link -> link.voteLease.grantedSinceNanos())
                .max()
                .orElseThrow();
        long uncontestedMillis = since < contestedSinceNanos ? (contestedSinceNanos - since) / 1_000_000 : 0;
        VoteTenure current = since == VoteLease.NEVER
                ? VoteTenure.NONE
                : new VoteTenure(since, isContested() ? uncontestedMillis : Long.MAX_VALUE);
        if (!current.equals(tenure)) {
            tenure = current;
            host.onTenure(current);
        }
    }

    /** Polls corosync if the vote has changed or the poll interval has passed. */
    void vote() {
        if (partition.members.isEmpty()) {
            return;
        }
        long now = timers.nowNanos();
        long interval = QdeviceSettings.nanos(settings.pollMillis());
        reportTenure(now);
        VoteState voteState = stance();
        boolean casts = voteState == VoteState.CAST;
        // B crashes, and A's vote is pending until qnetd has dropped B. If A answered "no vote" now, it would lose
        // quorum and stop its services, only to get the vote some seconds later. So it lets the new ring wait. A node
        // that was not casting the vote has nothing to lose, and does not stall its ring.
        boolean letsWait = engineWaits && voteState == VoteState.PENDING && lastPoll.castsVote;
        if (!letsWait && (engineWaits || casts != lastPoll.castsVote || now - lastPoll.nanos >= interval)) {
            if (casts != lastPoll.castsVote) {
                host.log(Level.NOTICE, (casts ? "Casting" : "Withdrawing") + " the vote in ring " + partition.ring);
                host.remember(
                        EventData.of(casts ? EventCode.VOTE_CAST : EventCode.VOTE_WITHDRAWN),
                        "in ring " + partition.ring);
            }
            engineWaits = false;
            lastPoll = new Poll(casts, partition.ring, now);
            host.poll(casts, partition.ring);
        }
        long left = handoverLeftMillis();
        if (left > 0 && !isHandingOver) {
            host.log(
                    Level.NOTICE,
                    "qnetd gives this node the vote. It counts in " + left
                            + " ms, when any vote held by an absent node has expired");
        }
        isHandingOver = left > 0;
        // A handover or a lease can end between two polls. Until the next one, the winner would stay without quorum, or
        // the loser would keep it.
        nextVote.start(links.stream()
                        .flatMapToLong(link -> link.voteLease.turningPoints())
                        .reduce((letsWait ? now : lastPoll.nanos) + interval, Math::min)
                - now);
    }
}
