package org.quorate.ipc.libqb;

import org.jspecify.annotations.Nullable;

/** The transport for requests, responses and events, which the server chooses (spec 40 §1). */
public enum IpcTransportKind {
    /** Unix datagram sockets. With these, clients cannot detect the server's exit by polling (spec 40 §5). */
    SOCKET(0),
    /** Ring buffers in shared memory, which is the default. */
    SHM(1);

    private final int number;

    IpcTransportKind(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    static @Nullable IpcTransportKind ofNumber(int number) {
        return switch (number) {
            case 0 -> SOCKET;
            case 1 -> SHM;
            default -> null;
        };
    }
}
