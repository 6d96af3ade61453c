package org.quorate.tools.notify;

import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.posix.process.UnixAccounts;

/** Sends notifications as D-Bus signals. It connects on demand, and therefore reconnects after a restart of the bus. */
public final class DbusSignalSender implements Closeable {
    private static final String DEFAULT_ADDRESS = "unix:path=/run/dbus/system_bus_socket";
    private static final Pattern SOCKET =
            Pattern.compile("(?:^|;)unix:(?:[^;]*,)?path=((?:[-\\w/.*]|%(?!00)\\p{XDigit}{2})+)(?:$|[,;])");

    /** The timeout for the bus. A bus that hangs must not delay the logging of notifications for long. */
    private static final int PATIENCE_MILLIS = 5000;

    private final String address;
    private final ByteBuffer received = ByteBuffer.allocate(4096);
    private @Nullable SocketChannel connection;
    private int serial;

    /**
     * Creates a sender.
     *
     * @param address an address as in {@code DBUS_SYSTEM_BUS_ADDRESS}, or {@code null} for the default
     */
    public DbusSignalSender(@Nullable String address) {
        this.address = address == null ? DEFAULT_ADDRESS : address;
    }

    public void send(NotifydEvent notifydEvent) throws IOException {
        try {
            SocketChannel channel = connection != null && isAlive(connection) ? connection : connect();
            write(channel, DbusMessageEncoder.of(notifydEvent, ++serial));
        } catch (IOException failed) {
            close();
            throw new IOException(address + ": " + failed.getMessage(), failed);
        }
    }

    /** Returns whether the connection is still open. Everything that the bus sends is discarded. */
    private boolean isAlive(SocketChannel channel) {
        try {
            int length;
            do {
                length = channel.read(received.clear());
            } while (length > 0);
            return length == 0;
        } catch (IOException reset) {
            return false;
        }
    }

    private SocketChannel connect() throws IOException {
        close();
        Matcher socket = SOCKET.matcher(address);
        if (!socket.find()) {
            throw new IOException("only addresses of the form unix:path=FILE are supported");
        }
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        connection = channel;
        channel.configureBlocking(false);
        if (!channel.connect(UnixDomainSocketAddress.of(URLDecoder.decode(socket.group(1), StandardCharsets.UTF_8)))) {
            throw new IOException("the bus does not accept connections");
        }
        String user = HexFormat.of().formatHex(ascii(Integer.toUnsignedString(UnixAccounts.effectiveUser())));
        write(channel, ascii("\0AUTH EXTERNAL " + user + "\r\n"));
        String answer = readLine(channel);
        if (!answer.startsWith("OK ")) {
            throw new IOException("the bus denies access to this user: " + answer);
        }
        write(channel, ascii("BEGIN\r\n"));
        write(channel, DbusMessageEncoder.hello(++serial));
        return channel;
    }

    private String readLine(SocketChannel channel) throws IOException {
        received.clear();
        while (received.position() == 0 || received.get(received.position() - 1) != '\n') {
            await(channel, SelectionKey.OP_READ);
            if (!received.hasRemaining() || channel.read(received) < 0) {
                throw new IOException("the socket does not speak the D-Bus protocol");
            }
        }
        return StandardCharsets.US_ASCII.decode(received.flip()).toString().strip();
    }

    private static void write(SocketChannel channel, byte[] bytes) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining()) {
            if (channel.write(rest) == 0) {
                await(channel, SelectionKey.OP_WRITE);
            }
        }
    }

    private static void await(SocketChannel channel, int operation) throws IOException {
        try (Selector selector = Selector.open()) {
            channel.register(selector, operation);
            if (selector.select(PATIENCE_MILLIS) == 0) {
                throw new IOException("the bus did not answer within " + PATIENCE_MILLIS + " ms");
            }
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void close() throws IOException {
        SocketChannel open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
