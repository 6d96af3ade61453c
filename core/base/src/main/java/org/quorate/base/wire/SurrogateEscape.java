package org.quorate.base.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;

/**
 * Converts between strings and bytes that are UTF-8 only by convention, such as file names. A byte that is not part of
 * a valid UTF-8 sequence is decoded to one of the lone surrogates U+DC80 to U+DCFF, which is encoded to the same byte
 * again. Every name therefore survives the round trip through a string. Python's error handler of the same name does
 * the same.
 */
public final class SurrogateEscape {
    private static final char FIRST = '\uDC80';
    private static final char LAST = '\uDCFF';
    private static final int BYTE_TO_CHAR = 0xDC00;

    private SurrogateEscape() {}

    public static String decode(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return text.indexOf('\uFFFD') < 0 ? text : decodeEach(bytes);
    }

    private static String decodeEach(byte[] bytes) {
        CharsetDecoder characters = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        while (in.hasRemaining()) {
            CoderResult result = characters.decode(in, out, true);
            // A truncated sequence is reported with all its bytes. Only one is consumed, because the next character may
            // begin among them.
            if (result.isError()) {
                out.put((char) (BYTE_TO_CHAR + Byte.toUnsignedInt(in.get())));
            }
            characters.reset();
        }
        return out.flip().toString();
    }

    public static byte[] encode(String text) {
        return hasEscapes(text) ? encodeEach(text) : text.getBytes(UTF_8);
    }

    /** Returns whether the text contains an escaped byte, that is, one that was not valid UTF-8. */
    public static boolean hasEscapes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isEscape(text, i)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isEscape(CharSequence text, int at) {
        char each = text.charAt(at);
        return each >= FIRST && each <= LAST && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)));
    }

    private static byte[] encodeEach(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length() + 16);
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            if (isEscape(text, i)) {
                bytes.writeBytes(text.substring(start, i).getBytes(UTF_8));
                bytes.write(text.charAt(i) - BYTE_TO_CHAR);
                start = i + 1;
            }
        }
        bytes.writeBytes(text.substring(start).getBytes(UTF_8));
        return bytes.toByteArray();
    }

    /**
     * Replaces each escaped byte in a JSON document with the JSON escape sequence of its surrogate, because JSON must
     * be valid UTF-8.
     */
    public static String inJson(String document) {
        if (!hasEscapes(document)) {
            return document;
        }
        StringBuilder text = new StringBuilder(document.length() + 16);
        for (int i = 0; i < document.length(); i++) {
            if (isEscape(document, i)) {
                text.append("\\u%04x".formatted((int) document.charAt(i)));
            } else {
                text.append(document.charAt(i));
            }
        }
        return text.toString();
    }

    /** A charset for {@link PrintStream} that writes escaped bytes as the original bytes. It decodes as plain UTF-8. */
    public static final Charset CHARSET = new Charset("x-quorate-surrogateescape", null) {
        @Override
        public boolean contains(Charset other) {
            return UTF_8.contains(other);
        }

        @Override
        public CharsetDecoder newDecoder() {
            return UTF_8.newDecoder();
        }

        @Override
        public CharsetEncoder newEncoder() {
            return new Encoder(this);
        }
    };

    /** Wraps the UTF-8 encoder, which stops at a lone surrogate, and writes the escaped byte in its place. */
    private static final class Encoder extends CharsetEncoder {
        private final CharsetEncoder characters = UTF_8.newEncoder();

        Encoder(Charset charset) {
            super(charset, 1.1f, 3, new byte[] {'?'});
        }

        @Override
        protected CoderResult encodeLoop(CharBuffer in, ByteBuffer out) {
            while (true) {
                CoderResult result = characters.reset().encode(in, out, false);
                boolean escape =
                        result.isMalformed() && in.get(in.position()) >= FIRST && in.get(in.position()) <= LAST;
                if (!escape) {
                    return result;
                }
                if (!out.hasRemaining()) {
                    return CoderResult.OVERFLOW;
                }
                out.put((byte) (in.get() - BYTE_TO_CHAR));
            }
        }
    }
}
