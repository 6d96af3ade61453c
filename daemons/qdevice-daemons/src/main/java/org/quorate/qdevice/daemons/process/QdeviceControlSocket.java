package org.quorate.qdevice.daemons.process;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.quorate.base.WitnessRecord;
import org.quorate.base.log.Level;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.QdeviceLog;
import org.quorate.qdevice.SettingValueParser;

/**
 * The control socket that corosync-qdevice-tool and corosync-qnetd-tool query. Each request is one line and gets one
 * answer (spec 80 §9).
 */
public final class QdeviceControlSocket implements Closeable {
    private static final int PATIENCE_SECONDS = 10;

    /** Answers commands on the loop's thread. */
    @FunctionalInterface
    public interface Commands {
        /**
         * Answers one command.
         *
         * @return the answer, or an empty result for an unknown command
         */
        Optional<String> answer(String command, boolean verbose, String cluster);

        /** Carries out a request of pmxcfs, which only a QDevice can. */
        default void askWitness(WitnessRecord.Request request, Consumer<Optional<WitnessRecord>> caller) {
            caller.accept(Optional.empty());
        }
    }

    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Path file;
    private final int maxRequestBytes;
    private final QdeviceEventLoop loop;
    private final QdeviceLog log;
    private final Commands commands;

    public QdeviceControlSocket(
            QdeviceAdvancedSettings settings, QdeviceEventLoop loop, QdeviceLog log, Commands commands)
            throws IOException {
        this.loop = loop;
        this.log = log;
        this.commands = commands;
        file = Path.of(settings.text("local_socket_file"));
        maxRequestBytes = settings.number("ipc_max_receive_size");
        Files.deleteIfExists(file);
        try {
            listener.bind(UnixDomainSocketAddress.of(file), settings.number("local_socket_backlog"));
        } catch (IOException e) {
            throw new IOException("Can't create unix socket " + file + ": " + e.getMessage(), e);
        }
        int clients = settings.number("ipc_max_clients");
        for (int thread = 0; thread < (clients == 0 ? 100 : Math.min(clients, 100)); thread++) {
            Thread.startVirtualThread(this::acceptAll);
        }
    }

    private void acceptAll() {
        while (listener.isOpen()) {
            try (SocketChannel tool = listener.accept()) {
                closeLater(tool);
                serve(tool);
            } catch (IOException e) {
                log.log(Level.DEBUG, "Can't answer a request on the local socket: " + e);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    private void serve(SocketChannel tool) throws IOException {
        InputStream in = new BufferedInputStream(Channels.newInputStream(tool));
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.size() == maxRequestBytes) {
                return;
            }
            line.write(next);
        }
        List<String> words = SettingValueParser.words(SurrogateEscape.decode(line.toByteArray()));
        boolean isShutdown = !words.isEmpty() && words.getFirst().equalsIgnoreCase("shutdown");
        String answer = isShutdown ? "OK\n" : askWitness(words).orElseGet(() -> loop.ask(() -> answer(words)));
        Channels.newOutputStream(tool).write(answer.getBytes(SurrogateEscape.CHARSET));
        if (isShutdown) {
            loop.stop(0);
        }
    }

    /** Returns nothing if the words are another command. */
    private Optional<String> askWitness(List<String> words) {
        if (words.isEmpty() || !words.getFirst().equals(WitnessRecord.COMMAND)) {
            return Optional.empty();
        }
        return WitnessRecord.Request.parse(String.join(" ", words.subList(1, words.size())))
                .map(request -> {
                    CompletableFuture<Optional<WitnessRecord>> record = new CompletableFuture<>();
                    loop.execute(() -> commands.askWitness(request, record::complete));
                    return "OK\n" + record.join().map(WitnessRecord::text).orElse("unreachable") + '\n';
                });
    }

    private String answer(List<String> words) {
        if (words.isEmpty()) {
            return "Error\nNo command specified\n";
        }
        boolean verbose = false;
        String cluster = "";
        for (Iterator<String> rest = words.listIterator(1); rest.hasNext(); ) {
            String word = rest.next();
            if (word.equalsIgnoreCase("verbose")) {
                verbose = true;
            } else if (word.equalsIgnoreCase("cluster") && rest.hasNext()) {
                cluster = rest.next();
            } else {
                break;
            }
        }
        return commands.answer(words.getFirst().toLowerCase(Locale.ROOT), verbose, cluster)
                .map(text -> "OK\n" + text)
                .orElse("Error\nUnknown command '" + words.getFirst() + "'\n");
    }

    /** Sends a request as a tool and returns the answer. */
    public static String ask(Path socket, String line) throws IOException {
        try (SocketChannel daemon = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            closeLater(daemon);
            Channels.newOutputStream(daemon).write(line.getBytes(SurrogateEscape.CHARSET));
            return SurrogateEscape.decode(Channels.newInputStream(daemon).readAllBytes());
        } catch (java.nio.channels.ClosedChannelException e) {
            throw new IOException("No answer within " + PATIENCE_SECONDS + " s", e);
        }
    }

    /** Closes the channel after the timeout, because such a channel has no timeout of its own. */
    private static void closeLater(SocketChannel channel) {
        CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS).execute(() -> {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        Files.deleteIfExists(file);
    }
}
