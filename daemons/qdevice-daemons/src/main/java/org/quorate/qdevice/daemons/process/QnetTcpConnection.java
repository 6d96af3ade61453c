package org.quorate.qdevice.daemons.process;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.daemons.certificates.QnetSocketIo;
import org.quorate.qdevice.daemons.certificates.QnetTlsContext;

/**
 * A {@link QnetConnection} that belongs to a {@link QdeviceEventLoop}, with one virtual thread for each direction. The reader waits
 * until its message has been handled, so it holds at most one message and never reads past the start of TLS.
 */
public final class QnetTcpConnection implements QnetConnection {
    private static final byte[] START_TLS = new byte[0];
    private static final int MAX_UNSENT_BYTES = 64 * 1024;

    /** The overhead of a queued message, in bytes. */
    private static final int QUEUED_BYTES = 48;

    /** Supplies the connected socket. It may block. */
    @FunctionalInterface
    public interface SocketOpener {
        Socket open() throws IOException;
    }

    /** Wraps the socket in TLS. */
    @FunctionalInterface
    public interface TlsWrapper {
        SSLSocket secure(Socket socket) throws IOException;
    }

    private final QdeviceEventLoop loop;
    private final TlsWrapper tlsWrapper;
    private final int maxMessageBytes;
    private final BlockingQueue<byte[]> unsent = new LinkedBlockingQueue<>();
    private final AtomicInteger unsentBytes = new AtomicInteger();
    private final CompletableFuture<SSLSocket> secured = new CompletableFuture<>();
    private volatile Optional<X509Certificate> peer = Optional.empty();
    private volatile boolean hasSentCertificate;

    // These fields are confined to the loop's thread.
    private @Nullable Receiver receiver;
    private @Nullable Thread writer;
    private boolean hasTls;

    public QnetTcpConnection(QdeviceEventLoop loop, TlsWrapper tlsWrapper, int maxMessageBytes) {
        this.loop = loop;
        this.tlsWrapper = tlsWrapper;
        this.maxMessageBytes = maxMessageBytes;
    }

    public void start(SocketOpener socketOpener, Receiver to) {
        receiver = to;
        writer = Thread.startVirtualThread(() -> {
            try (Socket socket = socketOpener.open()) {
                socket.setTcpNoDelay(true);
                Thread.startVirtualThread(() -> read(socket));
                write(socket);
            } catch (IOException | InterruptedException e) {
                end(describe(e));
            } finally {
                secured.cancel(false);
            }
        });
    }

    private void write(Socket socket) throws IOException, InterruptedException {
        OutputStream out = socket.getOutputStream();
        while (true) {
            byte[] message = unsent.take();
            if (message.length == 0) {
                SSLSocket tls = tlsWrapper.secure(socket);
                peer = QnetTlsContext.peerOf(tls);
                hasSentCertificate = tls.getSession().getLocalCertificates() != null;
                out = tls.getOutputStream();
                secured.complete(tls);
            } else {
                out.write(message);
                unsentBytes.addAndGet(-message.length - QUEUED_BYTES);
            }
        }
    }

    private void read(Socket socket) {
        try {
            InputStream in = socket.getInputStream();
            while (true) {
                byte[] message = QnetSocketIo.read(in, maxMessageBytes);
                if (loop.ask(() -> deliver(message))) {
                    in = secured.join().getInputStream();
                }
            }
        } catch (EOFException | CancellationException over) {
            end("");
        } catch (IOException e) {
            end(describe(e));
        }
    }

    /** Returns the reason for the end of the connection, or an empty string if the peer has merely closed it. */
    private static String describe(Exception failure) {
        // TLS wraps an error of the socket, and names only the method that has met it.
        Exception actual = failure.getClass() == SSLException.class && failure.getCause() instanceof IOException cause
                ? cause
                : failure;
        // If TLS began with bytes that were read ahead, the JDK closes the socket at the end of the stream, and then
        // fails to use it.
        return actual instanceof ClosedChannelException || actual.getCause() instanceof ClosedChannelException
                ? ""
                : QdeviceDaemonLog.reason(actual);
    }

    private boolean deliver(byte[] message) {
        if (receiver != null) {
            receiver.onMessage(message);
        }
        return hasTls;
    }

    private void end(String failure) {
        loop.execute(() -> {
            Receiver last = receiver;
            close();
            if (last != null) {
                last.onClosed(failure);
            }
        });
    }

    /** Queues a message. Any thread may call this. */
    @Override
    public void send(byte[] message) {
        // A dropped message stays in the count, so that no later message is sent.
        if (unsentBytes.get() > MAX_UNSENT_BYTES) {
            unsentBytes.set(Integer.MAX_VALUE);
            end("The peer does not read the messages sent to it");
        } else {
            unsentBytes.addAndGet(message.length + QUEUED_BYTES);
            unsent.add(message);
        }
    }

    @Override
    public void startTls() {
        hasTls = true;
        unsent.add(START_TLS);
    }

    public boolean hasTls() {
        return hasTls;
    }

    @Override
    public boolean isCertifiedAs(String name) {
        return peer.filter(certificate -> QnetTlsContext.hasName(certificate, name))
                .isPresent();
    }

    @Override
    public boolean hasSentCertificate() {
        return hasSentCertificate;
    }

    @Override
    public void close() {
        receiver = null;
        // The interrupt ends any wait of a virtual thread, even on a socket.
        Objects.requireNonNull(writer).interrupt();
    }
}
