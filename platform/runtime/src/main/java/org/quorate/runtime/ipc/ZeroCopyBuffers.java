package org.quorate.runtime.ipc;

import java.util.regex.Pattern;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.Endian;
import org.quorate.ipc.message.CpgDataMessages;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.FileSyscalls;
import org.quorate.posix.file.UntrustedFile;

/**
 * Manages the files in which a libcpg client prepares zero-copy multicasts (spec 40 §15.6). The client creates a file,
 * sends its name, and then refers to it by the number that the daemon writes into it. Nothing remains of a buffer once
 * it is freed or the client disconnects.
 *
 * <p>corosync opens, truncates and maps any file that a client names, with the daemon's privileges, and follows any
 * address that it is given. Quorate requires that the name is one that the library generates, and that the file belongs
 * to the client and has no other links. It maps nothing: each message is copied once, so it does not matter what the
 * client does to its file.
 */
final class ZeroCopyBuffers implements AutoCloseable {
    /** The maximum number of buffers of a client. Each one holds a descriptor. */
    static final int MAX_BUFFERS = 16;

    static final long MAX_BYTES = 32L << 20;

    /** The maximum size of a message, which is the library's own limit. */
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    /**
     * The offsets of the fields that precede the message in a file, as the library lays them out:
     *
     * <pre>
     *  0  i32  length of the file, for the library alone
     *  8  u64  the number of the buffer, written here
     * 16       a multicast request
     * </pre>
     */
    private static final int NUMBER = 8;

    private static final int REQUEST = 16;
    private static final int HEAD_BYTES = REQUEST + CpgDataMessages.Multicast.PAYLOAD;

    /** Matches the names that mkstemp generates in the directories that the library tries. */
    private static final Pattern PATH = Pattern.compile("(/dev/shm|/var/run|/run)/corosync_zerocopy-[A-Za-z0-9]{6}");

    private final int uid;
    private final ClientHandleTable<Buffer> buffers = new ClientHandleTable<>(MAX_BUFFERS);

    /**
     * Creates the buffer table of one client.
     *
     * @param uid the client's user id, which must own its files
     */
    ZeroCopyBuffers(int uid) {
        this.uid = uid;
    }

    private record Buffer(UntrustedFile file, long bytes) {}

    /** Thrown if a request is rejected. */
    static final class RejectedException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient StatusCode status;
        private final String reason;

        RejectedException(StatusCode status, String reason) {
            super(reason);
            this.status = status;
            this.reason = reason;
        }

        String reason() {
            return reason;
        }

        StatusCode status() {
            return status;
        }
    }

    /** Opens a client's file, unlinks it and writes the buffer's number into it. */
    void allocate(String path, long bytes) throws RejectedException {
        if (!PATH.matcher(path).matches()) {
            throw new RejectedException(StatusCode.ACCESS, "'" + path + "' is not the name of a libcpg zero-copy file");
        }
        try {
            UntrustedFile file = UntrustedFile.open(path);
            boolean isTaken = false;
            try {
                take(file, path, bytes);
                isTaken = true;
            } finally {
                if (!isTaken) {
                    file.close();
                }
            }
        } catch (PosixException e) {
            throw new RejectedException(StatusCode.ACCESS, path + " cannot be used: " + e.errnoText());
        }
    }

    private void take(UntrustedFile file, String path, long bytes) throws RejectedException, PosixException {
        UntrustedFile.Status status = file.status();
        if (!status.isRegular() || status.links() != 1) {
            throw new RejectedException(StatusCode.ACCESS, path + " is not a regular file with a single link");
        }
        if (status.uid() != uid) {
            throw new RejectedException(
                    StatusCode.ACCESS,
                    path + " belongs to user " + Integer.toUnsignedString(status.uid()) + ", the client is user "
                            + Integer.toUnsignedString(uid));
        }
        // The file belongs to the client, which no longer uses its name whatever the response is.
        int ignored = FileSyscalls.unlink(path);
        if (bytes < HEAD_BYTES || bytes > status.bytes()) {
            throw new RejectedException(
                    StatusCode.INVALID_PARAM,
                    path + " has " + status.bytes() + " bytes, " + bytes + " were requested; at least " + HEAD_BYTES
                            + " are needed");
        }
        if (buffers.isFull() || bytes > MAX_BYTES - occupied()) {
            throw new RejectedException(
                    StatusCode.NO_RESOURCES,
                    "a client may have at most " + MAX_BUFFERS + " zero-copy buffers, with " + MAX_BYTES
                            + " bytes in total");
        }
        long number = buffers.add(new Buffer(file, bytes));
        byte[] text = new byte[Long.BYTES];
        Endian.LITTLE.putLong(text, 0, number);
        try {
            file.write(NUMBER, text);
        } catch (PosixException e) {
            buffers.remove(number);
            throw e;
        }
    }

    private long occupied() {
        long bytes = 0;
        for (Buffer buffer : buffers.all()) {
            bytes += buffer.bytes;
        }
        return bytes;
    }

    /** Returns the multicast request in a buffer, including its message. */
    byte[] multicast(long number) throws RejectedException {
        Buffer buffer = buffer(number);
        try {
            byte[] head = new byte[CpgDataMessages.Multicast.PAYLOAD];
            boolean isThere = buffer.file.read(REQUEST, head, 0, head.length);
            // The header is read only once, so later writes by the client have no effect.
            int payload = CpgDataMessages.Multicast.payloadLength(
                    head, 0, (int) Math.min(Integer.MAX_VALUE, buffer.bytes - REQUEST));
            if (!isThere || payload < 0) {
                throw new RejectedException(StatusCode.INVALID_PARAM, "there is no multicast in its buffer");
            }
            if (payload > MAX_MESSAGE_BYTES) {
                throw new RejectedException(
                        StatusCode.TOO_BIG, "a message has " + MAX_MESSAGE_BYTES + " bytes at most, not " + payload);
            }
            byte[] request = CpgDataMessages.Multicast.encode(CpgDataMessages.Multicast.guarantee(head, 0), payload);
            if (!buffer.file.read(HEAD_BYTES, request, CpgDataMessages.Multicast.PAYLOAD, payload)) {
                throw new RejectedException(StatusCode.INVALID_PARAM, "its buffer was truncated");
            }
            return request;
        } catch (PosixException e) {
            throw new RejectedException(StatusCode.INVALID_PARAM, "its buffer cannot be read: " + e.errnoText());
        }
    }

    private Buffer buffer(long number) throws RejectedException {
        Buffer buffer = buffers.get(number);
        if (buffer == null) {
            throw unknown(number);
        }
        return buffer;
    }

    private static RejectedException unknown(long number) {
        return new RejectedException(
                StatusCode.BAD_HANDLE, "it has no zero-copy buffer with number " + Long.toUnsignedString(number));
    }

    void free(long number) throws RejectedException {
        Buffer buffer = buffers.remove(number);
        if (buffer == null) {
            throw unknown(number);
        }
        buffer.file.close();
    }

    @Override
    public void close() {
        for (Buffer buffer : buffers.all()) {
            buffer.file.close();
        }
    }
}
