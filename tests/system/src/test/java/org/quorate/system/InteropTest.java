package org.quorate.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.quorate.pmxcfs.fuse.FuseMount;

/** Base of the tests that need real programs and namespaces. */
public abstract class InteropTest {

    @BeforeAll
    static void requirePrograms() {
        Prerequisites.missing().ifPresent(reason -> {
            note("skipped: " + reason);
            Assumptions.abort(reason);
        });
    }

    /** For tests that mount. */
    protected static void requireMount() {
        if (!FuseMount.obstacle().isEmpty()) {
            note("skipped: " + FuseMount.obstacle());
            Assumptions.abort(FuseMount.obstacle());
        }
    }

    /** For tests that need more programs than all do. */
    protected static void requireProgram(String name) {
        if (!Command.of("sh", "-c", "command -v " + name).run().succeeded()) {
            note("skipped: it needs " + name);
            Assumptions.abort("it needs " + name);
        }
    }

    /** Waits for something that file systems do; what they logged is shown if they do not. */
    protected static void await(String what, Duration limit, List<PmxcfsNode> files, BooleanSupplier condition) {
        Deadline.in(limit)
                .await(
                        what,
                        condition,
                        () -> String.join(
                                "\n",
                                files.stream()
                                        .map(each -> each + ":\n" + each.log())
                                        .toList()));
    }

    /** Whether a file is there with this content. */
    protected static boolean holds(Path file, String content) {
        try {
            return Files.readString(file).equals(content);
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Waits until no test of another JVM has files of zero-copy buffers in /dev/shm, and keeps it so until the result is closed. */
    static FileChannel lockZeroCopyFiles() throws IOException {
        Path file = Files.createDirectories(Cluster.workDirectory()).resolve("zero-copy.lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = channel.lock();
        return channel;
    }

    /** One line for the reader of the build. */
    protected static void note(String line) {
        System.out.println("[interop] " + line);
    }
}
