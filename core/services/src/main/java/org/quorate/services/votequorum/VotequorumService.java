package org.quorate.services.votequorum;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.VotequorumFlag;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.base.wire.Endian;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;
import org.quorate.services.framework.ConfigVersions;
import org.quorate.services.framework.NodeIdArrays;
import org.quorate.services.framework.ServiceEngine;
import org.quorate.services.framework.ServiceHost;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.framework.SyncParticipant;
import org.quorate.services.framework.SyncPrecondition;
import org.quorate.services.framework.SyncProgress;
import org.quorate.services.framework.TrackFlags;
import org.quorate.services.quorum.QuorumDecisionListener;

/**
 * Counts the members' votes and decides whether this partition is quorate (spec 30 §4). A mistake here causes split
 * brain, so the methods follow the spec's tables step by step.
 */
public final class VotequorumService implements ServiceEngine, SyncParticipant {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final String RELOADING = "config.totemconfig_reload_in_progress";
    private static final String CANCEL_WAIT_FOR_ALL = "quorum.cancel_wait_for_all";
    /** The keys that are read only at startup, and that clients therefore may not write afterwards (§4.4). */
    private static final List<String> START_ONLY = List.of(
            "quorum.allow_downscale",
            "quorum.wait_for_all",
            "quorum.last_man_standing",
            "quorum.last_man_standing_window",
            "quorum.expected_votes_tracking",
            "quorum.auto_tie_breaker",
            "quorum.auto_tie_breaker_node");

    private final int localNodeId;
    private final Cmap cmap;
    private final VotequorumLog log;
    private final VotequorumMessageSender sender;
    private final QuorumDecisionListener decision;

    private final QuorumConfigurationReader configuration;
    private final QuorumSettings settings = new QuorumSettings();
    private final NodeVoteTable nodeVoteTable;
    private final VotequorumTrackers trackers;
    private final ExpectedVotesBarriers barriers;
    private final AutoTieBreakerResolver tie;
    private final MixedVersionGuard versionGuard;
    private final QuorumCalculator quorumCalculator;
    private final QuorumDevice device;
    private final QuorumLease lease;
    private final LeaseExpiryPrecondition precondition;
    private final List<Cmap.Tracking> cmapTrackings = new ArrayList<>();
    private final Timer lastManStandingTimer;

    private RingId ringId = RingId.NONE;
    /** The partition that was last reported to clients. During a synchronisation it is that of an earlier ring. */
    private int[] announcedMembers = {};

    private RingId announcedRingId = RingId.NONE;
    private boolean inSync;
    /** Whether this round's node information has been sent. */
    private boolean syncSent;

    /**
     * Creates the service without starting it.
     *
     * @param allowUnsafe whether to accept, as corosync does, configurations that allow split brain
     * @param decision receives every quorum decision
     */
    public VotequorumService(
            int localNodeId,
            Cmap cmap,
            ConfigVersions versions,
            Timers timers,
            Log log,
            ServiceMessageSender channel,
            ServiceHost host,
            boolean allowUnsafe,
            QuorumDecisionListener decision) {
        this.localNodeId = localNodeId;
        this.cmap = cmap;
        this.log = new VotequorumLog(log);
        this.decision = decision;
        this.configuration = new QuorumConfigurationReader(cmap, log, allowUnsafe);
        this.nodeVoteTable = new NodeVoteTable(localNodeId);
        this.trackers = new VotequorumTrackers(log);
        this.barriers = new ExpectedVotesBarriers(cmap, host);
        this.tie = new AutoTieBreakerResolver(settings, nodeVoteTable, cmap, this.log);
        this.versionGuard = new MixedVersionGuard(versions, settings, nodeVoteTable);
        this.quorumCalculator = new QuorumCalculator(
                settings, nodeVoteTable, barriers, tie, versionGuard, trackers, cmap, this.log, this::onQuorumChanged);
        this.sender = new VotequorumMessageSender(nodeVoteTable, channel, this.log);
        this.device = new QuorumDevice(settings, nodeVoteTable, sender, channel, cmap, timers, this.log);
        this.lastManStandingTimer = timers.create("last man standing window", this::onLastManStandingExpired);
        this.lease = new QuorumLease(
                host.leases(),
                nodeVoteTable,
                timers,
                channel,
                this.log,
                tie::possibleTieBreakers,
                this::announceLeaseExpiry);
        this.precondition = new LeaseExpiryPrecondition(host.leases(), timers, channel, this::takesOverAlone);
        quorumCalculator.addCountListener(this::onCounted);
    }

