package org.quorate.client.service;

import java.util.EnumSet;
import java.util.Set;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.VoteInfo;
import org.quorate.client.Votes;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.VotequorumRequests;
import org.quorate.ipc.message.VotequorumMessages;

/** Implements {@link Votes} with the votequorum service (spec 40 §13). */
final class VotequorumSession implements Votes, AutoCloseable {
    private static final int LOCAL = 0;

    private final ServiceSession session;
    private final VotequorumRequests<ClusterException> requests;

    VotequorumSession(NodeEndpoint endpoint, ConnectOptions options) {
        session = new ServiceSession(endpoint, CorosyncService.VOTEQUORUM, options, ServiceListener.NONE);
        requests = new VotequorumRequests<>(session);
    }

    VotequorumSession open() {
        session.open();
        return this;
    }

    @Override
    public VoteInfo local() {
        return info("reading the votes of the local node", LOCAL);
    }

    @Override
    public VoteInfo of(int nodeId) {
        if (nodeId == LOCAL) {
            throw new IllegalArgumentException("0 is not a valid node ID");
        }
        return info("reading the votes of node " + Integer.toUnsignedString(nodeId), nodeId);
    }

    private VoteInfo info(String what, int nodeId) {
        VotequorumMessages.InfoResponse answer = requests.info(nodeId);
        VoteInfo.State[] states = VoteInfo.State.values();
        if (answer.state() < 1 || answer.state() > states.length) {
            throw new ClusterException(what + ": the answer contains the unknown node state " + answer.state());
        }
        return new VoteInfo(
                answer.nodeId(),
                states[answer.state() - 1],
                answer.votes(),
                answer.expectedVotes(),
                answer.highestExpected(),
                answer.totalVotes(),
                answer.quorum(),
                flags(answer.flags()),
                answer.deviceVotes(),
                answer.deviceName());
    }

    private static Set<VoteInfo.Flag> flags(int bits) {
        Set<VoteInfo.Flag> flags = EnumSet.noneOf(VoteInfo.Flag.class);
        int bit = 1;
        for (VoteInfo.Flag flag : VoteInfo.Flag.values()) {
            if ((bits & bit) != 0) {
                flags.add(flag);
            }
            bit <<= 1;
        }
        return flags;
    }

    @Override
    public void setExpected(int votes) {
        requests.setExpected(votes);
    }

    @Override
    public void set(int nodeId, int votes) {
        requests.set(nodeId, votes);
    }

    @Override
    public void close() {
        session.close();
    }
}
