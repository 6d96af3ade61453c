package org.quorate.bench.micro;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.quorate.base.RandomSource;
import org.quorate.config.CryptoParameters;
import org.quorate.knet.crypto.PacketCrypto;

/** Measures encrypting and decrypting one packet with aes256 and sha256. */
@State(Scope.Thread)
public class CryptoBenchmark {
    /** The number of bytes before and after the packet that sealing overwrites. */
    private static final int MARGIN = 16;

    private static final int BUFFER_BYTES = 1 << 16;

    @Param({"1400", "8192"})
    public int bytes;

    private final RandomSource random = RandomSource.seeded(1);
    private final PacketCrypto crypto = new PacketCrypto(
            new CryptoParameters("nss", CryptoParameters.Cipher.AES256, CryptoParameters.Hash.SHA256, randomBytes(256)),
            random);
    private final byte[] clear = randomBytes(BUFFER_BYTES);
    private final byte[] wire = new byte[BUFFER_BYTES];
    private int wireLength;

    private byte[] randomBytes(int length) {
        byte[] content = new byte[length];
        random.nextBytes(content, 0, length);
        return content;
    }

    @Setup
    public void sealOne() {
        wireLength = seal();
    }

    @Benchmark
    public int seal() {
        return crypto.seal(clear, MARGIN, bytes, wire, 0);
    }

    @Benchmark
    public int open() {
        int length = crypto.open(wire, 0, wireLength, clear);
        // A rejected packet would be faster, and falsify the result.
        if (length != bytes) {
            throw new IllegalStateException("opening " + bytes + " bytes gave " + length);
        }
        return length;
    }
}
