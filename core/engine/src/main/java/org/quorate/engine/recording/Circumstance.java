package org.quorate.engine.recording;

import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.engine.LocalClient;

/**
 * A detail that is recorded with an input: either an external value that the node obtained while handling it, or an
 * output that is useful without a replay.
 */
public sealed interface Circumstance {
    /** A value drawn from the random source. */
    record Drawn(long value) implements Circumstance {}

    /**
     * The result of one attempt to decrypt a datagram.
     *
     * @param result the result of {@link org.quorate.knet.crypto.PacketProtection#open}
     */
    record Opened(int result) implements Circumstance {}

    /**
     * An output failed, which makes the node exit.
     *
     * @param digest the checksum of all outputs up to and including this one
     * @param file the source file in which it failed
     * @param line the line in that file
     */
    record OutputFailed(int digest, String text, String file, int line) implements Circumstance {}

    /** The host was queried while the configuration was being read. */
    record Asked(HostAnswer answer) implements Circumstance {}

    /** There was no configuration to read. */
    record ReloadRefused(String reason) implements Circumstance {}

    /** The session of a client ended with its service. */
    record ClientEnded(LocalClient client) implements Circumstance {}

    /** The value of an external condition that affected the handling of a request. */
    record Fact(boolean value) implements Circumstance {}

    /**
     * A message was compressed. This only occurs in recordings without payloads, where compressing again would give a
     * different result.
     *
     * @param length the length of the result, or {@link #TOO_LONG}
     */
    record Compressed(int length) implements Circumstance {
        /** The result does not fit in the target buffer. */
        public static final int TOO_LONG = -1;
    }

    /**
     * A message was decompressed. This only occurs in recordings without payloads, whose packets do not contain the
     * message.
     *
     * @param message the result, or {@code null} if decompression failed
     */
    record Decompressed(byte @Nullable [] message) implements Circumstance {}

    /** A line was logged. */
    record Logged(Level level, String text) implements Circumstance {}

    /** An event was delivered to subscribers. */
    record Happened(String text) implements Circumstance {}
}
