package org.quorate.management.linux;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.quorate.host.Subprocess;
import org.quorate.management.spi.ProgramRunner;

/** Runs programs as child processes. */
public final class LinuxProgramRunner implements ProgramRunner {
    LinuxProgramRunner() {}

    @Override
    public Subprocess.ProcessResult run(byte[] input, List<String> words) throws IOException {
        return Subprocess.run(Subprocess.builder(words), input);
    }

    @Override
    public int runAtTerminal(List<String> words) throws IOException {
        return await(Subprocess.builder(words)
                .inheritIO()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    @Override
    public int runIntoGzip(List<String> words, Path file) throws IOException {
        Process process = Subprocess.builder(words)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (FileOutputStream out = new FileOutputStream(file.toFile());
                GZIPOutputStream packed = new GZIPOutputStream(out)) {
            process.getInputStream().transferTo(packed);
            packed.finish();
            out.getFD().sync();
            return await(process);
        } finally {
            process.destroy();
        }
    }

    /** Returns the exit status. An interrupt terminates the process. */
    public static int await(Process process) throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.destroy();
            throw LinuxThreads.interrupted();
        }
    }
}
