package org.quorate.daemon.control;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads first lines and then frames from one connection, through one bounded buffer. */
final class LineAndFrameReader {
    private static final int FIRST_BYTES = 4096;

    /** The buffer size for frames, which lets one read return many small frames. */
    private static final int FRAMES_BYTES = 1 << 16;

    private final ReadableByteChannel channel;
    private byte[] buffer = new byte[FIRST_BYTES];
    private int start;
    private int end;

    LineAndFrameReader(ReadableByteChannel channel) {
        this.channel = channel;
    }

    /** Thrown if the other side sends data that violates the protocol. */
    static final class MalformedInputException extends IOException {
        private static final long serialVersionUID = 1L;

        MalformedInputException(String message) {
            super(message);
        }
    }

    /**
     * Returns the next line without its newline, or {@code null} at the end of input. An unterminated last line is
     * dropped.
     *
     * @throws MalformedInputException if the line is longer than {@code maxBytes}
     */
    @Nullable
    String readLine(int maxBytes) throws IOException {
        int searched = 0;
        while (true) {
            for (int i = start + searched; i < end; i++) {
                if (buffer[i] == '\n') {
                    String line = new String(buffer, start, i - start, StandardCharsets.UTF_8);
                    start = i + 1;
                    return line;
                }
            }
            searched = end - start;
            if (searched > maxBytes) {
                throw new MalformedInputException("a line is longer than " + maxBytes + " bytes");
            }
            if (!fill(maxBytes + 1)) {
                return null;
            }
        }
    }

    /**
     * Waits until at least one complete frame has arrived.
     *
     * @return the size of all complete frames in {@link #buffer()}, starting at {@link #offset()}; 0 at the end of
     *     input
     * @throws MalformedInputException if a length is out of range
     */
    int awaitFrames(int maxBody) throws IOException {
        if (buffer.length < FRAMES_BYTES) {
            buffer = Arrays.copyOf(buffer, FRAMES_BYTES);
        }
        while (true) {
            int at = start;
            while (end - at >= CpgFrame.HEAD) {
                int length = CpgFrame.length(buffer, at);
                if (length < 0 || length > maxBody) {
                    throw new MalformedInputException(
                            "a frame of " + Integer.toUnsignedString(length) + " bytes is too long");
                }
                if (end - at - CpgFrame.HEAD < length) {
                    break;
                }
                at += CpgFrame.HEAD + length;
            }
            if (at > start) {
                return at - start;
            }
            if (!fill(CpgFrame.HEAD + maxBody)) {
                return 0;
            }
        }
    }

    byte[] buffer() {
        return buffer;
    }

    int offset() {
        return start;
    }

    /** Releases the bytes that {@link #awaitFrames} returned. */
    void consume(int bytes) {
        start += bytes;
    }

    private boolean fill(int maxBytes) throws IOException {
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
        }
        if (end == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(maxBytes, 4 * buffer.length));
        }
        int read = channel.read(ByteBuffer.wrap(buffer, end, buffer.length - end));
        if (read == 0) {
            throw new EOFException("nothing read");
        }
        end += Math.max(read, 0);
        return read > 0;
    }
}
