package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.quorate.ha.HaException;

/** Pings the QEMU guest agent of a VM. It starts no Perl, because it runs every few seconds for each VM. */
final class GuestAgent {
    /** The guest decides what comes back, so only the end of it is kept. */
    private static final int KEPT_CHARACTERS = 256;

    private GuestAgent() {}

    /**
     * Returns why the agent has not answered.
     *
     * @throws HaException if QEMU offers no such socket, which says nothing about the guest
     */
    static Optional<String> ping(Path socket, Duration timeout) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            channel.connect(UnixDomainSocketAddress.of(socket));
            return exchange(channel, selector, timeout)
                    ? Optional.empty()
                    : Optional.of("the guest agent does not answer");
        } catch (IOException e) {
            if (e instanceof ConnectException || !Files.exists(socket)) {
                throw new HaException(
                        "QEMU does not listen on " + socket + "; enable the guest agent in the VM's options", e);
            }
            // The queue of connections fills up while the guest reads nothing.
            return Optional.of("the guest agent does not answer: " + e.getMessage());
        }
    }

    /**
     * The channel outlives its clients, so it may hold half a request or a late answer of an earlier one. The byte 0xFF resets the agent's
     * parser, and the random id tells the answer from others.
     */
    private static boolean exchange(SocketChannel channel, Selector selector, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        int id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
        channel.write(ISO_8859_1.encode(
                "\u00ff{\"execute\": \"guest-sync-delimited\", \"arguments\": {\"id\": " + id + "}}\n"));
        Pattern answer = Pattern.compile("\"return\":\\s*" + id + "\\s*}");
        String received = "";
        ByteBuffer buffer = ByteBuffer.allocate(4096);
        while (!answer.matcher(received).find()) {
            long leftMillis = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
            if (leftMillis <= 0) {
                return false;
            }
            selector.select(_ -> {}, leftMillis);
            if (channel.read(buffer.clear()) < 0) {
                return false;
            }
            received = received.substring(Math.max(0, received.length() - KEPT_CHARACTERS))
                    + ISO_8859_1.decode(buffer.flip());
        }
        return true;
    }
}
