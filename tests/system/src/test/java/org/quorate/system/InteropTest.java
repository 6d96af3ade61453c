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

/** The base class of the tests that need real programs and network namespaces. */
public abstract class InteropTest {

    @BeforeAll
    static void requirePrograms() {
        SystemTestPrerequisites.missing().ifPresent(InteropTest::skip);
    }

    /** Skips the test unless FUSE file systems can be mounted. */
    protected static void requireMount() {
        if (!FuseMount.obstacle().isEmpty()) {
            skip(FuseMount.obstacle());
        }
    }

    /** Skips the test unless a {@link LoopDisk} can be created, which needs FUSE too. */
    protected static void requireLoopDisk() {
        requireMount();
        if (!Files.isWritable(Path.of("/dev/loop-control"))) {
            skip("this test needs loop devices");
        }
    }

    private static void skip(String reason) {
        note("skipped: " + reason);
        Assumptions.abort(reason);
    }

    /** Waits for a condition, and shows the logs of these pmxcfs instances if it times out. */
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

    /** Returns whether a file exists and has this content. */
    protected static boolean holds(Path file, String content) {
        try {
            return Files.readString(file).equals(content);
        } catch (IOException notYet) {
            return false;
        }
    }

    /**
     * Waits until no test in another JVM has zero-copy files in /dev/shm, and excludes such tests until the returned
     * channel is closed.
     */
    static FileChannel lockZeroCopyFiles() throws IOException {
        Path file = Files.createDirectories(Cluster.workDirectory()).resolve("zero-copy.lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = channel.lock();
        return channel;
    }

    /** Prints one line to the output of the build. */
    protected static void note(String line) {
        System.out.println("[interop] " + line);
    }
}
