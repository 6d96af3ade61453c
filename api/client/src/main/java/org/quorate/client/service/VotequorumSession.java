package org.quorate.client.service;

import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.VoteInfo;
import org.quorate.client.Votes;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.VotequorumRequests;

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
        return requests.voteInfo(LOCAL);
    }

    @Override
    public VoteInfo of(int nodeId) {
        if (nodeId == LOCAL) {
            throw new IllegalArgumentException("0 is not a valid node ID");
        }
        return requests.voteInfo(nodeId);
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
