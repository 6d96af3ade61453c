package org.quorate.knet.compress;

import java.io.IOException;

/**
 * One compression algorithm (spec 10 §7.1). It must cope with hostile input: it may fail in any way, but must not write
 * beyond the target. A node uses {@link #COMPRESSING}; another implementation can wrap it to observe it, or replace it.
 */
public interface CompressionCodec {
    /** The factory of the real codecs. */
    Factory COMPRESSING = MessageCompressor::codec;

    /**
     * Compresses a message.
     *
     * @return the compressed length, or -1 if the result does not fit into {@code target}
     */
    int compress(byte[] source, int offset, int length, byte[] target) throws IOException;

    /**
     * Decompresses a message.
     *
     * @return the decompressed length
     * @throws IOException if the input is malformed or does not fit into {@code target}
     */
    int decompress(byte[] source, int offset, int length, byte[] target) throws IOException;

    /** Creates the codec for one algorithm. */
    @FunctionalInterface
    interface Factory {
        /**
         * Creates a codec.
         *
         * @param modelId the model's number on the wire, 1..7
         * @param level the configured level, which some models ignore
         */
        CompressionCodec create(int modelId, int level);
    }
}
