package org.quorate.engine;

import org.quorate.base.RandomSource;
import org.quorate.knet.compress.CompressionCodec;
import org.quorate.knet.crypto.PacketProtection;

/**
 * The external dependencies of a node.
 *
 * @param random the source of join delays and nonces
 * @param outputs receives all side effects of the node
 * @param protection encrypts and decrypts packets
 * @param codecs compress and decompress messages
 * @param recorder is notified of all inputs
 */
public record NodeDependencies(
        RandomSource random,
        NodeOutputs outputs,
        PacketProtection.Factory protection,
        CompressionCodec.Factory codecs,
        InputRecorder recorder) {
    /** Returns the dependencies of a node whose inputs are not recorded. */
    public static NodeDependencies of(RandomSource random, NodeOutputs outputs) {
        return new NodeDependencies(
                random, outputs, PacketProtection.ENCRYPTING, CompressionCodec.COMPRESSING, InputRecorder.NONE);
    }
}
