package org.quorate.ipc.pve2;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.ipc.libqb.IpcClient;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/**
 * Calls the service {@code pve2}. Each call has its own connection, so a restart of pmxcfs leaves nothing stale.
 *
 * @param sockets the directory of the socket; null for the machine-wide socket names
 * @param timeout the longest wait for each response
 */
public record Pve2Client(@Nullable String sockets, Duration timeout) {
    /** The error ECHRNG, with which pmxcfs answers an operation that it does not know. */
    public static final int UNKNOWN_OPERATION = 44;

    /** The client of this machine's pmxcfs. */
    public static final Pve2Client LOCAL = new Pve2Client(null, Duration.ofSeconds(5));

    private static final String SERVICE = "pve2";
    private static final int GET_STATUS = 5;
    private static final int FIELD_BYTES = 256;

    /** Returns the value of a node's status key. It fails as {@link #call} does, with ENOENT if the node has no such key. */
    public String status(String node, String key) throws PosixException {
        byte[] request = Arrays.copyOf(key.getBytes(UTF_8), 2 * FIELD_BYTES);
        System.arraycopy(Arrays.copyOf(node.getBytes(UTF_8), FIELD_BYTES), 0, request, FIELD_BYTES, FIELD_BYTES);
        return text(GET_STATUS, request);
    }

    /** Works like {@link #call}, for an answer that is a text. */
    public String text(int operation, byte[] data) throws PosixException {
        return new String(call(operation, data), UTF_8).replace("\0", "");
    }

    /**
     * Returns the whole answer to a request, or empty bytes if it has none.
     *
     * @throws PosixException if pmxcfs cannot be reached, or with the error that it has answered
     */
    public byte[] call(int operation, byte[] data) throws PosixException {
        try (IpcClient client = IpcClient.connect(SERVICE, IpcSettings.CLIENT_BUFFER_BYTES, sockets)) {
            byte[] response = exchange(client, operation | Pve2Chunk.ACCEPTED, data);
            if (response.length == IpcMessageHeader.RESPONSE_BYTES
                    && IpcMessageHeader.error(response, 0) == -UNKNOWN_OPERATION) {
                // pmxcfs before 9.1.7 has no chunks, and takes the flag for a part of the operation's number.
                return body(exchange(client, operation, data), IpcMessageHeader.RESPONSE_BYTES);
            }
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            answer.writeBytes(body(response, Pve2Chunk.HEADER_BYTES));
            for (int index = 1; !Pve2Chunk.isLast(response); index++) {
                byte[] next = new byte[Integer.BYTES];
                Endian.LITTLE.putInt(next, 0, index);
                response = exchange(client, Pve2Chunk.NEXT | Pve2Chunk.ACCEPTED, next);
                answer.writeBytes(body(response, Pve2Chunk.HEADER_BYTES));
            }
            return answer.toByteArray();
        }
    }

    private byte[] exchange(IpcClient client, int id, byte[] data) throws PosixException {
        byte[] request = IpcMessageHeader.request(id, IpcMessageHeader.REQUEST_BYTES + data.length);
        System.arraycopy(data, 0, request, IpcMessageHeader.REQUEST_BYTES, data.length);
        byte[] response = new byte[client.bufferBytes()];
        int length = client.call(request, request.length, response, timeout.toNanos());
        if (length < 0) {
            throw new PosixException(SERVICE, -length);
        }
        return Arrays.copyOf(response, length);
    }

    private static byte[] body(byte[] response, int headerBytes) throws PosixException {
        int error = response.length < headerBytes ? Errno.EBADMSG : -IpcMessageHeader.error(response, 0);
        if (error != 0) {
            throw new PosixException(SERVICE, error);
        }
        return Arrays.copyOfRange(response, headerBytes, response.length);
    }
}
