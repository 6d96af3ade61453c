package org.quorate.runtime.ipc;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.engine.LocalClient;
import org.quorate.ipc.libqb.ClientConnection;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.ipc.message.HeaderOnlyResponse;
import org.quorate.ipc.message.IpcMessage;
import org.quorate.services.ServiceEngines;
import org.quorate.services.framework.ServiceId;

/**
 * The session of one client with one service. It checks whether a request is permitted, and runs it as an input of the
 * node (spec 40 §6.4).
 */
abstract class ServiceIpcSession implements IpcSession {
    /** The response id for a request that is not passed to its service. */
    private static final int REFUSED_ID = 0;

    private static final byte[] NOTHING = {};

    private final IpcSessionContext access;
    private final ClientConnection connection;
    private final LocalClient client;
    private final Runnable handling = this::handleRequest;

    // These fields hold the request that is being handled, so that a request needs no allocation.
    private int id;
    private byte[] buffer = NOTHING;
    private int offset;
    private int length;

    ServiceIpcSession(IpcSessionContext access, ClientConnection connection, ServiceId service) {
        this.access = access;
        this.connection = connection;
        this.client = new LocalClient(service, connection.number());
    }

    IpcSessionContext access() {
        return access;
    }

    ServiceEngines services() {
        return access.services();
    }

    ClientConnection connection() {
        return connection;
    }

    @Override
    public final void onRequest(int requestId, byte[] requestBuffer, int requestOffset, int requestLength) {
        StatusCode permission = services().gate().permission(client.service(), requestId, requestLength);
        if (permission != StatusCode.OK) {
            refuse(requestId, permission);
            return;
        }
        take(requestId, requestBuffer, requestOffset, requestLength);
    }

    /**
     * Passes a permitted request to the node as an input. A subclass overrides it if the session answers a request
     * itself, or must convert it into one that the node can handle.
     */
    void take(int requestId, byte[] requestBuffer, int requestOffset, int requestLength) {
        input(requestId, requestBuffer, requestOffset, requestLength);
    }

    /** Handles a request as an input of the node. */
    final void input(int requestId, byte[] requestBuffer, int requestOffset, int requestLength) {
        id = requestId;
        buffer = requestBuffer;
        offset = requestOffset;
        length = requestLength;
        byte[] copy = withoutSecrets(requestId, requestBuffer, requestOffset, requestLength);
        if (copy == null) {
            access.request(client, requestId, requestBuffer, requestOffset, requestLength, handling);
        } else {
            access.request(client, requestId, copy, 0, requestLength, handling);
        }
        buffer = NOTHING;
    }

    /**
     * Returns a copy of a request of the same length with its secrets removed, for a recording. Returns {@code null} if
     * the request can be recorded as it is.
     */
    byte @Nullable [] withoutSecrets(int requestId, byte[] request, int start, int bytes) {
        return null;
    }

    private void handleRequest() {
        handle(id, buffer, offset, length);
    }

    /** Rejects a request that is not permitted or is malformed. */
    void refuse(int requestId, StatusCode status) {
        reply(REFUSED_ID, status);
    }

    @Override
    public final void onDisconnect() {
        access.disconnect(client, this::disconnected);
    }

    /** Handles a request inside an input of the node. */
    abstract void handle(int requestId, byte[] request, int start, int bytes);

    /** Cleans up after the client has disconnected. It is called inside an input of the node. */
    abstract void disconnected();

    void reply(int responseId, StatusCode status) {
        reply(new HeaderOnlyResponse(responseId, status.number()));
    }

    void reply(IpcMessage response) {
        byte[] bytes = response.encode();
        access.node().recorder().clientOutput(bytes, bytes.length, NOTHING, 0, 0);
        connection.reply(bytes, bytes.length);
    }

    /** Returns a callback that sends a deferred response. */
    Consumer<StatusCode> replier(int responseId) {
        return status -> reply(responseId, status);
    }

    void event(IpcMessage event) {
        byte[] bytes = event.encode();
        event(bytes, bytes.length, NOTHING, 0, 0);
    }

    /** Sends an event that is passed in two parts. */
    void event(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength) {
        access.node().recorder().clientOutput(head, headLength, body, bodyOffset, bodyLength);
        connection.event(head, headLength, body, bodyOffset, bodyLength);
    }

    /**
     * Sends a response that is left out of the recording, because a replay cannot reproduce it: connection statistics,
     * keys and clients' files.
     */
    void replyUnrecorded(IpcMessage response) {
        byte[] bytes = response.encode();
        connection.reply(bytes, bytes.length);
    }

    /** Sends an event that is left out of the recording, like {@link #replyUnrecorded}. */
    void eventUnrecorded(IpcMessage event) {
        byte[] bytes = event.encode();
        connection.event(bytes, bytes.length, NOTHING, 0, 0);
    }
}
