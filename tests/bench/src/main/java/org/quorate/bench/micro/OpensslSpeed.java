package org.quorate.bench.micro;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code openssl speed} on one core. It measures wall-clock time, as JMH does. */
final class OpensslSpeed {
    private OpensslSpeed() {}

    /** Returns the time for one block of this size, in ns. */
    static double nanos(int bytes, long seconds, String... algorithm) {
        List<String> command = new ArrayList<>(List.of(
                "openssl",
                "speed",
                "-mr",
                "-elapsed",
                "-seconds",
                Long.toString(seconds),
                "-bytes",
                Integer.toString(bytes)));
        command.addAll(List.of(algorithm));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            // The result line has the form +F:number:algorithm:bytes per second.
            return output.lines()
                    .filter(line -> line.startsWith("+F:"))
                    .map(line -> bytes * 1e9 / Double.parseDouble(line.substring(line.lastIndexOf(':') + 1)))
                    .findFirst()
                    .orElseThrow(() ->
                            new IllegalStateException(String.join(" ", command) + " printed no result: " + output));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + String.join(" ", command), e);
        }
    }
}
