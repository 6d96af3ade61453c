package org.quorate.knet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.knet.crypto.CryptoSlots;
import org.quorate.knet.crypto.PacketProtection;
import org.quorate.knet.packet.DataPacket;
import org.quorate.knet.packet.PingPacket;

/**
 * Packs the exit notice into datagrams ahead of time (docs/internals/failure-detection.md#daemon-crash). The sequence number that the
 * process will have reached when it dies is unknown. A ping with number 0 is therefore sent first, as after a restart,
 * which clears the receiver's duplicate window (spec 10 §6.4). The window then drops the repeats of the notice.
 */
final class ExitNoticeEncoder {
    /**
     * The sequence number of the notice. It is as far as possible from the numbers with which the next process starts.
     */
    static final int SEQ = 0x8000;

    /** {@link PacketProtection#seal} may use this many bytes on both sides of a packet. */
    private static final int MARGIN = 16;

    private final int localNodeId;
    private final KnetHostTable hosts;
    private final CryptoSlots crypto;

    ExitNoticeEncoder(int localNodeId, KnetHostTable hosts, CryptoSlots crypto) {
        this.localNodeId = localNodeId;
        this.hosts = hosts;
        this.crypto = crypto;
    }

    /** Returns a ping and the message for every link of these hosts, whether or not the link is currently up. */
    List<PreparedDatagram> prepare(int channel, byte[] message, int[] hostIds) {
        byte[] data = data(channel, message);
        Map<Integer, byte[]> pings = new HashMap<>();
        List<PreparedDatagram> datagrams = new ArrayList<>();
        for (int hostId : hostIds) {
            KnetHost host = hosts.find(hostId);
            if (host == null || host.self) {
                continue;
            }
            for (Link link : host.links) {
                if (link != null) {
                    datagrams.add(new PreparedDatagram(link.id, hostId, pings.computeIfAbsent(link.id, this::ping)));
                    datagrams.add(new PreparedDatagram(link.id, hostId, data));
                }
            }
        }
        return datagrams;
    }

    private byte[] ping(int link) {
        byte[] clear = new byte[PingPacket.BYTES + 2 * MARGIN];
        PingPacket.encode(clear, MARGIN, localNodeId, link, 0, 0, true);
        return seal(clear);
    }

    private byte[] data(int channel, byte[] message) {
        byte[] clear = new byte[DataPacket.HEADER_BYTES + message.length + 2 * MARGIN];
        DataPacket.encode(clear, MARGIN, localNodeId, SEQ, 0, true, 1, 0, channel);
        System.arraycopy(message, 0, clear, MARGIN + DataPacket.HEADER_BYTES, message.length);
        return seal(clear);
    }

    private byte[] seal(byte[] clear) {
        int length = clear.length - 2 * MARGIN;
        PacketProtection sealing = crypto.sending();
        if (sealing == null) {
            return Arrays.copyOfRange(clear, MARGIN, MARGIN + length);
        }
        byte[] wire = new byte[crypto.sizes().wire(length)];
        return Arrays.copyOf(wire, sealing.seal(clear, MARGIN, length, wire, 0));
    }
}
