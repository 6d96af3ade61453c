package org.quorate.pmxcfs.ipc;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.quorate.base.log.Level;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.ipc.libqb.IpcConnection;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.ipc.pve2.Pve2Chunk;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.pmxcfs.ipc.PendingChunks.Remainder;
import org.quorate.posix.Errno;

/** The session of one client of the {@code pve2} service. Each request is answered before the next one is read. */
final class Pve2ClientSession implements IpcSession {
    private static final int HEADER_BYTES = 16;

    private final IpcConnection connection;
    private final Pve2AccessLevel access;
    private final Pve2RequestHandler requests;
    private final PendingChunks pending;
    private final LogSink log;

    Pve2ClientSession(
            IpcConnection connection,
            Pve2AccessLevel access,
            Pve2RequestHandler requests,
            PendingChunks pending,
            LogSink log) {
        this.connection = connection;
        this.access = access;
        this.requests = requests;
        this.pending = pending;
        this.log = log;
    }

    @Override
    public void onRequest(int id, byte[] buffer, int offset, int length) {
        byte[] data = Arrays.copyOfRange(buffer, offset + HEADER_BYTES, offset + length);
        int operation = id & ~Pve2Chunk.ACCEPTED;
        // Every request ends the previous answer, unless it fetches the next chunk of it.
        Remainder remainder = pending.take(connection.number());
        try {
            if (id == operation) {
                replyWhole(operation, answer(operation, data));
            } else if (operation != Pve2Chunk.NEXT) {
                Pve2Response response = answer(operation, data);
                replyChunk(operation, response.error(), 0, ByteBuffer.wrap(response.data()));
            } else if (remainder != null
                    && data.length == Integer.BYTES
                    && Endian.LITTLE.getInt(data, 0) == remainder.index()) {
                replyChunk(operation, 0, remainder.index(), remainder.bytes());
            } else {
                replyChunk(operation, -Errno.EINVAL, 0, ByteBuffer.allocate(0));
            }
        } catch (ServiceStoppedException over) {
            connection.disconnect("");
        }
    }

    private Pve2Response answer(int operation, byte[] data) {
        return requests.answer(operation, data, access, connection.peer().pid());
    }

    private void replyWhole(int operation, Pve2Response whole) {
        Pve2Response response = whole;
        if (response.length() > connection.bufferBytes()) {
            // Without any response the client would wait forever.
            log.log(Domain.IPCS, Level.CRIT, "qb_ipcs_response_send: " + Errno.text(Errno.EMSGSIZE));
            response = Pve2Response.refused(Errno.EMSGSIZE);
        }
        connection.reply(response.encode(operation), response.length());
    }

    private void replyChunk(int operation, int error, int index, ByteBuffer answer) {
        byte[] message = Pve2Chunk.encode(operation, error, index, answer, connection.bufferBytes());
        if (answer.hasRemaining()) {
            pending.keep(connection.number(), new Remainder(index + 1, answer));
        }
        connection.reply(message, message.length);
    }

    @Override
    public void onDisconnect() {
        var _ = pending.take(connection.number());
    }
}
