package org.quorate.client.request;

import org.quorate.ipc.message.NumberRequest;
import org.quorate.ipc.message.QuorumMessages;

/** The requests of the service quorum (spec 40 §12). */
public record QuorumRequests<E extends Exception>(IpcServiceCaller<E> calls) {
    /** The tracking flag that asks for one event with the current state. */
    public static final int CURRENT = 1;

    /** The tracking flag that asks for an event now and after each change. */
    public static final int CHANGES = 2;

    /** The model whose events are {@link QuorumMessages.QuorumV1}. */
    private static final int MODEL = 1;

    /** Subscribes this connection to events. */
    public void track(int flags) throws E {
        calls.call("selecting the quorum model", new NumberRequest(QuorumMessages.MODEL_GET_TYPE, MODEL));
        calls.call("tracking quorum", new NumberRequest(QuorumMessages.TRACK_START, flags));
    }
}
