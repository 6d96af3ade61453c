package org.quorate.services.votequorum;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.services.framework.ServiceMessageSender;

/**
 * Manages this node's quorum device (spec 30 §4.8, §4.10). The device is a client that registers, and then polls
 * regularly to report whether it votes for this partition.
 */
public final class QuorumDevice {
    private static final long NANOS_PER_MS = 1_000_000;

    private final QuorumSettings settings;
    private final NodeVoteTable nodeVoteTable;
    private final VotequorumMessageSender sender;
    private final ServiceMessageSender channel;
    private final Cmap cmap;
    private final VotequorumLog log;
    private final Timers clock;
    private final Timer timer;
    private long pollDueNanos;

    private String name = "";
    private @Nullable Consumer<StatusCode> pendingRegistration;
    private RingId ringId = RingId.NONE;
    /** Whether the current synchronisation is waiting for the device to poll. */
    private boolean waitingForPoll;

    QuorumDevice(
            QuorumSettings settings,
            NodeVoteTable nodeVoteTable,
            VotequorumMessageSender sender,
            ServiceMessageSender channel,
            Cmap cmap,
            Timers timers,
            VotequorumLog log) {
        this.settings = settings;
        this.nodeVoteTable = nodeVoteTable;
        this.sender = sender;
        this.channel = channel;
        this.cmap = cmap;
        this.log = log;
        this.clock = timers;
        this.timer = timers.create("quorum device poll", this::onTimeout);
    }

    // ---- state

    /** Returns the name of the registered or remembered quorum device, or an empty string if there is none. */
    public String name() {
        return name;
    }

    /** Returns the ring id that the next poll must carry. */
    public RingId lastSyncRingId() {
        return ringId;
    }

    public boolean isRegistered() {
        return nodeVoteTable.us.has(VotequorumNodeFlags.QDEVICE_REGISTERED);
    }

    // ---- requests of the device

    /**
     * Registers a quorum device.
     *
     * @param reply receives the outcome, at once or when the registration message is delivered: {@link StatusCode#OK},
     *     {@link StatusCode#ACCESS}, {@link StatusCode#EXIST}, {@link StatusCode#TRY_AGAIN} or
     *     {@link StatusCode#INVALID_PARAM}
     */
    public void register(String newName, Consumer<StatusCode> reply) {
        if (!settings.deviceAllowed) {
            log.log(
                    Level.INFO,
                    "Registration of quorum device is disabled by incorrect corosync.conf. See logs for more information");
            reply.accept(StatusCode.ACCESS);
        } else if (!QdeviceName.fits(newName)) {
            reply.accept(StatusCode.INVALID_PARAM);
        } else if (isRegistered()) {
            // A QDevice that has crashed and restarted finds its registration still there.
            if (newName.equals(name)) {
                reply.accept(StatusCode.OK);
                return;
            }
            log.log(
                    Level.WARNING,
                    "A new qdevice with different name (new: %s old: %s) is trying to re-register!",
                    newName,
                    name);
            reply.accept(StatusCode.EXIST);
        } else if (pendingRegistration != null) {
            log.log(Level.WARNING, "Registration request already in progress");
            reply.accept(StatusCode.TRY_AGAIN);
        } else {
            pendingRegistration = reply;
            sender.registration(true, newName);
        }
    }

    /**
     * Unregisters the device. Returns {@link StatusCode#OK}, {@link StatusCode#NOT_EXIST} or
     * {@link StatusCode#INVALID_PARAM}.
     */
    public StatusCode unregister(String registeredName) {
        NodeVotes us = nodeVoteTable.us;
        if (!isRegistered()) {
            return StatusCode.NOT_EXIST;
        }
        if (!registeredName.equals(name)) {
            return StatusCode.INVALID_PARAM;
        }
        timer.cancel();
        us.set(VotequorumNodeFlags.QDEVICE_REGISTERED, false);
        us.set(VotequorumNodeFlags.QDEVICE_ALIVE, false);
        us.set(VotequorumNodeFlags.QDEVICE_CAST_VOTE, false);
        us.set(VotequorumNodeFlags.QDEVICE_MASTER_WINS, false);
        sender.nodeInfo();
        sender.registration(false, registeredName);
        endPollWait();
        return StatusCode.OK;
    }

    /**
     * Renames the device on all nodes. Returns {@link StatusCode#OK}, {@link StatusCode#NOT_EXIST} or
     * {@link StatusCode#INVALID_PARAM}.
     */
    public StatusCode rename(String oldName, String newName) {
        if (!isRegistered()) {
            return StatusCode.NOT_EXIST;
        }
        if (!oldName.equals(name) || !QdeviceName.fits(newName)) {
            return StatusCode.INVALID_PARAM;
        }
        sender.rename(oldName, newName);
        return StatusCode.OK;
    }

