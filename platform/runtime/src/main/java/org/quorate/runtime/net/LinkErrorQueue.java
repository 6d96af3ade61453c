package org.quorate.runtime.net;

import java.util.ArrayDeque;
import org.quorate.base.IpAddress;
import org.quorate.knet.SendError;

/**
 * Queues socket errors for the node. They are found while datagrams are being sent, when the node must not be given an
 * input.
 */
final class LinkErrorQueue {
    /**
     * The limit for ICMP errors from peers. It is more than one wake-up can find for a few dozen peers, and a flood
     * adds no information.
     */
    private static final int MAX_WAITING = 256;

    private sealed interface QueuedError {
        final class Send implements QueuedError {
            final int link;
            final int hostId;
            final SendError kind;
            final int kernelMtu;
            int lost;

            Send(int link, int hostId, SendError kind, int kernelMtu, int lost) {
                this.link = link;
                this.hostId = hostId;
                this.kind = kind;
                this.kernelMtu = kernelMtu;
                this.lost = lost;
            }
        }

        record Peer(int link, IpAddress destination, IpAddress offender, String text) implements QueuedError {}
    }

    private final ArrayDeque<QueuedError> waiting = new ArrayDeque<>();

    /**
     * Queues a send error, and merges duplicates. Each failed send leaves an entry in the kernel's error queue, and the
     * call itself also fails, but without a size. If both were reported, the node would take the second for a failure
     * of the smaller probe that it sent in response to the first. Each failure is therefore reported once, with the
     * size if it is known and with the number of lost messages. The number of distinct errors is bounded by links,
     * hosts and kinds, so none is dropped.
     *
     * @param kernelMtu the MTU that the kernel reported, or 0 if unknown
     * @param lost the number of lost messages; 0 for an entry of the error queue
     */
    void sendFailed(int link, int hostId, SendError kind, int kernelMtu, int lost) {
        for (QueuedError queuedError : waiting) {
            if (queuedError instanceof QueuedError.Send same
                    && same.link == link
                    && same.hostId == hostId
                    && same.kind == kind
                    && (kernelMtu == 0 || kernelMtu == same.kernelMtu)) {
                same.lost += lost;
                return;
            }
        }
        waiting.add(new QueuedError.Send(link, hostId, kind, kernelMtu, lost));
    }

    void peerGone(int link, IpAddress destination, IpAddress offender, String text) {
        if (waiting.size() < MAX_WAITING) {
            waiting.add(new QueuedError.Peer(link, destination, offender, text));
        }
    }

    /** Delivers the errors that are currently queued. Any errors that this causes wait for the next call. */
    boolean deliver(LinkSocketListener events) {
        int count = waiting.size();
        for (int i = 0; i < count; i++) {
            switch (waiting.remove()) {
                case QueuedError.Send e -> events.onSendError(e.link, e.hostId, e.kind, e.kernelMtu, e.lost);
                case QueuedError.Peer e -> events.onPeerError(e.link, e.destination, e.offender, e.text);
            }
        }
        return count > 0;
    }
}
