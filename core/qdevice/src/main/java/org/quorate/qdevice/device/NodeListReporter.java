package org.quorate.qdevice.device;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.base.RingId;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.wire.HeuristicsResult;
import org.quorate.qdevice.wire.NodeListType;
import org.quorate.qdevice.wire.QnetMessageType;
import org.quorate.qdevice.wire.QnetNodeListEntry;
import org.quorate.qdevice.wire.TlvOptionType;
import org.quorate.qdevice.wire.TlvOptions;

/**
 * Tracks what has been sent to qnetd on one connection, and sends the messages that bring it up to date (spec 80 §3.1).
 */
final class NodeListReporter {
    private final LocalPartitionState partition;
    private final QnetConnection connection;
    private final Supplier<TlvOptions> nextRequest;

    private Set<QnetNodeListEntry> configured = Set.of();
    private RingId ring = RingId.NONE;
    private List<QnetNodeListEntry> membership = List.of();
    private HeuristicsResult heuristics = HeuristicsResult.UNDEFINED;
    private long quorumNotices;

    NodeListReporter(LocalPartitionState partition, QnetConnection connection, Supplier<TlvOptions> nextRequest) {
        this.partition = partition;
        this.connection = connection;
        this.nextRequest = nextRequest;
    }

    void sendNews(HeuristicsResult latest) {
        List<QnetNodeListEntry> nodes = partition.configured.nodes();
        if (!configured.equals(Set.copyOf(nodes))) {
            TlvOptions list = list(configured.isEmpty() ? NodeListType.INITIAL_CONFIG : NodeListType.CHANGED_CONFIG);
            partition.configured.version().ifPresent(version -> list.with(TlvOptionType.CONFIG_VERSION, version));
            connection.send(list.withNodes(nodes).as(QnetMessageType.NODE_LIST));
            configured = Set.copyOf(nodes);
        }
        // Only a membership list can report that heuristics were switched off.
        if (!ring.equals(partition.ring)
                || !membership.equals(partition.membership())
                || (latest != heuristics && latest == HeuristicsResult.UNDEFINED)) {
            ring = partition.ring;
            membership = partition.membership();
            heuristics = latest;
            sendMembership();
        } else if (latest != heuristics) {
            heuristics = latest;
            connection.send(
                    nextRequest.get().with(TlvOptionType.HEURISTICS, latest).as(QnetMessageType.HEURISTICS_CHANGE));
        }
        if (quorumNotices != partition.quorumNotices) {
            quorumNotices = partition.quorumNotices;
            connection.send(list(NodeListType.QUORUM)
                    .with(TlvOptionType.QUORATE, partition.isQuorate)
                    .withNodes(partition.states.stream()
                            .filter(node -> node.id() != 0)
                            .toList())
                    .as(QnetMessageType.NODE_LIST));
        }
    }

    void sendMembership() {
        connection.send(list(NodeListType.MEMBERSHIP)
                .withRing(ring)
                .withNodes(membership)
                .withUnlessZero(TlvOptionType.HEURISTICS, heuristics.code())
                .as(QnetMessageType.NODE_LIST));
    }

    private TlvOptions list(NodeListType kind) {
        return nextRequest.get().with(TlvOptionType.LIST_KIND, kind);
    }
}
