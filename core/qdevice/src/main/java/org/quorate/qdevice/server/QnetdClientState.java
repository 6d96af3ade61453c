package org.quorate.qdevice.server;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.QnetdVote;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/** A node that qnetd has admitted to its cluster. */
final class QnetdClientState {
    final int nodeId;
    final String address;
    final QnetConnection connection;

    ReportedNodeState report;
    long heartbeatMillis;
    boolean keepsActive;

    /** Whether the client has shown the certificate of its cluster. */
    boolean isVerified;

    /** The last vote that was sent to the client and, below, the last ACK or NACK. */
    @Nullable
    QnetdVote lastVote;

    @Nullable
    QnetdVote lastDecision;

    // These fields are only displayed.
    String tls = "No";
    OptionalLong configVersion = OptionalLong.empty();
    HeuristicsResult membershipHeuristics = HeuristicsResult.UNDEFINED;
    HeuristicsResult regularHeuristics = HeuristicsResult.UNDEFINED;

    private RingId decidedRing = RingId.NONE;
    private int voteInfos;

    QnetdClientState(TlvOptions init, String address, QnetConnection connection) {
        this.address = address;
        this.connection = connection;
        nodeId = (int) init.number(TlvOptionType.NODE_ID);
        heartbeatMillis = init.number(TlvOptionType.HEARTBEAT);
        report = new ReportedNodeState(List.of(), init.ring(), List.of(), HeuristicsResult.UNDEFINED);
    }

    /** Sends an unsolicited vote. */
    void sendVoteInfo(QnetdVote vote) {
        noteSent(vote);
        connection.send(TlvOptions.numbered(++voteInfos)
                .with(TlvOptionType.VOTE, vote)
                .withRing(report.ring())
                .as(QnetMessageType.VOTE_INFO));
    }

    boolean isLatestVoteInfo(long sequence) {
        return (int) sequence == voteInfos;
    }

    void noteSent(QnetdVote vote) {
        lastVote = vote;
        if (vote.isDecision()) {
            lastDecision = vote;
            decidedRing = report.ring();
        }
    }

    /**
     * Returns whether the client may be casting the vote. An ACK is valid for one ring: after a split, both sides have
     * one for the old ring, and if those counted, each side would be refused because of the other.
     */
    boolean holdsVote() {
        return lastDecision == QnetdVote.ACK && decidedRing.equals(report.ring());
    }
}
