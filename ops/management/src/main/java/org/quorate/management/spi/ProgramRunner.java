package org.quorate.management.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;

/** Runs the programs of a machine, such as {@code systemctl} and {@code ssh}, never through a shell. */
public interface ProgramRunner {
    Subprocess.ProcessResult run(byte[] input, List<String> words) throws IOException;

    /** Runs a program that may prompt the operator, discards its standard output, and returns its exit status. */
    int runAtTerminal(List<String> words) throws IOException;

    /** Writes the standard output of a program durably to a gzip file, and returns its exit status. */
    int runIntoGzip(List<String> words, Path file) throws IOException;

    /** Returns the standard output of a program, and throws unless it exits with 0. */
    default byte[] output(byte[] input, String... words) throws IOException {
        Subprocess.ProcessResult processResult = run(input, List.of(words));
        if (processResult.status() != 0) {
            throw new OperationException("command '" + String.join(" ", words) + "' failed: exit code "
                    + processResult.status() + (processResult.errors().isEmpty() ? "" : '\n' + processResult.errors()));
        }
        return processResult.output();
    }

    default void must(String... words) throws IOException {
        byte[] _ = output(new byte[0], words);
    }

    default boolean succeeds(String... words) throws IOException {
        return run(new byte[0], List.of(words)).status() == 0;
    }
}
