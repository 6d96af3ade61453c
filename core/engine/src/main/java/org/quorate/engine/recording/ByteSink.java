package org.quorate.engine.recording;

import java.nio.charset.StandardCharsets;
import org.quorate.base.wire.ByteWriter;
import org.quorate.base.wire.Endian;

/** Encodes the fields of a recording. Numbers are little-endian base-128 varints of 1 to 10 bytes; signed ones use zigzag encoding. */
final class ByteSink extends ByteWriter {
    ByteSink(byte[] buffer) {
        super(Endian.LITTLE, buffer);
    }

    ByteSink() {
        super(Endian.LITTLE);
    }

    void number(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            u8((int) rest | 0x80);
            rest >>>= 7;
        }
        u8((int) rest);
    }

    void signed(long value) {
        number((value << 1) ^ (value >> 63));
    }

    void block(byte[] source, int offset, int length) {
        number(length);
        raw(source, offset, length);
    }

    void block(byte[] source) {
        block(source, 0, source.length);
    }

    void text(String text) {
        block(text.getBytes(StandardCharsets.UTF_8));
    }
}
