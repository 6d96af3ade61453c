package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.List;
import org.quorate.host.Subprocess;

/**
 * Runs the child processes of an inspection. Files that a service names are touched only by these, because they may
 * hang.
 */
@FunctionalInterface
public interface ProgramRunner {
    /**
     * Runs a program, and returns its result whatever its exit status is.
     *
     * @throws IOException if it cannot be started, or does not finish in time
     */
    Subprocess.ProcessResult run(List<String> words, byte[] input) throws IOException;
}
