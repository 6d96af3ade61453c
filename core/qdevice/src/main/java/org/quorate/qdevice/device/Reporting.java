package org.quorate.qdevice.device;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.base.RingId;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.ListKind;
import org.quorate.qdevice.wire.MessageKind;
import org.quorate.qdevice.wire.NodeInfo;
import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;

/**
 * Tracks what has been sent to qnetd on one connection, and sends the messages that bring it up to date (spec 80 §3.1).
 */
final class Reporting {
    private final Partition partition;
    private final Connection connection;
    private final Supplier<Options> nextRequest;

    private Set<NodeInfo> configured = Set.of();
    private RingId ring = RingId.NONE;
    private List<NodeInfo> membership = List.of();
    private Heuristics heuristics = Heuristics.UNDEFINED;
    private long quorumNotices;

    Reporting(Partition partition, Connection connection, Supplier<Options> nextRequest) {
        this.partition = partition;
        this.connection = connection;
        this.nextRequest = nextRequest;
    }

    void sendNews(Heuristics latest) {
        List<NodeInfo> nodes = partition.configured.nodes();
        if (!configured.equals(Set.copyOf(nodes))) {
            Options list = list(configured.isEmpty() ? ListKind.INITIAL_CONFIG : ListKind.CHANGED_CONFIG);
            partition.configured.version().ifPresent(version -> list.with(Option.CONFIG_VERSION, version));
            connection.send(list.withNodes(nodes).as(MessageKind.NODE_LIST));
            configured = Set.copyOf(nodes);
        }
        // Only a membership list can report that heuristics were switched off.
        if (!ring.equals(partition.ring)
                || !membership.equals(partition.membership())
                || (latest != heuristics && latest == Heuristics.UNDEFINED)) {
            ring = partition.ring;
            membership = partition.membership();
            heuristics = latest;
            sendMembership();
        } else if (latest != heuristics) {
            heuristics = latest;
            connection.send(nextRequest.get().with(Option.HEURISTICS, latest).as(MessageKind.HEURISTICS_CHANGE));
        }
        if (quorumNotices != partition.quorumNotices) {
            quorumNotices = partition.quorumNotices;
            connection.send(list(ListKind.QUORUM)
                    .with(Option.QUORATE, partition.isQuorate)
                    .withNodes(partition.states.stream()
                            .filter(node -> node.id() != 0)
                            .toList())
                    .as(MessageKind.NODE_LIST));
        }
    }

    void sendMembership() {
        connection.send(list(ListKind.MEMBERSHIP)
                .withRing(ring)
                .withNodes(membership)
                .withUnlessZero(Option.HEURISTICS, heuristics.code())
                .as(MessageKind.NODE_LIST));
    }

    private Options list(ListKind kind) {
        return nextRequest.get().with(Option.LIST_KIND, kind);
    }
}
