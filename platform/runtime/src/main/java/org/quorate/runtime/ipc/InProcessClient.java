package org.quorate.runtime.ipc;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.ipc.libqb.ClientConnection;
import org.quorate.ipc.libqb.IpcEventQueueLimits;
import org.quorate.ipc.libqb.IpcSession;
import org.quorate.ipc.libqb.IpcSettings;
import org.quorate.posix.Errno;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.services.framework.ServiceId;

/**
 * The connection of a client in the node's own process to one service. Requests and responses are passed directly, and
 * the subclass decides how events are queued. Methods must be called on the node's thread unless stated otherwise.
 */
public abstract class InProcessClient implements ClientConnection {
    private static final int ID_OFFSET = 0;

    private final ServiceId service;
    private final long number;
    private @Nullable IpcSession session;
    private @Nullable Call calling;

    protected InProcessClient(ServiceId service, long number) {
        this.service = service;
        this.number = number;
    }

    /** A request whose caller is waiting, together with the buffer for its response. */
    public static final class Call {
        private final byte[] request;
        private final int length;
        private final byte[] response;
        private final Runnable onResult;
        private volatile int result;

        /**
         * Creates a call.
         *
         * @param onResult is run on the node's thread when the result is available
         */
        public Call(byte[] request, int length, byte[] response, Runnable onResult) {
            this.request = request;
            this.length = length;
            this.response = response;
            this.onResult = onResult;
        }

        /**
         * Returns the length of the response, a negated errno, or 0 while there is no result. It may be called from any
         * thread.
         */
        public int result() {
            return result;
        }

        private void answer(byte[] message, int bytes) {
            if (bytes > response.length) {
                end(-Errno.EMSGSIZE);
                return;
            }
            System.arraycopy(message, 0, response, 0, bytes);
            end(bytes);
        }

        /** Ends the call without a response, because the node has exited. */
        public void abandon() {
            end(-Errno.ENOTCONN);
        }

        private void end(int outcome) {
            result = outcome;
            onResult.run();
        }
    }

    /** Returns the service. It may be called from any thread. */
    public final ServiceId service() {
        return service;
    }

    @Override
    public final long number() {
        return number;
    }

    @Override
    public final int bufferBytes() {
        return IpcSettings.CLIENT_BUFFER_BYTES;
    }

    @Override
    public final PeerCredentials peer() {
        return PeerCredentials.NOBODY;
    }

    /** Attaches the session, after which requests may be submitted. */
    public final void start(IpcSession opened) {
        session = opened;
    }

    /** Returns whether there is a session. */
    protected final boolean isOpen() {
        return session != null;
    }

    /** Passes a multicast to the session, which must exist. */
    protected final void take(byte[] message) {
        handOver(message, message.length);
    }

    /** Passes a request that has a response to the session, which must exist. */
    protected final void take(Call call) {
        calling = call;
        handOver(call.request, call.length);
    }

    private void handOver(byte[] request, int length) {
        IpcSession open = session;
        if (open == null) {
            throw new IllegalStateException("client " + number + " of " + service.shortName() + " has no session");
        }
        open.onRequest(Endian.LITTLE.getInt(request, ID_OFFSET), request, 0, length);
    }

    @Override
    public final void reply(byte[] message, int length) {
        Call answered = calling;
        if (answered != null) {
            calling = null;
            answered.answer(message, length);
        }
    }

    @Override
    public void event(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength) {
        byte[] event = new byte[headLength + bodyLength];
        System.arraycopy(head, 0, event, 0, headLength);
        System.arraycopy(body, bodyOffset, event, headLength, bodyLength);
        add(event);
    }

    /** Queues an event for the client. */
    protected abstract void add(byte[] event);

    /** Returns the number of bytes that are queued for the client. */
    protected abstract long unreadBytes();

    /** Returns the limits on the client's backlog. */
    protected abstract IpcEventQueueLimits limits();

    /** Returns whether the client has fallen behind. It may be called from any thread. */
    @Override
    public final boolean isBehind() {
        return unreadBytes() >= limits().holdBackBytes();
    }

    @Override
    public final boolean isOverwhelmed() {
        return unreadBytes() > limits().maxSilentBytes();
    }

    /**
     * Ends the session and any unanswered call.
     *
     * @param tellNode whether the node is still running and must be notified
     */
    protected final void endSession(boolean tellNode) {
        IpcSession open = session;
        session = null;
        if (open != null && tellNode) {
            open.onDisconnect();
        }
        Call waiting = calling;
        calling = null;
        if (waiting != null) {
            waiting.abandon();
        }
    }
}
