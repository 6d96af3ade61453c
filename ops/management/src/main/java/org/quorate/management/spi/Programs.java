package org.quorate.management.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.host.Subprocess;
import org.quorate.management.Refusal;

/** Runs the programs of a machine, such as {@code systemctl} and {@code ssh}, never through a shell. */
public interface Programs {
    Subprocess.Ending run(byte[] input, List<String> words) throws IOException;

    /** Runs a program that may prompt the operator, discards its standard output, and returns its exit status. */
    int runAtTerminal(List<String> words) throws IOException;

    /** Writes the standard output of a program durably to a gzip file, and returns its exit status. */
    int runIntoGzip(List<String> words, Path file) throws IOException;

    /** Returns the standard output of a program, and throws unless it exits with 0. */
    default byte[] output(byte[] input, String... words) throws IOException {
        Subprocess.Ending ending = run(input, List.of(words));
        if (ending.status() != 0) {
            throw new Refusal("command '" + String.join(" ", words) + "' failed: exit code " + ending.status()
                    + (ending.errors().isEmpty() ? "" : '\n' + ending.errors()));
        }
        return ending.output();
    }

    default void must(String... words) throws IOException {
        byte[] _ = output(new byte[0], words);
    }

    default boolean succeeds(String... words) throws IOException {
        return run(new byte[0], List.of(words)).status() == 0;
    }
}