    @Override
    public ServiceId id() {
        return ServiceId.VOTEQUORUM;
    }

    /**
     * Adds a part of the node that displays votes. It is called each time the votes are counted and quorum is decided,
     * even if neither has changed. It must not call into the service.
     */
    public void addCountListener(Runnable listener) {
        quorumCalculator.addCountListener(listener);
    }

    // --- start, stop, configuration
    // -------------------------------------------------------------------------------------

    /**
     * Reads the configuration and counts this node's own votes.
     *
     * @return why the service cannot start, or {@code null}
     */
    public @Nullable ConfigurationError start() {
        QuorumConfigurationReader.ReadResult readResult = configuration.read(
                settings, new QuorumConfigurationReader.RuntimeState(false, false, 0), barriers::loadTracked);
        if (readResult.error() != null) {
            return readResult.error();
        }
        nodeVoteTable.us.set(VotequorumNodeFlags.FIRST, true);
        take(readResult, false);
        cmap.set("runtime.votequorum.this_node_id", CmapValue.u32(localNodeId));
        START_ONLY.forEach(cmap::setReadOnly);
        cmapTrackings.add(cmap.track("nodelist.", true, (event, key, now, old) -> onConfigurationKey()));
        cmapTrackings.add(cmap.track("quorum.", true, (event, key, now, old) -> onQuorumKey(event, key, now)));
        cmapTrackings.add(cmap.track(RELOADING, false, (event, key, now, old) -> onReloadKey(now)));
        recalculate(false, false);
        sender.nodeInfo();
        return null;
    }

    @Override
    public void stop() {
        cmapTrackings.forEach(Cmap.Tracking::stop);
        lastManStandingTimer.cancel();
        device.stop();
        lease.stop();
        // Only this message tells a clean exit from a partition, after which the others must not lower their quorum.
        if (settings.allowDownscale) {
            nodeVoteTable.us.set(VotequorumNodeFlags.LEAVING, true);
            sender.nodeInfo();
        }
    }

    /** Applies the votes from the configuration (§4.4, steps 15 to 17). */
    private void take(QuorumConfigurationReader.ReadResult readResult, boolean runtime) {
        NodeVotes us = nodeVoteTable.us;
        us.votes = readResult.ownVotes();
        nodeVoteTable.listedVotes = readResult.listedVotes();
        nodeVoteTable.listedVotesByNode = readResult.votesByNode();
        if (readResult.hasExpectedVotes()) {
            us.expectedVotes = readResult.expectedVotes();
        }
        if (readResult.hasDeviceVotes()) {
            nodeVoteTable.deviceVotes = readResult.deviceVotes();
        }
        barriers.setConfigured(us.expectedVotes);
        versionGuard.setConfiguredExpectedVotes(us.expectedVotes);
        publishTwoNode();
        if (!runtime) {
            quorumCalculator.setWaitingForAll(settings.waitForAll);
        } else if (settings.waitForAllFollowsTwoNode && !settings.waitForAll && quorumCalculator.isWaitingForAll()) {
            // Only the removal of two_node ends the wait. If any reload did, a node that has booted behind a partition
            // would become quorate beside its peer.
            quorumCalculator.setWaitingForAll(false);
        }
    }

