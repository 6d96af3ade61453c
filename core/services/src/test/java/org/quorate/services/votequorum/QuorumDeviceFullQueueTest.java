package org.quorate.services.votequorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.services.votequorum.VotequorumNodeFlags.QDEVICE_ALIVE;
import static org.quorate.services.votequorum.VotequorumNodeFlags.QDEVICE_CAST_VOTE;
import static org.quorate.services.votequorum.VotequorumNodeFlags.QDEVICE_MASTER_WINS;
import static org.quorate.services.votequorum.VotequorumNodeFlags.QDEVICE_REGISTERED;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Log;
import org.quorate.base.time.TimerQueue;
import org.quorate.config.cmap.Cmap;
import org.quorate.services.framework.ServiceCounters;
import org.quorate.services.framework.ServiceHeader;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.virtual.LimitedRing;

/** Tests the requests of a quorum device while the queue of control messages is full (spec 30 §1.8). */
class QuorumDeviceFullQueueTest {
    private static final String NAME = "Qdevice";

    private final LimitedRing ring = new LimitedRing();
    private final Cmap cmap = new Cmap();
    private final ServiceMessageSender channel = new ServiceMessageSender(ring, new ServiceCounters(cmap));
    private final NodeVoteTable votes = new NodeVoteTable(1);
    private final VotequorumLog log = new VotequorumLog(Log.NONE);
    private final QuorumDevice device = new QuorumDevice(
            new QuorumSettings(),
            votes,
            new VotequorumMessageSender(votes, channel, log),
            channel,
            cmap,
            new TimerQueue(),
            log);

    @BeforeEach
    void register() {
        device.register(NAME, status -> assertThat(status).isEqualTo(StatusCode.OK));
        device.onRegistration(1, new QdeviceRegistrationMessage(true, NAME));
    }

    @Test
    void aTogglingVoteQueuesOnlyItsWithdrawal() {
        assertThat(poll(true)).isEqualTo(StatusCode.OK);
        fillQueue();

        assertThat(poll(true)).isEqualTo(StatusCode.OK);
        for (int i = 0; i < 10; i++) {
            assertThat(poll(false)).isEqualTo(StatusCode.OK);
            assertThat(poll(true)).isEqualTo(StatusCode.MESSAGE_ERROR);
            assertThat(votes.us.has(QDEVICE_CAST_VOTE)).isFalse();
        }

        assertThat(drainAnnouncedFlags()).containsExactly(QDEVICE_REGISTERED | QDEVICE_ALIVE);
        assertThat(poll(true)).isEqualTo(StatusCode.OK);
        assertThat(votes.us.has(QDEVICE_CAST_VOTE)).isTrue();
    }

    @Test
    void aDeviceBecomesAliveOnlyWhenThereIsRoom() {
        fillQueue();

        assertThat(poll(false)).isEqualTo(StatusCode.MESSAGE_ERROR);

        assertThat(drainAnnouncedFlags()).isEmpty();
        assertThat(poll(false)).isEqualTo(StatusCode.OK);
        assertThat(votes.us.has(QDEVICE_ALIVE)).isTrue();
    }

    @Test
    void aSynchronisationKeepsWaitingAfterAnIgnoredPoll() {
        assertThat(poll(false)).isEqualTo(StatusCode.OK);
        fillQueue();
        device.syncInit(new RingId(1, 8));

        assertThat(poll(true)).isEqualTo(StatusCode.MESSAGE_ERROR);
        assertThat(device.isWaitingForPoll()).isTrue();

        assertThat(drainAnnouncedFlags()).isEmpty();
        assertThat(poll(true)).isEqualTo(StatusCode.OK);
        assertThat(device.isWaitingForPoll()).isFalse();
    }

    @Test
    void masterWinsIsRefusedOnlyIfItWouldBeTurnedOn() {
        assertThat(device.setMasterWins(NAME, true)).isEqualTo(StatusCode.OK);
        fillQueue();

        assertThat(device.setMasterWins(NAME, true)).isEqualTo(StatusCode.OK);
        for (int i = 0; i < 10; i++) {
            assertThat(device.setMasterWins(NAME, false)).isEqualTo(StatusCode.OK);
            assertThat(device.setMasterWins(NAME, true)).isEqualTo(StatusCode.TRY_AGAIN);
            assertThat(votes.us.has(QDEVICE_MASTER_WINS)).isFalse();
        }

        assertThat(drainAnnouncedFlags()).containsExactly(QDEVICE_REGISTERED);
        assertThat(device.setMasterWins(NAME, true)).isEqualTo(StatusCode.OK);
    }

    private StatusCode poll(boolean castVote) {
        return device.poll(NAME, castVote, device.lastSyncRingId());
    }

    private void fillQueue() {
        ring.sent.clear();
        ring.room = 0;
        while (!channel.isFull()) {
            channel.send(ServiceId.CFG, 0, new byte[1]);
        }
    }

    /** Empties the queue, and returns the flags of each node information in it. */
    private List<Integer> drainAnnouncedFlags() {
        ring.room = Integer.MAX_VALUE;
        channel.onTokenSent();
        return ring.sent.stream()
                .map(message -> VotequorumNodeInfoMessage.decode(ServiceHeader.OWN, message, 0, message.length))
                .filter(Objects::nonNull)
                .map(VotequorumNodeInfoMessage::flags)
                .toList();
    }
}
