package org.quorate.posix.net;

/**
 * A socket buffer that the kernel made smaller than requested, because the process may not exceed the system's limit.
 *
 * @param option the socket option, SO_RCVBUF(8) or SO_SNDBUF(7), for the log line of spec 10 §11.1
 * @param wantedBytes the requested size
 * @param actualBytes the size that getsockopt reports, which on Linux is twice the payload that it allows
 */
public record CappedSocketBuffer(int option, int wantedBytes, int actualBytes) {
    static final int SO_SNDBUF = 7;
    static final int SO_RCVBUF = 8;
}