    /** Handles a change to a quorum key. As in corosync, a deleted key stays in effect until something else changes. */
    private void onQuorumKey(Cmap.Event event, String key, @Nullable CmapValue value) {
        if (event == Cmap.Event.DELETED) {
            return;
        }
        if (key.equals(CANCEL_WAIT_FOR_ALL) && value != null && value.type() == CmapType.U8 && value.asLong() >= 1) {
            cmap.set(CANCEL_WAIT_FOR_ALL, CmapValue.u8(0));
            sender.reconfigure(localNodeId, 0, VotequorumReconfigureMessage.CANCEL_WAIT_FOR_ALL);
            return;
        }
        onConfigurationKey();
    }

    private void onConfigurationKey() {
        // A reload changes the keys one at a time. A count in between could see half of the nodelist, and announce too
        // few expected votes.
        if (!isReloading()) {
            reread();
        }
    }

    private boolean isReloading() {
        return cmap.getInteger(RELOADING, CmapType.U8, 0) != 0;
    }

    private void onReloadKey(@Nullable CmapValue value) {
        boolean ended = value != null && value.type() == CmapType.U8 && value.asLong() == 0;
        // A reload that was refused has changed nothing, so it must not undo the expected votes that an operator has
        // set.
        if (ended && cmap.getInteger("config.reload_status", CmapType.I32, 1) == StatusCode.OK.number()) {
            reread();
        }
    }

    /** Rereads the configuration after a change at run time (end of §4.10). Every node does this on its own. */
    private void reread() {
        NodeVotes us = nodeVoteTable.us;
        int oldVotes = us.votes;
        int oldExpected = us.expectedVotes;
        QuorumConfigurationReader.RuntimeState runtimeState = new QuorumConfigurationReader.RuntimeState(
                true, us.has(VotequorumNodeFlags.QDEVICE_REGISTERED), barriers.tracked());
        QuorumConfigurationReader.ReadResult readResult = configuration.read(settings, runtimeState, barriers::tracked);
        if (readResult.usable()) {
            take(readResult, true);
        }
        sender.nodeInfo();
        sender.deviceInfo();
        // A reload removes two of five nodes. Node information never lowers the quorum of a quorate node, so without
        // these messages the remaining three would go on needing three votes.
        if (us.votes != oldVotes) {
            sender.reconfigure(localNodeId, us.votes, VotequorumReconfigureMessage.VOTES);
        }
        if (us.expectedVotes != oldExpected) {
            sender.reconfigure(localNodeId, us.expectedVotes, VotequorumReconfigureMessage.EXPECTED_VOTES);
        }
    }

    // --- counting
    // -----------------------------------------------------------------------------------------------------------

    private void onQuorumChanged() {
        // In a new ring the members' votes arrive one at a time, and the device may not have decided yet. A count in
        // between could tell clients that a majority has no quorum, or that a half still has the device's vote.
        if (!inSync) {
            announce();
        }
    }

    /**
     * Updates the lease after each count, even if the decision is the same. When a reload adds two absent nodes to
     * three, the expiry of one lease is enough for a majority without this node, where it took two before.
     */
    private void onCounted() {
        if (!inSync && !lease.hasExpired()) {
            lease.cover(quorumCalculator.members(), quorumCalculator.isQuorate());
            if (lease.hasExpired()) {
                announceLeaseExpiry();
            }
        }
    }

    private void onLastManStandingExpired() {
        // One of five nodes fails, which opens the window, and then the other four split in half. If a half without
        // quorum lowered its expected votes to two, both halves would be quorate.
        if (quorumCalculator.isQuorate()) {
            recalculate(true, true);
        }
    }

    /** Checks the cheap invariants of the votes. */
    public void check() {
        quorumCalculator.check();
    }

    /** Checks the remaining invariants. */
    public void audit() {
        quorumCalculator.audit();
    }

    // --- messages (§4.6, §4.7)
    // ------------------------------------------------------------------------------------------

