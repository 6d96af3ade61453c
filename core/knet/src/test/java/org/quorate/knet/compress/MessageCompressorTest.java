package org.quorate.knet.compress;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Log;
import org.quorate.knet.KnetTestVectors;
import org.quorate.knet.KnetTestVectors.Vector;
import org.quorate.knet.packet.DataPacket;
import org.quorate.knet.packet.KnetConstants;

/** Tests one captured message per model, and Quorate's own compression (spec 10 §7). */
final class MessageCompressorTest {
    private static final int FIRST_CONTENT = 600;

    private final MessageCompressor messageCompressor = new MessageCompressor(Log.NONE, CompressionCodec.COMPRESSING);

    static List<Vector> packets() {
        return KnetTestVectors.packets("compress");
    }

    @ParameterizedTest
    @MethodSource("packets")
    void decompressesWhatTheOriginalSent(Vector vector) throws NoSuchAlgorithmException {
        DataPacket data = new DataPacket();
        assertThat(data.decode(vector.bytes(), 0, vector.bytes().length)).isTrue();
        int length = messageCompressor.decompress(
                data.compress(), vector.bytes(), data.payloadOffset(), data.payloadLength());
        byte[] message = Arrays.copyOf(messageCompressor.decompressed(), Math.max(0, length));

        assertThat(length).isEqualTo(2244);
        assertThat(HexFormat.of().formatHex(message, 0, 4)).isEqualTo("70c00301");
        assertThat(Arrays.copyOfRange(message, FIRST_CONTENT, message.length)).containsOnly('A');
        if (vector.fields().has("decompressed_sha256")) {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(message);
            assertThat(HexFormat.of().formatHex(digest)).isEqualTo(vector.text("decompressed_sha256"));
        }
    }

    @ParameterizedTest
    @CsvSource({"zlib, 6", "lz4, 1", "lz4hc, 9", "lzo2, 1", "lzma, 6", "bzip2, 6", "zstd, 3"})
    void comesBackAsItWas(String model, int level) {
        messageCompressor.configure(model, 0, level);
        for (int length : new int[] {101, 1000, 65536}) {
            byte[] message = new byte[length];
            for (int i = 0; i < length; i++) {
                message[i] = (byte) (i / 50);
            }
            int compressed = messageCompressor.compress(message, 0, length);
            assertThat(compressed).as("%s of %d", model, length).isBetween(1, length - 1);
            byte[] wire = Arrays.copyOf(messageCompressor.compressed(), compressed);
            assertThat(messageCompressor.decompress(messageCompressor.modelId(), wire, 0, compressed))
                    .isEqualTo(length);
            assertThat(Arrays.copyOf(messageCompressor.decompressed(), length)).isEqualTo(message);
        }
    }

    /**
     * Covers the levels that libknet 1.25 accepts, and bzip2 without a level, with which libknet sends everything
     * uncompressed.
     */
    @ParameterizedTest
    @CsvSource({
        "zlib, 0", "zlib, -1", "zlib, 9", "lz4, 0", "lz4, -5", "lz4, 100", "lz4hc, 0", "lz4hc, -1", "lz4hc, 17",
        "lzo2, 0", "lzo2, 1000", "lzma, 0", "lzma, 9", "bzip2, 0", "bzip2, 1", "zstd, 0", "zstd, 23", "zstd, -3"
    })
    void anAcceptedLevelCompresses(String model, int level) {
        messageCompressor.configure(model, 0, level);
        assertThat(messageCompressor.compress(new byte[1000], 0, 1000)).isBetween(1, 200);
    }

    @ParameterizedTest
    @CsvSource({"zlib, 10", "zlib, -2", "lzma, 10", "lzma, -1", "bzip2, 10", "bzip2, -1"})
    void anotherLevelTurnsCompressionOff(String model, int level) {
        messageCompressor.configure(model, 0, level);
        assertThat(messageCompressor.isEnabled()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"zlib, 6", "lz4, 1", "lz4hc, 9", "lzo2, 1", "lzma, 6", "bzip2, 6", "zstd, 3"})
    void randomBytesAreSentAsTheyAre(String model, int level) {
        messageCompressor.configure(model, 0, level);
        byte[] message = new byte[65536];
        RandomSource.seeded(9).nextBytes(message, 0, message.length);
        assertThat(messageCompressor.compress(message, 0, message.length)).isEqualTo(-1);
        assertThat(messageCompressor.compress(new byte[100], 0, 100))
                .as("threshold")
                .isEqualTo(-1);
    }

    @Test
    void bombsAreRefused() throws Exception {
        byte[] bomb = new byte[KnetConstants.MAX_PACKET + 1];
        byte[] packed = new byte[4096];
        for (CompressionModel model : CompressionModel.values()) {
            if (model == CompressionModel.NONE) {
                continue;
            }
            int length = MessageCompressor.codec(model.id(), 1).compress(bomb, 0, bomb.length, packed);
            assertThat(length).as(model.keyword()).isPositive();
            assertThat(messageCompressor.decompress(model.id(), packed, 0, length))
                    .as(model.keyword())
                    .isEqualTo(-1);
        }
    }

    /** A match at distance 0 would copy the output onto itself, and so return bytes of the previous message (CVE-2025-67721). */
    @Test
    void anLz4MatchWithoutADistanceIsRefused() {
        // The block has one literal, a match of 79 bytes whose distance is in the bytes 2 and 3, and eight more
        // literals.
        byte[] block = HexFormat.of().parseHex("1f61" + "0100" + "3c" + "80" + "62".repeat(8));
        int lz4 = CompressionModel.LZ4.id();
        assertThat(messageCompressor.decompress(lz4, block, 0, block.length)).isEqualTo(88);
        block[2] = 0;
        assertThat(messageCompressor.decompress(lz4, block, 0, block.length)).isEqualTo(-1);
    }

    @Property(tries = 300)
    void garbageIsRefusedOrBounded(@ForAll @IntRange(min = 0, max = 255) int model, @ForAll long seed) {
        RandomSource random = RandomSource.seeded(seed);
        List<Vector> vectors = packets();
        byte[] source = vectors.get(random.nextInt(vectors.size())).bytes().clone();
        int id = random.nextInt(4) == 0 ? model : source[8];
        for (int i = random.nextInt(4) + 1; i > 0; i--) {
            source[14 + random.nextInt(source.length - 14)] = (byte) random.nextLong();
        }
        int length = 1 + random.nextInt(source.length - 14);
        assertThat(messageCompressor.decompress(id, source, 14, length)).isBetween(-1, KnetConstants.MAX_PACKET);
    }

    /** Simulates an application that does not ship the library. */
    @Test
    void aModelWithoutItsLibraryIsRefusedAndDropped() {
        List<Integer> asked = new ArrayList<>();
        MessageCompressor without = new MessageCompressor(Log.NONE, (model, level) -> {
            asked.add(model);
            throw new NoClassDefFoundError("io/airlift/compress/Compressor");
        });
        without.configure("lz4", 0, 1);
        assertThat(without.isEnabled()).isFalse();
        for (int i = 0; i < 3; i++) {
            assertThat(without.decompress(CompressionModel.ZSTD.id(), new byte[200], 0, 200))
                    .isEqualTo(-1);
        }
        assertThat(asked)
                .as("each model is tried once")
                .containsExactly(CompressionModel.LZ4.id(), CompressionModel.ZSTD.id());
    }
}
