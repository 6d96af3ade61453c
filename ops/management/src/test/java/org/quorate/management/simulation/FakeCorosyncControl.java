package org.quorate.management.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.base.StatusCode;
import org.quorate.base.VotequorumFlag;
import org.quorate.client.VoteInfo;
import org.quorate.management.OperationException;
import org.quorate.management.spi.CorosyncControl;
import org.quorate.services.votequorum.VotequorumInfo;

/** The client interface of a simulated machine's corosync. */
record FakeCorosyncControl(FakeNode node) implements CorosyncControl {
    private static final Map<VotequorumFlag, VoteInfo.Flag> FLAGS = Map.of(
            VotequorumFlag.QDEVICE_CAST_VOTE, VoteInfo.Flag.DEVICE_CAST_VOTE,
            VotequorumFlag.TWO_NODE, VoteInfo.Flag.TWO_NODE,
            VotequorumFlag.WAIT_FOR_ALL, VoteInfo.Flag.WAIT_FOR_ALL);

    private FakeCorosync corosync() throws OperationException {
        if (node.corosync == null) {
            throw new OperationException("corosync: not running");
        }
        return node.corosync;
    }

    @Override
    public boolean isRunning() {
        return node.corosync != null;
    }

    @Override
    public boolean isQuorate() throws OperationException {
        return corosync().votequorum.isQuorate();
    }

    @Override
    public List<Integer> members() throws OperationException {
        return corosync().ring.stream().map(member -> member.id).toList();
    }

    @Override
    public VoteInfo votes() throws OperationException {
        return convert(corosync().info(0));
    }

    @Override
    public List<VoteInfo> memberVotes() throws OperationException {
        return members().stream()
                .map(corosync()::info)
                .map(FakeCorosyncControl::convert)
                .toList();
    }

    @Override
    public Map<Integer, List<Integer>> connectedLinks() throws OperationException {
        FakeCorosync own = corosync();
        return own.ring.stream().collect(Collectors.toMap(member -> member.id, own::linksTo));
    }

    @Override
    public Optional<Long> number(String key) throws OperationException {
        return corosync().number(key);
    }

    @Override
    public boolean hasSecondaryKey() throws OperationException {
        return corosync().hasSecondaryKey();
    }

    @Override
    public void setVotes(int id, int votes) throws OperationException {
        deliver(corosync().votequorum.setVotes(id, votes));
    }

    @Override
    public void setExpectedVotes(int votes) throws OperationException {
        deliver(corosync().votequorum.setExpectedVotes(votes));
    }

    @Override
    public void kill(int id, String reason) throws OperationException {
        FakeNode victim = corosync().ring.stream()
                .filter(member -> member.id == id)
                .findFirst()
                .orElseThrow(() -> new OperationException("corosync: no such member"))
                .node;
        if (node.cluster.ringDelay.isZero()) {
            victim.units.stop("corosync");
        } else {
            node.cluster.after(node.cluster.ringDelay, () -> victim.units.stop("corosync"));
        }
    }

    private void deliver(StatusCode status) throws OperationException {
        if (status != StatusCode.OK) {
            throw new OperationException("corosync: " + status);
        }
        // The node has changed its own count already, and a partition may keep its message from the others.
        node.cluster.checker.check();
        corosync().deliver();
        node.cluster.formRings();
    }

    private static VoteInfo convert(VotequorumInfo info) {
        Set<VoteInfo.Flag> flags =
                FLAGS.keySet().stream().filter(info::has).map(FLAGS::get).collect(Collectors.toSet());
        return new VoteInfo(
                info.nodeId(),
                VoteInfo.State.valueOf(info.state().name()),
                info.votes(),
                info.expectedVotes(),
                info.highestExpected(),
                info.totalVotes(),
                info.quorum(),
                flags,
                info.qdeviceVotes(),
                info.qdeviceName());
    }
}
