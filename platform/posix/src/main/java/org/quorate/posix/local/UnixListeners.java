package org.quorate.posix.local;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.NativeSocketLayouts;

/**
 * Lists the listening Unix sockets of this network namespace with their owners (sock_diag(7)). {@code /proc/net/unix} has no owners, and
 * a connection would depend on the listener's backlog, which any user can fill.
 */
public final class UnixListeners {
    private static final int AF_NETLINK = 16;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short REQUEST_DUMP = 0x301;
    private static final int NLMSG_ERROR = 2;
    private static final int NLMSG_DONE = 3;
    private static final int STATE_LISTEN = 10;
    private static final int SHOW_NAME_AND_UID = 0x41;
    private static final int ATTRIBUTE_NAME = 0;
    private static final int ATTRIBUTE_UID = 7;

    // struct nlmsghdr, unix_diag_req, unix_diag_msg and nlattr
    private static final int HEADER_BYTES = 16;
    private static final int REQUEST_BYTES = 24;
    private static final int SOCKET_BYTES = 16;
    private static final int ATTRIBUTE_BYTES = 4;

    /** The kernel puts no more than this into one datagram. */
    private static final int BATCH_BYTES = 32_768;

    private static final String WHAT = "list the Unix sockets with the kernel module unix_diag";

    /**
     * A listening socket.
     *
     * @param name its path, or a NUL and its abstract name
     * @param uid the user who has created it
     */
    public record Listener(String name, int uid) {}

    private UnixListeners() {}

    public static List<Listener> list() throws IOException {
        byte[] request = ByteBuffer.allocate(HEADER_BYTES + REQUEST_BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(HEADER_BYTES + REQUEST_BYTES)
                .putShort(SOCK_DIAG_BY_FAMILY)
                .putShort(REQUEST_DUMP)
                .put(HEADER_BYTES, (byte) UnixSocket.AF_UNIX)
                .putInt(HEADER_BYTES + 4, 1 << STATE_LISTEN)
                .putInt(HEADER_BYTES + 12, SHOW_NAME_AND_UID)
                .array();
        List<Listener> listeners = new ArrayList<>();
        ByteBuffer batch = ByteBuffer.allocate(BATCH_BYTES).order(ByteOrder.nativeOrder());
        try (UnixSocket kernel = new UnixSocket(
                DescriptorSyscalls.socket(AF_NETLINK, NativeSocketLayouts.SOCK_DGRAM, NETLINK_SOCK_DIAG))) {
            int _ = checked(kernel.write(request, 0, request.length));
            while (true) {
                // The kernel prepares the next batch during each call, so there is nothing to wait for.
                int length = checked(kernel.read(batch.array(), 0, BATCH_BYTES));
                for (int at = 0; at < length; at += aligned(batch.getInt(at))) {
                    int type = batch.getShort(at + 4);
                    if (type == NLMSG_DONE || type == NLMSG_ERROR) {
                        int _ = checked(batch.getInt(at + HEADER_BYTES));
                        return listeners;
                    }
                    listeners.add(listener(batch, at + HEADER_BYTES + SOCKET_BYTES, at + batch.getInt(at)));
                }
            }
        }
    }

    private static Listener listener(ByteBuffer batch, int start, int end) throws IOException {
        String name = "";
        for (int at = start; at < end; at += aligned(batch.getShort(at))) {
            int type = batch.getShort(at + 2);
            if (type == ATTRIBUTE_NAME) {
                name = ISO_8859_1
                        .decode(batch.slice(at + ATTRIBUTE_BYTES, batch.getShort(at) - ATTRIBUTE_BYTES))
                        .toString();
            } else if (type == ATTRIBUTE_UID) {
                // The kernel puts the owner after the name.
                return new Listener(name, batch.getInt(at + ATTRIBUTE_BYTES));
            }
        }
        throw new IOException("the kernel does not report the owners of Unix sockets; use Linux 5.3 or later");
    }

    private static int aligned(int bytes) {
        return (bytes + 3) & ~3;
    }

    private static int checked(int result) throws PosixException {
        if (result < 0) {
            throw new PosixException(WHAT, -result);
        }
        return result;
    }
}
