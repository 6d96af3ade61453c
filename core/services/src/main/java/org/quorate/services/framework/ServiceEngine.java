package org.quorate.services.framework;

import org.quorate.base.wire.Endian;

/** The interface through which the dispatcher uses a loaded service. */
public interface ServiceEngine {
    ServiceId id();

    /**
     * Handles the next message in the total order, which may be this node's own.
     *
     * @param function below {@link ServiceId#messageFunctions}
     * @param length at least {@link ServiceHeader#BYTES}
     * @return whether the message was well formed; if not, it had no effect
     */
    boolean onMessage(int function, int senderNodeId, Endian order, byte[] buffer, int offset, int length);

    /** Notifies the other nodes and the clients that the service is being unloaded. */
    void stop();
}
