package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.quorate.ha.HaException;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.Poll;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixSocket;

/**
 * Pings the QEMU guest agents of VMs. It starts no Perl, because it runs every few seconds for each VM. Any thread may call it.
 *
 * <p>QEMU serves one client at a time, and gives the guest's answers to whoever is connected. A request that a client leaves behind would
 * thus have its answer taken for that of the next command of Proxmox VE, such as a thaw. So a request is sent only when the guest reads from
 * this connection, which then stays open until the answer.
 */
final class GuestAgent {
    private static final String SILENT = "the guest agent does not answer";

    /** The guest decides what comes back, so only the end of it is kept. */
    private static final int KEPT_CHARACTERS = 256;

    private static final int POLL_MILLIS = 10;

    /** A request is lost if the agent restarts, so it is repeated. An agent that has shown that it is only slow gets this long. */
    private static final Duration SLOW_ANSWER_TIME = Duration.ofSeconds(30);

    private final Map<Path, CompletableFuture<Optional<String>>> pings = new ConcurrentHashMap<>();

    /**
     * Returns why the agent has not answered.
     *
     * @throws HaException if QEMU offers no such socket, which says nothing about the guest
     */
    Optional<String> ping(Path path, Duration timeout) {
        CompletableFuture<Optional<String>> ping = pings.get(path);
        if (ping == null) {
            try {
                ping = begin(path, UnixSocket.connect(UnixAddress.ofPath(path.toString())), timeout);
            } catch (PosixException e) {
                // The queue of connections fills up while the guest reads nothing.
                if (e.errno() == Errno.EAGAIN) {
                    return Optional.of(SILENT);
                }
                throw new HaException(
                        "QEMU does not listen on " + path + "; enable the guest agent in the VM's options", e);
            }
        }
        return ping.copy()
                .completeOnTimeout(Optional.of(SILENT), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private CompletableFuture<Optional<String>> begin(Path path, UnixSocket socket, Duration timeout) {
        CompletableFuture<Optional<String>> ping = new CompletableFuture<>();
        pings.put(path, ping);
        Thread.ofPlatform().daemon().name("guest-agent").start(() -> {
            Optional<String> problem = Optional.of(SILENT);
            try (socket) {
                if (awaitTurn(socket, timeout) && exchange(socket, timeout)) {
                    problem = Optional.empty();
                }
            } catch (IOException e) {
                problem = Optional.of(SILENT + ": " + e.getMessage());
            } finally {
                pings.remove(path, ping);
                ping.complete(problem);
            }
        });
        return ping;
    }

    /** The agent skips white space, so this leaves nothing behind if another client keeps the socket, or the agent does not run. */
    private static boolean awaitTurn(UnixSocket socket, Duration timeout) throws IOException {
        long began = System.nanoTime();
        write(socket, " ");
        while (!socket.isDrained()) {
            if (System.nanoTime() - began > timeout.toNanos() || Poll.await(socket.fd(), 0, POLL_MILLIS) != 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns false if QEMU closes the connection. The channel may hold half a request or a late answer of an earlier client. The byte 0xFF
     * resets the agent's parser, and the random id tells the answer from others. The agent answers in order, so the last request counts.
     */
    private static boolean exchange(UnixSocket socket, Duration timeout) throws IOException {
        Pattern answer = request(socket);
        String received = "";
        byte[] buffer = new byte[4096];
        while (!answer.matcher(received).find()) {
            if (Poll.await(socket.fd(), Epoll.IN, (int) (received.isEmpty() ? timeout : SLOW_ANSWER_TIME).toMillis())
                    == 0) {
                answer = socket.isDrained() ? request(socket) : answer;
                continue;
            }
            int length = socket.read(buffer, 0, buffer.length);
            if (length <= 0) {
                return false;
            }
            received = received.substring(Math.max(0, received.length() - KEPT_CHARACTERS))
                    + new String(buffer, 0, length, ISO_8859_1);
        }
        return true;
    }

    private static Pattern request(UnixSocket socket) throws IOException {
        int id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
        write(socket, "\u00ff{\"execute\": \"guest-sync-delimited\", \"arguments\": {\"id\": " + id + "}}\n");
        return Pattern.compile("\"return\":\\s*" + id + "\\s*}\\s*\n");
    }

    private static void write(UnixSocket socket, String text) throws IOException {
        int result = socket.write(text.getBytes(ISO_8859_1), 0, text.length());
        if (result < 0) {
            throw new PosixException("write", -result);
        }
    }
}