    @Override
    public boolean onMessage(int function, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        switch (function) {
            case VotequorumNodeInfoMessage.FUNCTION -> {
                VotequorumNodeInfoMessage info = VotequorumNodeInfoMessage.decode(order, buffer, offset, length);
                // A node may report only on itself and on the device. Anything else would let one member vote for
                // others.
                if (info == null
                        || (info.nodeId() != senderNodeId && info.nodeId() != VotequorumNodeInfoMessage.DEVICE)) {
                    return false;
                }
                onNodeInfo(senderNodeId, info);
            }
            case VotequorumReconfigureMessage.FUNCTION -> {
                VotequorumReconfigureMessage reconfigure =
                        VotequorumReconfigureMessage.decode(order, buffer, offset, length);
                if (reconfigure == null) {
                    return false;
                }
                onReconfigure(senderNodeId, reconfigure);
            }
            case QdeviceRegistrationMessage.FUNCTION -> {
                QdeviceRegistrationMessage registration =
                        QdeviceRegistrationMessage.decode(order, buffer, offset, length);
                if (registration == null) {
                    return false;
                }
                device.onRegistration(senderNodeId, registration);
            }
            case QdeviceRenameMessage.FUNCTION -> {
                QdeviceRenameMessage rename = QdeviceRenameMessage.decode(buffer, offset, length);
                if (rename == null) {
                    return false;
                }
                device.onRename(senderNodeId, rename);
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void onNodeInfo(int senderNodeId, VotequorumNodeInfoMessage info) {
        log.debug("got nodeinfo message from cluster node %s", VotequorumLog.unsigned(senderNodeId));
        log.debug(
                "nodeinfo message[%s]: votes: %d, expected: %d flags: %d",
                VotequorumLog.unsigned(info.nodeId()), info.votes(), info.expectedVotes(), info.flags());
        if (info.nodeId() == VotequorumNodeInfoMessage.DEVICE) {
            onDeviceInfo(senderNodeId, info.votes());
            return;
        }
        log.flags(info.flags());
        NodeVotes node = nodeVoteTable.find(info.nodeId());
        boolean isNew = node == null;
        if (node == null) {
            node = nodeVoteTable.add(info.nodeId());
        }
        int oldVotes = node.votes;
        int oldExpected = node.expectedVotes;
        int oldFlags = node.flags;
        NodeState oldState = node.state;
        boolean senderQuorate = (info.flags() & VotequorumNodeFlags.QUORATE) != 0;
        // Three of five nodes are dead, and an operator has lowered the expected votes. A node that restarts into this
        // ring adopts the lower number, or it would be without quorum among members that have it. A quorate node adopts
        // nothing: A, cut off and lowered to 1, would pass that on to B and C when it returns, and the next split could
        // leave both sides quorate. The test precedes the count of a leave, so that a leave that costs quorum does not
        // cause an adoption.
        boolean adopt = !quorumCalculator.isQuorate() && senderQuorate;

        // This node announces that it has the device's vote, and the device withdraws it before the message comes back.
        // Taking the flags from that message would count the vote again, while the other side may have it.
        if (node.nodeId != localNodeId) {
            node.flags = info.flags();
        }
        node.votes = info.votes();
        versionGuard.onNodeInfo(node, info.expectedVotes());
        node.state = NodeState.MEMBER;
        // With allow_downscale, a node that exits cleanly is in no other partition, so the rest need not expect its
        // vote.
        if (node.has(VotequorumNodeFlags.LEAVING)) {
            node.state = NodeState.LEAVING;
            recalculate(true, true);
        }
        if (adopt) {
            nodeVoteTable.us.expectedVotes = versionGuard.acceptedExpectedVotes(senderNodeId, info.expectedVotes());
        }
        // A node that still lists nine nodes returns to a cluster that has shrunk to three. If its number counted, the
        // quorum would rise to five, and the whole cluster would stop. So only a quorate node is believed, unless the
        // operator has asked to track the highest number.
        boolean ownExpectation = senderQuorate || settings.expectedVotesTracking;
        node.expectedVotes = ownExpectation ? versionGuard.countedExpectedVotes(node) : nodeVoteTable.us.expectedVotes;
        disableLastManStandingUnlessSingleVotes(node);
        if (isNew
                || node.nodeId == localNodeId
                || node.has(VotequorumNodeFlags.FIRST)
                || oldVotes != node.votes
                || oldExpected != node.expectedVotes
                || oldFlags != node.flags
                || oldState != node.state) {
            recalculate(adopt, false);
        }
        // B restarts while A and C are quorate and D is down. Its ring has quorum already, so B need not wait until D
        // is repaired.
        if (settings.waitForAll && senderQuorate && !node.has(VotequorumNodeFlags.WAIT_FOR_ALL_STATUS)) {
            quorumCalculator.setWaitingForAll(false);
        }
    }

    private void onDeviceInfo(int senderNodeId, int votes) {
        NodeVotes teller = nodeVoteTable.find(senderNodeId);
        boolean adopt = teller != null && !quorumCalculator.isQuorate() && teller.has(VotequorumNodeFlags.QUORATE);
        int oldVotes = nodeVoteTable.deviceVotes;
        // A node that has missed the addition of the device reports no votes for it. If that counted, a half that
        // depends on the device would lose quorum. A lower number is therefore taken only by a node without quorum from
        // one that has it, as when it returns after the removal of the device.
        nodeVoteTable.deviceVotes = adopt ? votes : Math.max(oldVotes, votes);
        if (nodeVoteTable.deviceVotes != oldVotes) {
            recalculate(false, false);
        }
    }

    /**
     * last_man_standing expects one vote for each member. Beside a node with several votes, it would announce fewer
     * expected votes than the members have, although none of those votes is gone.
     */
    private void disableLastManStandingUnlessSingleVotes(NodeVotes node) {
        if (settings.lastManStanding && node.votes > 1) {
            log.log(
                    Level.WARNING,
                    "Last Man Standing feature is supported only when allcluster nodes votes are set to 1. Disabling LMS.");
            settings.lastManStanding = false;
            lastManStandingTimer.cancel();
        }
    }

    private void onReconfigure(int senderNodeId, VotequorumReconfigureMessage message) {
        log.debug(
                "got reconfigure message from cluster node %s for %s",
                VotequorumLog.unsigned(senderNodeId), VotequorumLog.unsigned(message.nodeId()));
        switch (message.parameter()) {
            case VotequorumReconfigureMessage.EXPECTED_VOTES -> onExpectedVotesSet(senderNodeId, message.value());
            case VotequorumReconfigureMessage.VOTES -> {
                NodeVotes node = nodeVoteTable.find(message.nodeId());
                if (node != null) {
                    node.votes = message.value();
                    recalculate(true, false);
                }
            }
            default -> {
                quorumCalculator.setWaitingForAll(false);
                log.log(
                        Level.INFO,
                        "wait_for_all_status reset by user on node %s.",
                        VotequorumLog.unsigned(message.nodeId()));
                recalculate(false, false);
            }
        }
    }

    private void onExpectedVotesSet(int senderNodeId, int sentValue) {
        int value = sentValue == 0 ? 0 : versionGuard.acceptedExpectedVotes(senderNodeId, sentValue);
        if (value != 0) {
            log.expectedVotes(senderNodeId, value);
            versionGuard.onExpectedVotesSet(senderNodeId, sentValue);
            nodeVoteTable.expectOfMembers(value);
        }
        trackers.notifyExpectedVotes(value);
        disableTwoNodeIfOutgrown(value);
        barriers.setConfigured(value);
        if (settings.expectedVotesTracking) {
            nodeVoteTable.us.expectedVotes = Math.max(nodeVoteTable.us.expectedVotes, barriers.tracked());
        }
        recalculate(true, false);
    }

    /**
     * While this node's reload waits for its disk, the other node may apply one that adds a node or a QDevice. Those two
     * can then have quorum without this node, which therefore must not keep it alone.
     */
    private void disableTwoNodeIfOutgrown(int expectedVotes) {
        if (settings.twoNode && isReloading() && expectedVotes > barriers.configured()) {
            log.log(
                    Level.WARNING,
                    "two_node is disabled until a reload succeeds, because the expected votes have risen");
            settings.twoNode = false;
            publishTwoNode();
        }
    }

    private void publishTwoNode() {
        cmap.set("runtime.votequorum.two_node", CmapValue.u8(settings.twoNode ? 1 : 0));
    }

    // --- synchronisation (§4.8)
    // -----------------------------------------------------------------------------------------

    @Override
    public void syncInit(int[] transitional, int[] newMembers, RingId newRingId) {
        NodeVotes us = nodeVoteTable.us;
        inSync = true;
        syncSent = false;
        if (newMembers.length > 1) {
            us.set(VotequorumNodeFlags.FIRST, false);
        }
        boolean someLeft = false;
        for (int nodeId : quorumCalculator.members()) {
            if (!NodeIdArrays.contains(newMembers, nodeId)) {
                someLeft = true;
                NodeVotes gone = nodeVoteTable.find(nodeId);
                // A node that has left may be in another partition by now, and its vote must not count in both.
                if (gone != null) {
                    gone.state = NodeState.DEAD;
                }
            }
        }
        if (settings.lastManStanding && opensLastManStandingWindow(newMembers.length, someLeft)) {
            lastManStandingTimer.start(settings.lastManStandingWindowMs * NANOS_PER_MS);
        }
        quorumCalculator.setMembers(newMembers);
        tie.syncInit(newMembers);
        ringId = newRingId;
        device.syncInit(newRingId);
    }

    /**
     * Returns whether this membership change starts the last_man_standing window (§4.8.1). Five nodes lose two, and the
     * other three are still a quorum. After the window they expect three votes, and so survive one more failure. The
     * second case is a half that has too few members for that, but stays quorate by the tie breaker.
     */
    private boolean opensLastManStandingWindow(int newMembers, boolean someLeft) {
        int quorum = quorumCalculator.quorum();
        return (newMembers >= quorum && someLeft) || (newMembers <= quorum && tie.lowestIsHere());
    }

    @Override
    public SyncProgress syncProcess() {
        if (!syncSent) {
            syncSent = true;
            sender.nodeInfo();
            sender.deviceInfo();
            device.sendName();
            trackers.notifyNodeList(ringId, quorumCalculator.members());
            lease.renew();
        }
        // After a split, both halves still have the device's vote from the old ring. If they finished the
        // synchronisation before the device has decided, both would announce quorum.
        if (lease.awaitsGrants() || device.isWaitingForPoll()) {
            return SyncProgress.WAITING;
        }
        tie.syncDone(quorumCalculator.members());
        return SyncProgress.DONE;
    }

    @Override
    public void syncActivate() {
        lease.onNewRing();
        tie.syncActivate();
        device.dropExpiredVote();
        recalculate(false, false);
        announce();
        inSync = false;
    }

    @Override
    public void syncAbort() {
        // The next round begins with syncInit, which starts over.
    }

    private boolean takesOverAlone() {
        NodeVotes us = nodeVoteTable.us;
        boolean hasTieBreaker = settings.tieBreaker.isOn() && !tie.isElsewhere(new int[] {us.nodeId});
        return 2L * us.votes > us.expectedVotes || (2L * us.votes == us.expectedVotes && hasTieBreaker);
    }

    private void announce() {
        lease.cover(quorumCalculator.members(), quorumCalculator.isQuorate());
        announcedMembers = quorumCalculator.members();
        announcedRingId = ringId;
        decision.onQuorum(announcedMembers.clone(), isQuorate(), ringId);
        trackers.notifyQuorum(quorumState());
    }

    /**
     * Reports the loss of quorum at once, even during a synchronisation. A node that is cut off in the middle of one
     * cannot finish it, and its clients would go on believing in the old quorum while the majority takes over.
     */
    private void announceLeaseExpiry() {
        decision.onQuorum(announcedMembers.clone(), false, announcedRingId);
        trackers.notifyQuorum(quorumState());
    }

    /** Returns the lease on which this node's quorum depends under {@code totem.silence_timeout}. */
    public QuorumLease lease() {
        return lease;
    }

    /**
     * Returns the precondition of a synchronisation under {@code totem.silence_timeout}. It stays in effect after this
     * service is unloaded.
     */
    public SyncPrecondition leaseWait() {
        return precondition;
    }

    // --- client requests (§4.10)
    // ----------------------------------------------------------------------------------------

    public boolean isQuorate() {
        return quorumCalculator.isQuorate() && !lease.hasExpired();
    }

    /** Returns the quorum device, whether or not it is registered. */
    public QuorumDevice device() {
        return device;
    }

    /**
     * Returns the vote information about a node.
     *
     * @param nodeId 0 for this node
     * @return {@code null} for a node that has never been seen ({@link StatusCode#NOT_EXIST})
     */
    public @Nullable VotequorumInfo getInfo(int nodeId) {
        NodeVotes node = nodeVoteTable.find(nodeId == 0 ? localNodeId : nodeId);
        if (node == null) {
            return null;
        }
        int total = nodeVoteTable.memberVotes();
        if (node.has(VotequorumNodeFlags.QDEVICE_CAST_VOTE)) {
            total = NodeVoteTable.saturated((long) total + nodeVoteTable.deviceVotes);
        }
        return new VotequorumInfo(
                node.nodeId,
                node.state,
                node.votes,
                node.expectedVotes,
                nodeVoteTable.highestExpectedVotes(),
                total,
                quorumCalculator.quorum(),
                clientFlags(node),
                nodeVoteTable.deviceVotes,
                device.name());
    }

    private int clientFlags(NodeVotes node) {
        return bit(settings.twoNode, VotequorumFlag.TWO_NODE)
                | bit(isQuorate(), VotequorumFlag.QUORATE)
                | bit(settings.waitForAll, VotequorumFlag.WAIT_FOR_ALL)
                | bit(settings.lastManStanding, VotequorumFlag.LAST_MAN_STANDING)
                | bit(settings.tieBreaker.isOn(), VotequorumFlag.AUTO_TIE_BREAKER)
                | bit(settings.allowDownscale, VotequorumFlag.ALLOW_DOWNSCALE)
                | bit(node.has(VotequorumNodeFlags.QDEVICE_REGISTERED), VotequorumFlag.QDEVICE_REGISTERED)
                | bit(node.has(VotequorumNodeFlags.QDEVICE_ALIVE), VotequorumFlag.QDEVICE_ALIVE)
                | bit(node.has(VotequorumNodeFlags.QDEVICE_CAST_VOTE), VotequorumFlag.QDEVICE_CAST_VOTE)
                | bit(node.has(VotequorumNodeFlags.QDEVICE_MASTER_WINS), VotequorumFlag.QDEVICE_MASTER_WINS);
    }

    /**
     * Sets the expected votes. Returns {@link StatusCode#OK}, or {@link StatusCode#INVALID_PARAM} if they are fewer
     * than the votes present or quorum would be lost.
     */
    public StatusCode setExpectedVotes(int expectedVotes) {
        if (expectedVotes < 0) {
            return StatusCode.INVALID_PARAM;
        }
        VoteCount count = quorumCalculator.count(true, false, expectedVotes);
        // With five nodes present, three expected votes would not cover those that can split. And an operator who types
        // 50 for 5 would stop a working cluster.
        if (expectedVotes < count.totalVotes()
                || (quorumCalculator.isQuorate() && count.quorum() > count.totalVotes())) {
            return StatusCode.INVALID_PARAM;
        }
        log.expectedVotes(localNodeId, expectedVotes);
        nodeVoteTable.expectOfMembers(expectedVotes);
        sender.reconfigure(localNodeId, expectedVotes, VotequorumReconfigureMessage.EXPECTED_VOTES);
        return StatusCode.OK;
    }

    /**
     * Sets the votes of a node.
     *
     * @param nodeId 0 for this node
     * @return {@link StatusCode#OK}; {@link StatusCode#NAME_NOT_FOUND} for an unknown node;
     *     {@link StatusCode#INVALID_PARAM} if the votes are negative, or the resulting quorum is below half of the
     *     total votes or above all of them
     */
    public StatusCode setVotes(int nodeId, int votes) {
        NodeVotes node = nodeVoteTable.find(nodeId == 0 ? localNodeId : nodeId);
        if (node == null) {
            return StatusCode.NAME_NOT_FOUND;
        }
        if (votes < 0) {
            return StatusCode.INVALID_PARAM;
        }
        int oldVotes = node.votes;
        node.votes = votes;
        VoteCount count = quorumCalculator.count(true, settings.allowDownscale, 0);
        // Taking the vote from one of two running nodes that expect three would stop the cluster. The first test can
        // fail only with two_node, whose quorum stays 1 however many votes the two nodes get.
        if (count.quorum() < count.totalVotes() / 2 || count.quorum() > count.totalVotes()) {
            node.votes = oldVotes;
            return StatusCode.INVALID_PARAM;
        }
        sender.reconfigure(node.nodeId, votes, VotequorumReconfigureMessage.VOTES);
        return StatusCode.OK;
    }

    /**
     * Starts tracking (spec 30 §5).
     *
     * @param flags see {@link TrackFlags}; CURRENT and CHANGES cause an immediate first notification
     * @param context passed back with every notification
     * @return {@link StatusCode#OK}, or {@link StatusCode#EXIST} if the listener is already tracking, in which case it
     *     still gets the first notification
     */
    public StatusCode trackStart(VotequorumListener listener, long context, int flags) {
        if (TrackFlags.wantsCurrent(flags)) {
            trackers.sendNodeList(listener, context, ringId, quorumCalculator.members());
            trackers.sendQuorum(listener, context, quorumState());
        }
        return TrackFlags.wantsChanges(flags) ? trackers.add(listener, context) : StatusCode.OK;
    }

    /** Stops tracking. Returns {@link StatusCode#OK} or {@link StatusCode#NOT_EXIST}. */
    public StatusCode trackStop(VotequorumListener listener) {
        return trackers.remove(listener);
    }

    // --- helpers
    // --------------------------------------------------------------------------------------------------------

    private VotequorumNotification quorumState() {
        List<VotequorumNotification.Node> nodes = new ArrayList<>();
        for (NodeVotes nodeVotes : nodeVoteTable.voters()) {
            nodes.add(new VotequorumNotification.Node(nodeVotes.nodeId, nodeVotes.state));
        }
        NodeVotes us = nodeVoteTable.us;
        if (us.has(VotequorumNodeFlags.QDEVICE_REGISTERED)) {
            NodeState state = us.has(VotequorumNodeFlags.QDEVICE_ALIVE) ? NodeState.MEMBER : NodeState.DEAD;
            nodes.add(new VotequorumNotification.Node(VotequorumNodeInfoMessage.DEVICE, state));
        }
        return new VotequorumNotification(isQuorate(), nodes);
    }

    private static int bit(boolean on, VotequorumFlag flag) {
        return on ? flag.bit() : 0;
    }

    private void recalculate(boolean allowDecrease, boolean byCurrentNodes) {
        quorumCalculator.recalculate(allowDecrease, byCurrentNodes);
        log.expectedVotes(nodeVoteTable);
    }
}
