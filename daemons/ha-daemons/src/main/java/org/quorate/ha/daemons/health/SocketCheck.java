package org.quorate.ha.daemons.health;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;

/** One check over TCP. It has a thread of its own, because a name lookup cannot be given a timeout. */
final class SocketCheck {
    /** What is said over the connection. It throws if the check fails. */
    @FunctionalInterface
    interface Conversation {
        void hold(Socket socket) throws IOException;
    }

    private final String host;
    private final int port;

    private @Nullable Socket current;
    private boolean isOver;

    SocketCheck(String host, int port) {
        this.host = host;
        this.port = port;
    }

    /** Returns why the check has failed. */
    Optional<String> run(Conversation conversation, Duration timeout) {
        FutureTask<Optional<String>> task = new FutureTask<>(() -> attempt(conversation));
        Thread.ofPlatform().daemon().name("health check").start(task);
        try {
            try {
                return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                return failure("no answer in time");
            } finally {
                end();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HaException("a health check was interrupted", e);
        } catch (ExecutionException | IOException e) {
            throw new HaException("cannot run a health check - " + e.getMessage(), e);
        }
    }

    private Optional<String> attempt(Conversation conversation) {
        try {
            conversation.hold(connect());
            return Optional.empty();
        } catch (UnknownHostException e) {
            return failure("the name cannot be resolved");
        } catch (IOException e) {
            return failure(String.valueOf(e.getMessage()));
        }
    }

    /** Tries each address, because a service may listen on only one of those of {@code localhost}. */
    private Socket connect() throws IOException {
        IOException refusal = new UnknownHostException(host);
        for (InetAddress address : InetAddress.getAllByName(host)) {
            Socket socket = open();
            try {
                socket.connect(new InetSocketAddress(address, port));
                return socket;
            } catch (IOException e) {
                socket.close();
                refusal = e;
            }
        }
        throw refusal;
    }

    private synchronized Socket open() throws IOException {
        if (isOver) {
            throw new InterruptedIOException("the check is over");
        }
        current = new Socket(Proxy.NO_PROXY);
        return current;
    }

    /** Closes the socket, which also ends the thread if it still waits. */
    private synchronized void end() throws IOException {
        isOver = true;
        if (current != null) {
            current.close();
        }
    }

    private Optional<String> failure(String reason) {
        return Optional.of("port " + port + " of " + host + ": " + reason);
    }
}
