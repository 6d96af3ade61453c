package org.quorate.bench.micro;

import java.util.Objects;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.quorate.base.wire.CpgMessageReassembler;
import org.quorate.knet.packet.DataPacket;
import org.quorate.knet.receive.PeerReceiveState;

/** Measures the reassembly of one message from fragments that arrive in order. */
@State(Scope.Thread)
public class AssemblyBenchmark {
    private static final int DATAGRAMS = 48;
    private static final int DATAGRAM_PAYLOAD = 1280;
    private static final int PARTS = 4;
    private static final int PART_BYTES = 1 << 19;

    private final PeerReceiveState sender = new PeerReceiveState();
    private final DataPacket data = new DataPacket();
    private final byte[] packet = new byte[DataPacket.HEADER_BYTES + DATAGRAM_PAYLOAD];
    private int seq;

    private final CpgMessageReassembler assembly =
            new CpgMessageReassembler(new CpgMessageReassembler.MemoryBudget(1 << 24));
    private final byte[] part = new byte[PART_BYTES];

    /** Reassembles a knet message, including the headers and the duplicate check. */
    @Benchmark
    public byte[] knet60KiB() {
        seq = seq % 0xFFFF + 1;
        int length = PeerReceiveState.INCOMPLETE;
        for (int fragment = 1; fragment <= DATAGRAMS; fragment++) {
            DataPacket.encode(packet, 0, 1, seq, 0, true, DATAGRAMS, fragment, 0);
            if (data.decode(packet, 0, packet.length) && !sender.isDuplicate(seq)) {
                length = sender.reassemble(data, packet);
            }
        }
        if (length != DATAGRAMS * DATAGRAM_PAYLOAD) {
            throw new IllegalStateException("message " + seq + " is incomplete: " + length);
        }
        sender.markDelivered(seq);
        return sender.message();
    }

    @Benchmark
    public byte[] cpg2MiB() throws CpgMessageReassembler.BudgetExceededException {
        byte[] whole = null;
        for (int i = 1; i <= PARTS; i++) {
            int type = i == 1
                    ? CpgMessageReassembler.FIRST
                    : i < PARTS ? CpgMessageReassembler.CONTINUED : CpgMessageReassembler.LAST;
            whole = assembly.add(1, 1, PARTS * PART_BYTES, type, part, 0, PART_BYTES);
        }
        return Objects.requireNonNull(whole, "the message is incomplete");
    }
}
