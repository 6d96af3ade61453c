package org.quorate.qdevice;

/** One end of a TCP connection. No call waits, and none calls back. */
public interface Connection {
    /** Is told what comes, until either end has closed it. */
    interface Receiver {
        /** A whole message; of one that is longer than allowed only the header. */
        void onMessage(byte[] message);

        /** @param failure empty if the other end has closed it in order */
        void onClosed(String failure);
    }

    void send(byte[] message);

    /** Called while a message is handled: what is sent or read afterwards goes through TLS. */
    void startTls();

    /** Whether the other end has shown a trusted certificate with this name. */
    boolean isCertifiedAs(String name);

    /** Whether this end was asked for its certificate, and has sent it. */
    boolean hasSentCertificate();

    void close();
}
