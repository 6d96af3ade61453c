package org.quorate.qdevice;

/** One end of a TCP connection. No method blocks or calls back. */
public interface QnetConnection {
    /** Receives the incoming messages until either end closes the connection. */
    interface Receiver {
        /** Receives a complete message, or only the header of a message that exceeds the size limit. */
        void onMessage(byte[] message);

        /**
         * Signals that the connection is closed.
         *
         * @param failure the error, or an empty string if the peer closed the connection cleanly
         */
        void onClosed(String failure);
    }

    void send(byte[] message);

    /**
     * Switches to TLS for everything that is sent or read from now on. It must be called while a message is being
     * handled.
     */
    void startTls();

    /** Returns whether the peer has presented a trusted certificate with this name. */
    boolean isCertifiedAs(String name);

    /** Returns whether this end was asked for its certificate and has sent it. */
    boolean hasSentCertificate();

    void close();
}
