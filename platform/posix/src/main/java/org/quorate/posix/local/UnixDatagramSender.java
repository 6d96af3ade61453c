package org.quorate.posix.local;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import org.quorate.posix.PosixException;
import org.quorate.posix.descriptor.DescriptorSyscalls;
import org.quorate.posix.libc.NativeSocketLayouts;

/**
 * Sends single datagrams to a Unix socket by its address, without waiting. It is not connected, so the receiver may restart in
 * between.
 */
public final class UnixDatagramSender implements AutoCloseable {
    private static final int FLAGS = NativeSocketLayouts.MSG_DONTWAIT | NativeSocketLayouts.MSG_NOSIGNAL;

    private final UnixAddress address;
    private final int fd;

    public UnixDatagramSender(UnixAddress address) throws PosixException {
        this.address = address;
        this.fd = DescriptorSyscalls.socket(UnixSocket.AF_UNIX, NativeSocketLayouts.SOCK_DGRAM, 0);
    }

    /** Sends one datagram. Returns 0 or the error number. */
    public int send(byte[] datagram) {
        try (Arena arena = Arena.ofConfined()) {
            long result = DescriptorSyscalls.sendTo(
                    fd,
                    arena.allocateFrom(ValueLayout.JAVA_BYTE, datagram),
                    FLAGS,
                    address.sockaddr(arena),
                    address.sockaddrLength());
            return result >= 0 ? 0 : (int) -result;
        }
    }

    @Override
    public void close() {
        DescriptorSyscalls.close(fd);
    }
}