    /**
     * Records that the device is alive, and whether it casts its vote. It must be called again within
     * {@code quorum.device.timeout}.
     *
     * @param polledRingId the ring to which the device's decision applies; the poll is ignored unless this is the ring
     *     of the latest synchronisation
     * @return {@link StatusCode#OK}, {@link StatusCode#ACCESS}, {@link StatusCode#NOT_EXIST},
     *     {@link StatusCode#MESSAGE_ERROR} (wrong ring, or no room to announce a new vote or a revived device) or
     *     {@link StatusCode#INVALID_PARAM} (wrong name)
     */
    public StatusCode poll(String registeredName, boolean castVote, RingId polledRingId) {
        StatusCode refused = refusal();
        if (refused != null) {
            return refused;
        }
        // The device decides for the complete ring, and the ring splits before the poll arrives. On both sides that
        // poll would end the wait for the device, and count as its vote for the half.
        if (!polledRingId.equals(ringId)) {
            log.debug(
                    "Received poll ring id (%s) != last sync ring id (%s). Ignoring poll call.", polledRingId, ringId);
            return StatusCode.MESSAGE_ERROR;
        }
        if (!registeredName.equals(name)) {
            return StatusCode.INVALID_PARAM;
        }
        NodeVotes us = nodeVoteTable.us;
        if (mustNotSet(VotequorumNodeFlags.QDEVICE_ALIVE)
                || (castVote && mustNotSet(VotequorumNodeFlags.QDEVICE_CAST_VOTE))) {
            // After TRY_AGAIN, Quorate's QDevice would block and repeat a vote that may have expired meanwhile. After
            // MESSAGE_ERROR, it and corosync-qdevice both carry on, and their next poll has the current vote.
            log.debug("The queue of control messages is full. Ignoring poll call.");
            return StatusCode.MESSAGE_ERROR;
        }
        int oldFlags = us.flags;
        us.set(VotequorumNodeFlags.QDEVICE_ALIVE, true);
        us.set(VotequorumNodeFlags.QDEVICE_CAST_VOTE, castVote);
        if (us.flags != oldFlags) {
            sender.nodeInfo();
        }
        timer.start(settings.deviceTimeoutMs * NANOS_PER_MS);
        pollDueNanos = clock.nowNanos() + settings.deviceTimeoutMs * NANOS_PER_MS;
        endPollWait();
        return StatusCode.OK;
    }

    /**
     * Sets master_wins, with which a partition is quorate regardless of its votes if the device votes for one of its
     * nodes.
     *
     * @return {@link StatusCode#OK}, {@link StatusCode#ACCESS}, {@link StatusCode#NOT_EXIST},
     *     {@link StatusCode#INVALID_PARAM} or {@link StatusCode#TRY_AGAIN} (no room to announce that it is on)
     */
    public StatusCode setMasterWins(String registeredName, boolean allow) {
        StatusCode refused = refusal();
        if (refused != null) {
            return refused;
        }
        if (!registeredName.equals(name)) {
            return StatusCode.INVALID_PARAM;
        }
        if (allow && mustNotSet(VotequorumNodeFlags.QDEVICE_MASTER_WINS)) {
            return StatusCode.TRY_AGAIN;
        }
        NodeVotes us = nodeVoteTable.us;
        int oldFlags = us.flags;
        us.set(VotequorumNodeFlags.QDEVICE_MASTER_WINS, allow);
        if (us.flags != oldFlags) {
            sender.nodeInfo();
        }
        cmap.set("runtime.votequorum.qdevice_master_wins", CmapValue.u8(allow ? 1 : 0));
        return StatusCode.OK;
    }

    /**
     * Returns whether setting the flag would add a message to a full queue. A device whose vote flaps while the ring is
     * stalled would otherwise queue messages without a limit. Clearing a flag is always allowed, because a refused
     * withdrawal would leave this node counting a vote that the other side gets. A device that casts its vote is alive,
     * so a withdrawal never needs to set a flag.
     */
    private boolean mustNotSet(int flag) {
        return channel.isFull() && !nodeVoteTable.us.has(flag);
    }

    private @Nullable StatusCode refusal() {
        // A reload has added a tie breaker beside a registered device. Each could give quorum to another half.
        if (!settings.deviceAllowed) {
            return StatusCode.ACCESS;
        }
        return isRegistered() ? null : StatusCode.NOT_EXIST;
    }

