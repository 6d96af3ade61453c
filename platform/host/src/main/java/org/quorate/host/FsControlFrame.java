package org.quorate.host;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A request or response on the control socket of pmxcfs. It consists of a word, a number, texts and bytes.
 *
 * <pre>
 * u8 1   UTF word   i32 number   u8 count, UTF each   i32 length, bytes
 * </pre>
 *
 * @param word the name of the request, or the reason for a refusal
 * @param number the errno of a refusal; otherwise 0
 * @param texts at most 255
 * @param data must not be modified afterwards
 */
public record FsControlFrame(String word, int number, List<String> texts, byte[] data) {
    private static final int VERSION = 1;
    private static final int MOST_TEXTS = 255;

    /** The maximum size of a response, which may list a whole tree. A request carries at most one file. */
    public static final int LARGEST_ANSWER = 1 << 28;

    public static final int LARGEST_REQUEST = 1 << 21;

    private static final byte[] NOTHING = {};

    public FsControlFrame {
        texts = List.copyOf(texts);
    }

    public static FsControlFrame request(String word, String... texts) {
        return new FsControlFrame(word, 0, List.of(texts), NOTHING);
    }

    public static FsControlFrame request(byte[] data, String word, String... texts) {
        return new FsControlFrame(word, 0, List.of(texts), data);
    }

    public static FsControlFrame answer(byte[] data, String... texts) {
        return new FsControlFrame("", 0, List.of(texts), data);
    }

    public static FsControlFrame refusal(int errno, String reason) {
        return new FsControlFrame(reason, errno, List.of(), NOTHING);
    }

    public void write(DataOutputStream out) throws IOException {
        out.writeByte(VERSION);
        out.writeUTF(word);
        out.writeInt(number);
        out.writeByte(texts.size());
        for (String text : texts) {
            out.writeUTF(text);
        }
        out.writeInt(data.length);
        out.write(data);
        out.flush();
    }

    /** Reads the next frame, and fails if it has another protocol version or is too large. */
    public static FsControlFrame read(DataInputStream in, int largest) throws IOException {
        int version = in.readUnsignedByte();
        if (version != VERSION) {
            throw new IOException("the peer uses version " + version + " of the control protocol, not " + VERSION);
        }
        String word = in.readUTF();
        int number = in.readInt();
        int count = in.readUnsignedByte() & MOST_TEXTS;
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            texts.add(in.readUTF());
        }
        int length = in.readInt();
        if (length < 0 || length > largest) {
            throw new IOException("a message of " + Integer.toUnsignedString(length) + " bytes is too large");
        }
        byte[] data = new byte[length];
        in.readFully(data);
        return new FsControlFrame(word, number, texts, data);
    }
}
