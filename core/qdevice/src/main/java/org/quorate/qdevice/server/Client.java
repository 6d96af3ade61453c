package org.quorate.qdevice.server;

import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.MessageKind;
import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;
import org.quorate.qdevice.wire.Vote;

/** A node that qnetd has admitted to its cluster. */
final class Client {
    final int nodeId;
    final String address;
    final Connection connection;

    Report report;
    long heartbeatMillis;
    boolean keepsActive;

    /** The last vote that was sent to the client and, below, the last ACK or NACK. */
    @Nullable
    Vote lastVote;

    @Nullable
    Vote lastDecision;

    // These fields are only displayed.
    String tls = "No";
    OptionalLong configVersion = OptionalLong.empty();
    Heuristics membershipHeuristics = Heuristics.UNDEFINED;
    Heuristics regularHeuristics = Heuristics.UNDEFINED;

    private RingId decidedRing = RingId.NONE;
    private int voteInfos;

    Client(Options init, String address, Connection connection) {
        this.address = address;
        this.connection = connection;
        nodeId = (int) init.number(Option.NODE_ID);
        heartbeatMillis = init.number(Option.HEARTBEAT);
        report = new Report(List.of(), init.ring(), List.of(), Heuristics.UNDEFINED);
    }

    /** Sends an unsolicited vote. */
    void tell(Vote vote) {
        noteSent(vote);
        connection.send(Options.numbered(++voteInfos)
                .with(Option.VOTE, vote)
                .withRing(report.ring())
                .as(MessageKind.VOTE_INFO));
    }

    boolean wasToldLast(long sequence) {
        return (int) sequence == voteInfos;
    }

    void noteSent(Vote vote) {
        lastVote = vote;
        if (vote.isDecision()) {
            lastDecision = vote;
            decidedRing = report.ring();
        }
    }

    /** Returns whether the client may be casting the vote. An ACK is valid for one ring. */
    boolean holdsVote() {
        return lastDecision == Vote.ACK && decidedRing.equals(report.ring());
    }
}
