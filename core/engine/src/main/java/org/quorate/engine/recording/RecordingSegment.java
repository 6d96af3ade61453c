package org.quorate.engine.recording;

import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * A completed run of consecutive inputs.
 *
 * @param firstInput the number of the first input, counted from 0
 * @param inputs the number of inputs, at least 1
 * @param firstNanos the node's clock at the first input
 * @param lastNanos the node's clock at the last input
 * @param plainLength the number of bytes before compression
 * @param deflated whether the bytes are compressed
 * @param bytes the encoded inputs, starting at index 0; the array may be longer
 * @param length the number of valid bytes
 */
record RecordingSegment(
        long firstInput,
        int inputs,
        long firstNanos,
        long lastNanos,
        int plainLength,
        boolean deflated,
        byte[] bytes,
        int length) {
    /**
     * The maximum size of a segment in a file, in bytes. It is many times the largest client message with its overhead.
     */
    static final int MAX_BYTES = 64 << 20;

    /** Returns this segment in compressed form. */
    RecordingSegment compressed() {
        if (deflated) {
            return this;
        }
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(bytes, 0, length);
            deflater.finish();
            ByteSink out = new ByteSink(new byte[Math.max(1024, length / 2)]);
            byte[] chunk = new byte[16384];
            while (!deflater.finished()) {
                out.raw(chunk, 0, deflater.deflate(chunk));
            }
            return new RecordingSegment(
                    firstInput, inputs, firstNanos, lastNanos, plainLength, true, out.toBytes(), out.size());
        } finally {
            deflater.end();
        }
    }

    String name() {
        return "the segment of inputs " + firstInput + " to " + (firstInput + inputs - 1);
    }

    /** Returns the uncompressed bytes of the inputs. */
    ByteSource plain() throws DamagedRecordingException {
        if (!deflated) {
            return new ByteSource(bytes, 0, length, name());
        }
        byte[] plain = new byte[plainLength];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(bytes, 0, length);
            int at = 0;
            while (at < plainLength) {
                int more = inflater.inflate(plain, at, plainLength - at);
                if (more == 0) {
                    throw new DamagedRecordingException(
                            name() + " is damaged: it ends after " + at + " of " + plainLength + " bytes");
                }
                at += more;
            }
        } catch (DataFormatException e) {
            throw new DamagedRecordingException(name() + " is damaged: " + e.getMessage());
        } finally {
            inflater.end();
        }
        return new ByteSource(plain, 0, plainLength, name());
    }

    // ---- File format

    void write(ByteSink out) {
        out.number(firstInput);
        out.number(inputs);
        out.signed(firstNanos);
        out.signed(lastNanos);
        out.number(plainLength);
        out.u8(deflated ? 1 : 0);
        out.block(bytes, 0, length);
    }

    static RecordingSegment read(ByteSource in) throws DamagedRecordingException {
        long firstInput = in.number();
        int inputs = in.integer();
        long firstNanos = in.signed();
        long lastNanos = in.signed();
        int plainLength = in.integer();
        if (plainLength > MAX_BYTES) {
            throw in.damaged("a segment has at most " + MAX_BYTES + " bytes, not " + plainLength);
        }
        boolean deflated = in.u8() != 0;
        byte[] bytes = in.block();
        return new RecordingSegment(
                firstInput, inputs, firstNanos, lastNanos, plainLength, deflated, bytes, bytes.length);
    }
}
