package org.quorate.engine;

import org.quorate.base.IpAddress;
import org.quorate.base.StatusCode;

/**
 * Is notified before and after a node handles each input that can change its state. Frequent inputs are passed as plain
 * arguments, so that recording them allocates nothing. Arrays are valid until {@link #handled}.
 */
public interface InputRecorder {
    /** A recorder that discards everything. */
    InputRecorder NONE = new InputRecorder() {
        @Override
        public void datagram(long nanos, int link, IpAddress source, int port, byte[] buffer, int offset, int length) {}

        @Override
        public void timers(long nanos) {}

        @Override
        public void cpgSend(long nanos, long client, byte[] buffer, int offset, int length) {}

        @Override
        public void clientRequest(long nanos, LocalClient client, int id, byte[] buffer, int offset, int length) {}

        @Override
        public void input(long nanos, NodeInput input) {}

        @Override
        public void clientClosedInside(LocalClient client) {}

        @Override
        public void clientOutput(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength) {}

        @Override
        public boolean fact(boolean now) {
            return now;
        }

        @Override
        public void answered(StatusCode status) {}

        @Override
        public void handled() {}
    };

    /** Records a call of {@link Node#onDatagram}. */
    void datagram(long nanos, int link, IpAddress source, int port, byte[] buffer, int offset, int length);

    /** Records a call of {@link Node#onTimers} in which a timer is due. */
    void timers(long nanos);

    /** Records a call of {@link Node#cpgSend}. */
    void cpgSend(long nanos, long client, byte[] buffer, int offset, int length);

    /** Records a call of {@link Node#clientRequest}. */
    void clientRequest(long nanos, LocalClient client, int id, byte[] buffer, int offset, int length);

    /** Records any other input. */
    void input(long nanos, NodeInput input);

    /** Records that a client's session ends during an input, because its service is being unloaded. */
    void clientClosedInside(LocalClient client);

    /** Records a reply or an event that a local client is sent during an input. It is passed in two parts. */
    void clientOutput(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength);

    /**
     * Records an external condition that affects how the node handles the current request, for example whether a client
     * has fallen behind with reading.
     *
     * @param now the current value of the condition
     * @return the value to use: the current one, or the recorded one during a replay
     */
    boolean fact(boolean now);

    /** Records the status with which the current request is answered. */
    void answered(StatusCode status);

    /** Signals that the input has been handled and all its outputs have been emitted. */
    void handled();
}
