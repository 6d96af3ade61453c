package org.quorate.system;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Asks a web server for its name several times a second, from a host outside the cluster. */
final class PollingWebClient implements Closeable {
    private static final String LOOP = """
            while sleep 0.2; do
                if name=$(curl --silent --fail --globoff --noproxy '*' --max-time 0.5 "$1"); then echo "${EPOCHREALTIME/[.,]/} $name"; fi
            done""";

    record Answer(Instant time, String server) {}

    private final String url;
    private final Path file;
    private final Process loop;

    PollingWebClient(TestNetworkNamespace host, String url, Path file) throws IOException {
        this.url = url;
        this.file = file;
        loop = new ProcessBuilder(host.inside(List.of("bash", "-c", LOOP, "-", url)))
                .redirectOutput(file.toFile())
                .start();
    }

    List<Answer> answersAfter(Instant since) {
        try {
            String text = Files.readString(file);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .map(words -> new Answer(Instant.EPOCH.plus(Long.parseLong(words[0]), ChronoUnit.MICROS), words[1]))
                    .filter(answer -> answer.time().isAfter(since))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the longest time without an answer between {@code since} and the latest answer. */
    Duration longestOutageAfter(Instant since) {
        Duration longest = Duration.ZERO;
        Instant previous = since;
        for (Answer answer : answersAfter(since)) {
            Duration gap = Duration.between(previous, answer.time());
            longest = gap.compareTo(longest) > 0 ? gap : longest;
            previous = answer.time();
        }
        return longest;
    }

    @Override
    public void close() {
        loop.destroy();
    }

    @Override
    public String toString() {
        return url;
    }
}
