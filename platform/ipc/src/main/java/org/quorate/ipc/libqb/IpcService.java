package org.quorate.ipc.libqb;

import org.quorate.posix.local.PeerCredentials;

/** What a server serves. Called on the loop's thread only. */
public interface IpcService {
    /**
     * Decides about a client that wants to connect.
     *
     * @return 0, or the negated error number the client gets
     */
    int admit(PeerCredentials client);

    /**
     * How fast requests may be taken at this moment; asked before each, because what the request before it did, or a message of the
     * ring in the same turn of the loop, may have changed it. A multicast taken too late has nobody to be refused to: it would be lost.
     */
    RequestRate rate();

    /** Whether a request is taken even while {@link #rate} has the others wait: it asks for nothing that is not here. */
    default boolean isAlwaysTaken(int requestId) {
        return false;
    }

    /**
     * Whether a request that waits because of {@link #rate} is taken after {@link IpcServer#PATIENCE_NANOS} all the same, to be refused:
     * it has an answer, and its client can try again.
     */
    default boolean isRefusedInTheEnd(int requestId) {
        return false;
    }

    /** The client is connected; what it asks from now on goes to the session. */
    IpcSession open(IpcConnection connection);
}
