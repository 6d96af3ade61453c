package org.quorate.qdevice.daemons.process;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.daemons.certificates.MessageStream;
import org.quorate.qdevice.daemons.certificates.Tls;

/**
 * A {@link Connection} of a {@link Loop}, with a virtual thread for each direction. The reader waits until its message is handled, so it holds one
 * message at most, and never reads past the start of TLS.
 */
public final class TcpConnection implements Connection {
    private static final byte[] START_TLS = new byte[0];
    private static final int MAX_UNSENT_BYTES = 64 * 1024;

    /** What a message in the queue costs beside its own bytes. */
    private static final int QUEUED_BYTES = 48;

    /** Gives the connected socket; may wait. */
    @FunctionalInterface
    public interface Opening {
        Socket open() throws IOException;
    }

    /** Lays TLS over it. */
    @FunctionalInterface
    public interface Securing {
        SSLSocket secure(Socket socket) throws IOException;
    }

    private final Loop loop;
    private final Securing securing;
    private final int maxMessageBytes;
    private final BlockingQueue<byte[]> unsent = new LinkedBlockingQueue<>();
    private final AtomicInteger unsentBytes = new AtomicInteger();
    private final CompletableFuture<SSLSocket> secured = new CompletableFuture<>();
    private volatile Optional<X509Certificate> peer = Optional.empty();
    private volatile boolean hasSentCertificate;

    // the loop's
    private @Nullable Receiver receiver;
    private @Nullable Thread writer;
    private boolean hasTls;

    public TcpConnection(Loop loop, Securing securing, int maxMessageBytes) {
        this.loop = loop;
        this.securing = securing;
        this.maxMessageBytes = maxMessageBytes;
    }

    public void start(Opening opening, Receiver to) {
        receiver = to;
        writer = Thread.startVirtualThread(() -> {
            try (Socket socket = opening.open()) {
                socket.setTcpNoDelay(true);
                Thread.startVirtualThread(() -> read(socket));
                write(socket);
            } catch (IOException | InterruptedException e) {
                end(DaemonLog.reason(e));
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
                SSLSocket tls = securing.secure(socket);
                peer = Tls.peerOf(tls);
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
                byte[] message = MessageStream.read(in, maxMessageBytes);
                if (loop.ask(() -> deliver(message))) {
                    in = secured.join().getInputStream();
                }
            }
        } catch (EOFException | CancellationException over) {
            end("");
        } catch (IOException e) {
            end(DaemonLog.reason(e));
        }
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

    /** Any thread may. */
    @Override
    public void send(byte[] message) {
        // one that is left out stays in the count, so that none behind it is sent
        if (unsentBytes.get() > MAX_UNSENT_BYTES) {
            unsentBytes.set(Integer.MAX_VALUE);
            end("It does not read what is sent to it");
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
        return peer.filter(certificate -> Tls.bearsName(certificate, name)).isPresent();
    }

    @Override
    public boolean hasSentCertificate() {
        return hasSentCertificate;
    }

    @Override
    public void close() {
        receiver = null;
        // that ends whatever a virtual thread waits for, also on a socket
        Objects.requireNonNull(writer).interrupt();
    }
}
