package org.quorate.ha.daemons.linux;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** The messages on the guard's socket, each of which follows its length. */
public final class GuardFrames {
    /** The guard's directory. Only root can enter it, because the configuration has the key. */
    public static final Path DIRECTORY = Path.of("/run/quorate/guard");

    public static final Path SOCKET = DIRECTORY.resolve("socket");

    /** A list of all the services that manager_status has room for is shorter. */
    private static final int MAX_BYTES = 2 << 20;

    private GuardFrames() {}

    public static void write(SocketChannel channel, byte[] message) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .flip();
        while (frame.hasRemaining()) {
            channel.write(frame);
        }
    }

    /** Waits for a message, and throws if the connection ends first. */
    public static byte[] read(SocketChannel channel) throws IOException {
        DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw new IOException("a message has " + length + " bytes");
        }
        byte[] message = new byte[length];
        in.readFully(message);
        return message;
    }
}
