package org.quorate.knet.compress;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The base class for the algorithms that have only a stream API: bzip2 and xz. */
abstract class StreamCompressionCodec implements CompressionCodec {
    abstract OutputStream compressing(OutputStream target) throws IOException;

    abstract InputStream decompressing(InputStream source) throws IOException;

    @Override
    public int compress(byte[] source, int offset, int length, byte[] target) throws IOException {
        BoundedOutputStream bounded = new BoundedOutputStream(target);
        try (OutputStream out = compressing(bounded)) {
            out.write(source, offset, length);
        }
        return bounded.length();
    }

    @Override
    public int decompress(byte[] source, int offset, int length, byte[] target) throws IOException {
        try (InputStream in = decompressing(new ByteArrayInputStream(source, offset, length))) {
            int written = 0;
            while (written < target.length) {
                int more = in.read(target, written, target.length - written);
                if (more < 0) {
                    return written;
                }
                written += more;
            }
            if (in.read() >= 0) {
                throw new IOException("the decompressed data exceeds the maximum message size");
            }
            return written;
        }
    }

    /** Writes into an array and drops what does not fit. */
    private static final class BoundedOutputStream extends OutputStream {
        private final byte[] target;
        private int written;

        BoundedOutputStream(byte[] target) {
            this.target = target;
        }

        @Override
        public void write(int b) {
            if (written < target.length) {
                target[written] = (byte) b;
            }
            written++;
        }

        int length() {
            return written <= target.length ? written : -1;
        }
    }
}
