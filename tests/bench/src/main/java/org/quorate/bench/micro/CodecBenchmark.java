package org.quorate.bench.micro;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.quorate.base.wire.Endian;
import org.quorate.knet.packet.DataPacket;
import org.quorate.totem.wire.DecodeResult;
import org.quorate.totem.wire.McastMessage;
import org.quorate.totem.wire.OrfToken;

/** Measures encoding and decoding the headers that every packet of a healthy ring has. */
@State(Scope.Thread)
public class CodecBenchmark {
    private final byte[] buffer = new byte[1400];
    private final OrfToken token = new OrfToken();
    private final McastMessage mcast = new McastMessage();
    private final DataPacket data = new DataPacket();

    @Benchmark
    public int token() {
        token.tokenSeq++;
        demand(token.decode(buffer, 0, token.encode(buffer, 0), Endian.LITTLE) == DecodeResult.VALID);
        return token.tokenSeq;
    }

    @Benchmark
    public int mcastHeader() {
        mcast.seq++;
        mcast.encode(buffer, 0);
        demand(mcast.decode(buffer, 0, buffer.length, Endian.LITTLE) == DecodeResult.VALID);
        return mcast.seq;
    }

    @Benchmark
    public int knetHeader() {
        DataPacket.encode(buffer, 0, 1, data.seq() % 0xFFFF + 1, 0, true, 1, 1, 0);
        demand(data.decode(buffer, 0, buffer.length));
        return data.seq();
    }

    private static void demand(boolean isDecoded) {
        if (!isDecoded) {
            throw new IllegalStateException("the encoded header cannot be decoded");
        }
    }
}