    // ---- messages

    void onRegistration(int senderNodeId, QdeviceRegistrationMessage message) {
        log.debug(
                "Received qdevice op %d req from node %s [%s]",
                message.register() ? 1 : 0, VotequorumLog.unsigned(senderNodeId), message.name());
        if (!message.register()) {
            boolean used = nodeVoteTable.voters().stream()
                    .anyMatch(
                            nodeVotes -> nodeVotes.isMember() && nodeVotes.has(VotequorumNodeFlags.QDEVICE_REGISTERED));
            if (!used) {
                name = "";
            }
        } else if (senderNodeId != nodeVoteTable.us.nodeId) {
            if (name.isEmpty()) {
                name = message.name();
                log.debug("Remote qdevice name recorded");
            }
        } else if (!isRegistered()) {
            onOwnRegistration(message.name());
        }
    }

    private void onOwnRegistration(String newName) {
        Consumer<StatusCode> reply = pendingRegistration;
        if (reply == null) {
            log.log(Level.WARNING, "Unable to determine origin of the qdevice register call!");
            return;
        }
        pendingRegistration = null;
        if (name.isEmpty()) {
            name = newName;
        }
        // A registers one device and B another. In a split each could vote for its own side, so a ring has only one.
        if (!name.equals(newName)) {
            log.log(
                    Level.WARNING,
                    "A new qdevice with different name (new: %s old: %s) is trying to register!",
                    newName,
                    name);
            reply.accept(StatusCode.EXIST);
            return;
        }
        nodeVoteTable.us.set(VotequorumNodeFlags.QDEVICE_REGISTERED, true);
        sender.deviceInfo();
        sender.nodeInfo();
        reply.accept(StatusCode.OK);
    }

    void onRename(int senderNodeId, QdeviceRenameMessage message) {
        log.debug(
                "Received qdevice name change req from node %s [from: %s to: %s]",
                VotequorumLog.unsigned(senderNodeId), message.oldName(), message.newName());
        if (message.oldName().equals(name) && !name.isEmpty()) {
            log.debug("Allowing qdevice rename");
            name = message.newName();
        }
    }

    // ---- synchronisation

    /**
     * Handles a membership change. The vote that the device cast in the old ring may now belong to the other side, so
     * the synchronisation waits for a poll in the new one. It does not wait for a device that is known to be dead,
     * which has no vote to lose and would stall every new ring for {@code sync_timeout}.
     */
    void syncInit(RingId newRingId) {
        ringId = newRingId;
        waitingForPoll = isRegistered() && nodeVoteTable.us.has(VotequorumNodeFlags.QDEVICE_ALIVE);
        if (waitingForPoll) {
            timer.start(settings.deviceSyncTimeoutMs * NANOS_PER_MS);
            log.log(
                    Level.INFO,
                    "waiting for quorum device %s poll (but maximum for %d ms)",
                    name,
                    settings.deviceSyncTimeoutMs);
        }
    }

    /**
     * Drops an expired vote before a new ring counts it. A is paused at the end of a synchronisation, and qnetd gives the vote to B.
     * When A resumes, the ring's timers are due before that of the device, so A would announce quorum for a moment.
     */
    void dropExpiredVote() {
        if (clock.nowNanos() > pollDueNanos) {
            onTimeout();
        }
    }

    /** Announces the device's name to the other nodes, if one is known. */
    void sendName() {
        if (!name.isEmpty()) {
            sender.registration(true, name);
        }
    }

    boolean isWaitingForPoll() {
        return waitingForPoll;
    }

    /**
     * Drops the vote of a device that has stopped polling. The QDevice of A is killed while it casts the vote, and
     * qnetd gives the vote to B. Nobody is left to withdraw it on A, which would stay quorate beside B. B's handover
     * outlasts this timeout.
     */
    private void onTimeout() {
        NodeVotes us = nodeVoteTable.us;
        if (us.has(VotequorumNodeFlags.QDEVICE_ALIVE)) {
            us.set(VotequorumNodeFlags.QDEVICE_ALIVE, false);
            us.set(VotequorumNodeFlags.QDEVICE_CAST_VOTE, false);
            log.log(Level.INFO, "lost contact with quorum device %s", name);
            sender.nodeInfo();
        }
        endPollWait();
    }

    private void endPollWait() {
        if (waitingForPoll) {
            waitingForPoll = false;
            channel.requestToken();
        }
    }

    void stop() {
        timer.cancel();
    }
}
