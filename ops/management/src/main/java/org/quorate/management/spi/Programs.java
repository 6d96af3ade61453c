package org.quorate.management.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import org.quorate.host.Subprocess;
import org.quorate.management.Refusal;

/** Runs the machine's programs, never through a shell. */
public final class Programs {
    private Programs() {}

    public static Subprocess.Ending run(byte[] input, List<String> words) throws IOException {
        return Subprocess.run(Subprocess.builder(words), input);
    }

    /** What it prints, if it succeeds. */
    public static byte[] output(byte[] input, String... words) throws IOException {
        Subprocess.Ending ending = run(input, List.of(words));
        if (ending.status() != 0) {
            throw new Refusal("command '" + String.join(" ", words) + "' failed: exit code " + ending.status()
                    + (ending.errors().isEmpty() ? "" : '\n' + ending.errors()));
        }
        return ending.output();
    }

    public static void must(String... words) throws IOException {
        byte[] _ = output(new byte[0], words);
    }

    public static boolean succeeds(String... words) throws IOException {
        return run(new byte[0], List.of(words)).status() == 0;
    }

    public static int await(Process process) throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroy();
            throw Waiting.interrupted();
        }
    }
}
