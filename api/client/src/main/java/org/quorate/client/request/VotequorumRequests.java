package org.quorate.client.request;

import java.util.EnumSet;
import java.util.Set;
import org.quorate.base.StatusCode;
import org.quorate.client.VoteInfo;
import org.quorate.ipc.message.NumberRequest;
import org.quorate.ipc.message.VotequorumMessages;

/** The requests of the service votequorum (spec 40 §13). Node IDs are unsigned. */
public record VotequorumRequests<E extends Exception>(IpcServiceCaller<E> calls) {
    /** Returns the votes of a node. ID 0 stands for the local node. */
    public VotequorumMessages.InfoResponse info(int nodeId) throws E {
        return calls.call(
                reading(nodeId),
                new NumberRequest(VotequorumMessages.GET_INFO, nodeId),
                VotequorumMessages.InfoResponse::decode);
    }

    private static String reading(int nodeId) {
        return nodeId == 0
                ? "reading the votes of the local node"
                : "reading the votes of node " + Integer.toUnsignedString(nodeId);
    }

    /** Returns the answer of {@link #info} as the API has it. */
    public VoteInfo voteInfo(int nodeId) throws E {
        VotequorumMessages.InfoResponse answer = info(nodeId);
        VoteInfo.State[] states = VoteInfo.State.values();
        if (answer.state() < 1 || answer.state() > states.length) {
            throw calls.failure(
                    StatusCode.MESSAGE_ERROR,
                    reading(nodeId) + ": the answer contains the unknown node state " + answer.state(),
                    null);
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
        for (VoteInfo.Flag flag : VoteInfo.Flag.values()) {
            if ((bits & flag.bit()) != 0) {
                flags.add(flag);
            }
        }
        return flags;
    }

    public void setExpected(int votes) throws E {
        calls.call("setting expected votes to " + votes, new NumberRequest(VotequorumMessages.SET_EXPECTED, votes));
    }

    public void set(int nodeId, int votes) throws E {
        calls.call(
                "setting votes of node " + Integer.toUnsignedString(nodeId) + " to " + votes,
                new VotequorumMessages.SetVotes(votes, nodeId));
    }

    public void unregisterDevice(String name) throws E {
        calls.call(
                "Unable to unregister votequorum device",
                new VotequorumMessages.DeviceRequest(VotequorumMessages.DEVICE_UNREGISTER, name));
    }
}
