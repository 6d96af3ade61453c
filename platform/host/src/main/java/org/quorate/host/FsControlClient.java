package org.quorate.host;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** A connection to the control socket of pmxcfs. It is confined to one thread, and an interrupt of that thread ends any wait. */
public final class FsControlClient implements Closeable {
    private final DataInputStream in;
    private final DataOutputStream out;
    private final int largestAnswer;

    /** Connects, and fails if no process is listening. */
    public FsControlClient(Path socket, int largestAnswer) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        this.in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
        this.largestAnswer = largestAnswer;
    }

    /** Sends a request, and returns its answer or refusal. */
    public FsControlFrame ask(FsControlFrame request) throws IOException {
        request.write(out);
        return next();
    }

    /** Returns the next frame of an answer that has several. */
    public FsControlFrame next() throws IOException {
        return FsControlFrame.read(in, largestAnswer);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
