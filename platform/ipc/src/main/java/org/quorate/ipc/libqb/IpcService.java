package org.quorate.ipc.libqb;

import org.quorate.posix.local.PeerCredentials;

/** The service behind an {@link IpcServer}. It is called only on the event loop's thread. */
public interface IpcService {
    /**
     * Decides whether a client may connect.
     *
     * @return 0, or the negated error number that the client receives
     */
    int admit(PeerCredentials client);

    /**
     * Returns how fast requests may be processed right now. It is called before each request, because the previous
     * request, or a ring message in the same loop iteration, may have changed the rate. A multicast has no response, so
     * one that is read too late could not be refused and would be lost.
     */
    RequestRate rate();

    /**
     * Returns whether a request is processed even while {@link #rate} holds the others, because it needs only local
     * state.
     */
    default boolean isAlwaysTaken(int requestId) {
        return false;
    }

    /**
     * Returns whether a request that {@link #rate} holds is processed after {@link IpcServer#PATIENCE_NANOS} in order
     * to refuse it. Such a request has a response, so its client can try again.
     */
    default boolean isRefusedInTheEnd(int requestId) {
        return false;
    }

    /** Opens the session that receives all requests of a newly connected client. */
    IpcSession open(IpcConnection connection);
}
