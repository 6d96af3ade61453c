package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdConnectionFacts;
import org.quorate.diagnosis.fact.QnetdFacts;

/**
 * Queries the control socket of a QDevice or of qnetd, as their tools do. The protocol and the text are the same for
 * Quorate's daemons and corosync's (spec 80 §9, §10).
 *
 * @param text the answer; empty unless the daemon has answered
 */
record QdeviceStatusQuery(QdeviceFacts.Daemon daemon, String text) {
    /** That is enough for the 10,000 clients that qnetd accepts by default. */
    private static final int MAX_BYTES = 8 << 20;

    /**
     * Sends one command.
     *
     * @throws AccessDeniedException if this user may not use the socket
     */
    static QdeviceStatusQuery ask(Path socket, String program, String command, ProbeDeadline deadline)
            throws IOException {
        boolean isConclusive = deadline.isConclusive();
        // Closing the channel ends the thread that waits for a daemon that hangs.
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            String answer = deadline.await(ProbeDeadline.begin(program, () -> {
                channel.connect(UnixDomainSocketAddress.of(socket));
                Channels.newOutputStream(channel).write((command + " \n").getBytes(UTF_8));
                return new String(Channels.newInputStream(channel).readNBytes(MAX_BYTES), UTF_8);
            }));
            return answer.startsWith("OK\n")
                    ? new QdeviceStatusQuery(QdeviceFacts.Daemon.ANSWERS, answer.substring("OK\n".length()))
                    : new QdeviceStatusQuery(QdeviceFacts.Daemon.SILENT, "");
        } catch (ProbeDeadline.DeadlineExceededException late) {
            if (!isConclusive) {
                throw late;
            }
            return new QdeviceStatusQuery(QdeviceFacts.Daemon.SILENT, "");
        } catch (IOException noDaemon) {
            if (!Files.isWritable(socket) && !Files.notExists(socket)) {
                throw new AccessDeniedException(socket.toString());
            }
            return new QdeviceStatusQuery(
                    ProbeSubprocess.exists(program)
                            ? QdeviceFacts.Daemon.NOT_RUNNING
                            : QdeviceFacts.Daemon.NOT_INSTALLED,
                    "");
        }
    }

    /** Returns the value of the first line with this label, or an empty string. */
    static String value(String text, String label) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(label + ':'))
                .map(line -> line.substring(label.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** Returns the QDevice's connections, in the order of its servers. */
    List<QnetdConnectionFacts.Session> sessions() {
        return Stream.of(text.split("Qdevice-net information"))
                .skip(1)
                .map(part -> new QnetdConnectionFacts.Session(
                        value(part, "QNetd host"),
                        value(part, "Algorithm"),
                        value(part, "Tie-breaker"),
                        value(part, "State").equals("Connected"),
                        numbers(value(part, "Vote counts in")).stream()
                                .findFirst()
                                .orElse(0L)))
                .toList();
    }

    /** Returns the clusters in qnetd's answer to {@code list}. */
    List<QnetdFacts.Cluster> clusters() {
        return Stream.of(text.split("(?m)^Cluster \""))
                .skip(1)
                .map(QdeviceStatusQuery::cluster)
                .toList();
    }

    private static QnetdFacts.Cluster cluster(String part) {
        List<String> clients = Stream.of(part.split("(?m)^ +Node ID ")).skip(1).toList();
        List<Long> connected = clients.stream()
                .flatMap(client -> numbers(client).stream().limit(1))
                .sorted()
                .toList();
        List<List<Long>> lists = clients.stream()
                .map(client -> numbers(value(client, "Configured node list")).stream()
                        .sorted()
                        .toList())
                .filter(list -> !list.isEmpty())
                .distinct()
                .toList();
        return new QnetdFacts.Cluster(
                part.lines().findFirst().orElse("").replaceFirst("\":$", ""),
                connected,
                lists.stream()
                        .flatMap(List::stream)
                        .distinct()
                        .filter(id -> !connected.contains(id))
                        .sorted()
                        .toList(),
                lists.size() > 1,
                clients.stream().anyMatch(client -> value(client, "Vote").matches("ACK|.*\\(ACK\\)")));
    }

    private static List<Long> numbers(String text) {
        return Pattern.compile("\\d{1,10}")
                .matcher(text)
                .results()
                .map(each -> Long.valueOf(each.group()))
                .toList();
    }
}
