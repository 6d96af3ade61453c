package org.quorate.engine.recording;

import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.engine.LocalClient;

/**
 * A detail that is recorded with an input: either an external value that the node obtained while handling it, or an
 * output that is useful without a replay.
 */
public sealed interface RecordedDetail {
    /** A value drawn from the random source. */
    record RandomValue(long value) implements RecordedDetail {}

    /**
     * The result of one attempt to decrypt a datagram.
     *
     * @param result the result of {@link org.quorate.knet.crypto.PacketProtection#open}
     */
    record Decrypted(int result) implements RecordedDetail {}

    /**
     * An output failed, which makes the node exit.
     *
     * @param digest the checksum of all outputs up to and including this one
     * @param file the source file in which it failed
     * @param line the line in that file
     */
    record OutputFailed(int digest, String text, String file, int line) implements RecordedDetail {}

    /** The host was queried while the configuration was being read. */
    record HostQueried(RecordedHostQuery answer) implements RecordedDetail {}

    /** There was no configuration to read. */
    record ReloadRefused(String reason) implements RecordedDetail {}

    /** The session of a client ended with its service. */
    record ClientEnded(LocalClient client) implements RecordedDetail {}

    /** The value of an external condition that affected the handling of a request. */
    record ExternalCondition(boolean value) implements RecordedDetail {}

    /**
     * A message was compressed. This only occurs in recordings without payloads, where compressing again would give a
     * different result.
     *
     * @param length the length of the result, or {@link #TOO_LONG}
     */
    record Compressed(int length) implements RecordedDetail {
        /** The result does not fit in the target buffer. */
        public static final int TOO_LONG = -1;
    }

    /**
     * A message was decompressed. This only occurs in recordings without payloads, whose packets do not contain the
     * message.
     *
     * @param message the result, or {@code null} if decompression failed
     */
    record Decompressed(byte @Nullable [] message) implements RecordedDetail {}

    /** A line was logged. */
    record Logged(Level level, String text) implements RecordedDetail {}

    /** An event was delivered to subscribers. */
    record EventEmitted(String text) implements RecordedDetail {}
}
