package org.quorate.tools.libqb;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.base.VotequorumFlag;
import org.quorate.client.request.VotequorumRequests;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.QuorumStatus.QdeviceFlag;
import org.quorate.ipc.message.VotequorumMessages;
import org.quorate.services.votequorum.NodeState;
import org.quorate.services.votequorum.VotequorumInfo;

/** Queries the daemon's votequorum service (spec 40 §13). */
record VotequorumReader(VotequorumRequests<ClusterAccessException> requests) {
    static final String PROVIDER = "corosync_votequorum";

    private static final Map<QdeviceFlag, VotequorumFlag> DEVICE_FLAGS = Map.of(
            QdeviceFlag.REGISTERED, VotequorumFlag.QDEVICE_REGISTERED,
            QdeviceFlag.ALIVE, VotequorumFlag.QDEVICE_ALIVE,
            QdeviceFlag.CAST_VOTE, VotequorumFlag.QDEVICE_CAST_VOTE,
            QdeviceFlag.MASTER_WINS, VotequorumFlag.QDEVICE_MASTER_WINS);

    VotequorumInfo ofMember(int nodeId) throws ClusterAccessException {
        VotequorumMessages.InfoResponse info = requests.info(nodeId);
        return new VotequorumInfo(
                nodeId,
                NodeState.MEMBER,
                info.votes(),
                info.expectedVotes(),
                info.highestExpected(),
                info.totalVotes(),
                info.quorum(),
                info.flags(),
                info.deviceVotes(),
                info.deviceName());
    }

    static Set<QdeviceFlag> deviceFlags(VotequorumInfo info) {
        Set<QdeviceFlag> flags = new HashSet<>();
        DEVICE_FLAGS.forEach((flag, reported) -> {
            if (info.has(reported)) {
                flags.add(flag);
            }
        });
        return flags;
    }

    void unregisterDevice(int localId) throws ClusterAccessException {
        VotequorumInfo local = ofMember(localId);
        if (local.has(VotequorumFlag.QDEVICE_REGISTERED)) {
            requests.unregisterDevice(local.qdeviceName());
        }
    }
}
