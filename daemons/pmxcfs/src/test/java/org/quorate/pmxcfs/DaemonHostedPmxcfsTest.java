package org.quorate.pmxcfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.fuse.FuseMount;
import org.quorate.posix.file.ExclusiveFileLock;
import org.quorate.posix.process.Daemonizer;
import org.quorate.posix.process.UnixAccounts;

/** Tests a file system inside a process that continues if the file system fails. */
class DaemonHostedPmxcfsTest {
    private static final String WITHOUT =
            "[main] crit: corosync continues without the cluster file system; restart the daemon to start it again\n";

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();

    /** Other tests of this JVM may have left threads with the same names. */
    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();

    private int umask;

    @BeforeEach
    void noteTheUmask() {
        umask = Daemonizer.umask(022);
    }

    /** The umask applies to the whole process. */
    @AfterEach
    void restoreTheUmask() {
        int _ = Daemonizer.umask(umask);
    }

    private DaemonHostedPmxcfs hosted(String... more) {
        List<String> words = new ArrayList<>(List.of(
                "--local",
                "--no-rrd",
                "--node-name",
                "n",
                "--node-ip",
                "192.0.2.1",
                "--ipc-name",
                "hosted" + ProcessHandle.current().pid(),
                "--group",
                Integer.toString(UnixAccounts.effectiveGroup()).equals("0") ? "root" : "nogroup",
                "--state-dir",
                directory.resolve("state").toString(),
                "--run-dir",
                directory.resolve("run").toString(),
                "--pid-file",
                directory.resolve("pid").toString()));
        words.addAll(List.of(more));
        return DaemonHostedPmxcfs.of(words, new PrintStream(lines, true, UTF_8));
    }

    private String log() {
        return lines.toString(UTF_8);
    }

    private void assertNothingIsHeld() throws Exception {
        try (ExclusiveFileLock lock = ExclusiveFileLock.open(directory.resolve("state/.pmxcfs.lockfile"))) {
            assertThat(lock.tryLock()).isZero();
        }
        assertThat(directory.resolve("run/control.sock")).doesNotExist();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !earlierThreads.contains(thread))
                .extracting(Thread::getName)
                .doesNotContain("file system", "write-ahead log sync");
    }

    @Test
    void runsUntilItIsToEnd() throws Exception {
        byte[] content = during(client -> {
            client.put("f", "x".getBytes(UTF_8));
            return client.read("f");
        });

        assertThat(content).asString().isEqualTo("x");
        assertThat(log()).endsWith("[main] notice: teardown filesystem\n").doesNotContain(WITHOUT);
        assertThat(directory.resolve("pid")).doesNotExist();
        assertNothingIsHeld();
    }

    private interface Session<T> {
        T run(FileSystemClient client) throws Exception;
    }

    /** Starts the file system, uses it, and stops it. */
    private <T> T during(Session<T> session) throws Exception {
        DaemonHostedPmxcfs files = hosted("--no-mount");
        CountDownLatch end = new CountDownLatch(1);
        Thread thread = Thread.ofPlatform().start(() -> {
            try {
                files.run(end);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        while (!Files.exists(directory.resolve("pid")) && thread.isAlive()) {
            Thread.sleep(20);
        }
        try (FileSystemClient client = FileSystemClient.connect(directory.resolve("run/control.sock"))) {
            return session.run(client);
        } finally {
            end.countDown();
            thread.join();
        }
    }

    @Test
    void aStandaloneNodeKeepsItsIdUntilItIsRemoved() throws Exception {
        String first = during(client -> new String(client.read("cluster-id"), UTF_8));
        assertThat(first).matches("[a-z2-7]{20}\n");
        assertThat(log()).contains("[main] notice: generated cluster ID " + first);

        byte[] kept = during(client -> {
            assertThat(client.list("cluster-id").getFirst().writer()).isZero();
            byte[] content = client.read("cluster-id");
            client.remove("cluster-id");
            client.put("corosync.conf", new byte[1]);
            return content;
        });
        assertThat(kept).asString().isEqualTo(first);

        List<Listing.Line> forcedLocal = during(client -> {
            client.remove("corosync.conf");
            return client.list("");
        });
        assertThat(forcedLocal).isEmpty();

        byte[] second = during(client -> client.read("cluster-id"));
        assertThat(second).asString().matches("[a-z2-7]{20}\n").isNotEqualTo(first);
    }

    @Test
    void aMountThatCannotBeMadeIsSaidAndNothingIsHeld() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "no directory");
        hosted("--mount", file.toString()).run(new CountDownLatch(1));

        String cause = FuseMount.obstacle().isEmpty() ? file.toString() : FuseMount.obstacle();
        assertThat(log()).contains(cause).endsWith(WITHOUT);
        assertNothingIsHeld();
    }

    @Test
    void aPidFileThatCannotBeWrittenIsSaidAndNothingIsHeld() throws Exception {
        hosted("--no-mount", "--pid-file", directory.resolve("missing/pid").toString())
                .run(new CountDownLatch(1));

        assertThat(log()).contains("[main] crit: Failed to write file '").endsWith(WITHOUT);
        assertNothingIsHeld();
    }

    @Test
    void whatIsForAProcessOfItsOwnIsRefused() {
        assertThatThrownBy(() -> hosted("--foreground"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("--foreground, --detached and --help apply only to a separate pmxcfs process");
        assertThatThrownBy(() -> hosted("--nonsense"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("option parsing failed: Unknown option --nonsense");
    }
}
