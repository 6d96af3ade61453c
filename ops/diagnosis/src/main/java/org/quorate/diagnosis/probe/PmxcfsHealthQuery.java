package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.host.FsControlClient;
import org.quorate.host.FsControlFrame;

/** Asks Quorate's pmxcfs over its control socket whether its replication works. */
final class PmxcfsHealthQuery {
    private static final int MAX_ANSWER_BYTES = 16_384;
    private static final Pattern REFUSAL = Pattern.compile("(\\d{1,18}) \\w+ (?:refused|withdrawn) ?(.*)");

    /** @param hidden see {@link MountFacts#hidden} */
    record Answer(ReplicationFacts replication, String hidden) {}

    private PmxcfsHealthQuery() {}

    /** Returns nothing if this user may not ask, or if the pmxcfs is Proxmox's. */
    static Optional<Answer> ask(Path socket, ProbeDeadline deadline) throws IOException {
        if (!Files.isWritable(socket)) {
            return Optional.empty();
        }
        Future<Optional<String>> exchange = ProbeDeadline.begin("pmxcfs", () -> exchange(socket));
        try {
            return deadline.await(exchange).map(PmxcfsHealthQuery::parse);
        } finally {
            exchange.cancel(true);
        }
    }

    private static Optional<String> exchange(Path socket) throws IOException {
        FsControlClient pmxcfs;
        try {
            pmxcfs = new FsControlClient(socket, MAX_ANSWER_BYTES);
        } catch (IOException leftByAnEarlierProcess) {
            return Optional.empty();
        }
        try (pmxcfs) {
            FsControlFrame answer = pmxcfs.ask(FsControlFrame.request("health"));
            return answer.number() == 0 ? Optional.of(new String(answer.data(), UTF_8)) : Optional.empty();
        }
    }

    static Answer parse(String text) {
        Map<String, String> values = new HashMap<>();
        text.lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> values.put(words[0], words[1]));
        Matcher refusal = REFUSAL.matcher(values.getOrDefault("verdict", ""));
        boolean isRefused = refusal.matches();
        return new Answer(
                new ReplicationFacts(
                        values.getOrDefault("mode", ""),
                        number(values.getOrDefault("version", "")),
                        values.getOrDefault("checksum", ""),
                        1000 * number(values.getOrDefault("unchanged", "")),
                        1000 * number(values.getOrDefault("stalled", "")),
                        values.getOrDefault("reason", ""),
                        numbers(values.getOrDefault("awaited", "")),
                        Boolean.parseBoolean(values.get("waits-for-corosync")),
                        isRefused ? number(refusal.group(1)) : 0,
                        isRefused ? refusal.group(2) : "",
                        numbers(values.getOrDefault("newer-files-on", "")),
                        numbers(values.getOrDefault("unknown-operations", ""))),
                values.getOrDefault("hidden", ""));
    }

    private static long number(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private static List<Long> numbers(String words) {
        return Stream.of(words.split(" "))
                .filter(word -> word.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .distinct()
                .toList();
    }
}
