package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.fs.FsChangePoller;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.pmxcfs.control.ClusterLockHolder;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;

/** Tests the renewal and expiry of locks, and the output of {@code quorate fs watch}. */
final class FsLockAndWatchTest {
    /**
     * The file system's time, in seconds since the epoch. It is far in the past, so that a renewal with the current
     * time is visible.
     */
    private static final int LONG_AGO = 1_700_000_000;

    private static final String LOCK = "priv/lock/x";

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    /** The clock, in seconds, by which the file system measures the age of locks. */
    private volatile long elapsed;

    private final List<String> warnings = Collections.synchronizedList(new ArrayList<>());

    @SuppressWarnings("NullAway.Init")
    private InProcessPmxcfs served;

    @SuppressWarnings("NullAway.Init")
    private FileSystemClient client;

    @SuppressWarnings("NullAway.Init")
    private FileSystemClient other;

    @BeforeEach
    void serve() throws Exception {
        served = InProcessPmxcfs.in(directory, () -> new ClockReading(LONG_AGO, elapsed));
        client = FileSystemClient.connect(InProcessPmxcfs.socket(directory));
        other = FileSystemClient.connect(InProcessPmxcfs.socket(directory));
    }

    @AfterEach
    void end() throws Exception {
        client.close();
        other.close();
        served.close();
    }

    private ClusterLockHolder holder(FileSystemClient of, Duration renewal) {
        return new ClusterLockHolder(of, "x", renewal, warnings::add);
    }

    private ClusterLockHolder neverRenewing(FileSystemClient of) {
        return holder(of, ClusterLockHolder.RENEWAL);
    }

    private long mtime() throws Exception {
        return other.list("priv/lock").getFirst().mtime();
    }

    private void awaitRenewal(long after) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (mtime() == after) {
            assertThat(System.nanoTime()).as("no renewal").isLessThan(deadline);
            Thread.sleep(20);
        }
    }

    /** Holds the lock until the file {@code until} exists. */
    private CompletableFuture<Integer> hold(ClusterLockHolder holder, Path until) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                // The script also exits when the test's directory is removed. Otherwise it would keep Maven waiting.
                String script = "while test -d \"${0%/*}\" && ! test -e \"$0\"; do sleep 0.05; done; exit 3";
                return holder.runAndRelease(List.of("sh", "-c", script, until.toString()));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void aLockThatIsNotRenewedMayBeTakenAfterTwoMinutes() throws Exception {
        assertThat(neverRenewing(client).take(0)).isTrue();
        elapsed = 120;
        assertThat(neverRenewing(other).take(1)).isFalse();
        elapsed = 121;
        assertThat(neverRenewing(other).take(1)).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aLockIsRenewedWhileItsCommandRuns() throws Exception {
        ClusterLockHolder holder = holder(client, Duration.ofMillis(100));
        assertThat(holder.take(0)).isTrue();
        assertThat(mtime()).isEqualTo(LONG_AGO);
        elapsed = 100;
        Path end = directory.resolve("end");
        CompletableFuture<Integer> status = hold(holder, end);
        awaitRenewal(LONG_AGO);
        // More than two minutes have passed since the lock was taken, but fewer since it was renewed.
        elapsed = 200;
        assertThat(neverRenewing(other).take(1)).isFalse();
        Files.createFile(end);
        assertThat(status.get(20, TimeUnit.SECONDS)).isEqualTo(3);
        assertThat(other.list("priv/lock")).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aLockThatAnotherHasTakenIsLeftToHim() throws Exception {
        ClusterLockHolder holder = holder(client, Duration.ofMillis(100));
        assertThat(holder.take(0)).isTrue();
        elapsed = 100;
        Path end = directory.resolve("end");
        CompletableFuture<Integer> status = hold(holder, end);
        awaitRenewal(LONG_AGO);
        other.remove(LOCK);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!warnings.toString().contains("was lost")) {
            assertThat(System.nanoTime()).as("no warning").isLessThan(deadline);
            Thread.sleep(20);
        }
        assertThat(neverRenewing(other).take(1)).isTrue();
        Files.createFile(end);
        assertThat(status.get(20, TimeUnit.SECONDS)).isEqualTo(3);
        assertThat(warnings)
                .contains(
                        "lock 'priv/lock/x' was lost while the command was running: another process may have taken it")
                .endsWith("lock 'priv/lock/x' is no longer held by this process, so it was not released");
        assertThat(other.list("priv/lock")).extracting(Listing.Line::path).containsExactly(LOCK);
    }

    @Test
    void watchersAreToldOfEachChange() throws Exception {
        other.makeDirectory("dir");
        other.put("dir/gone", new byte[1]);
        other.put("outside", new byte[1]);
        List<String> lines = new ArrayList<>();
        int[] round = new int[1];
        new FsChangePoller(client, "dir")
                .run(
                        () -> {
                            switch (round[0]++) {
                                case 0 -> {
                                    other.put("dir/file", "12345".getBytes(UTF_8));
                                    other.put("outside", new byte[2]);
                                }
                                case 1 -> other.put("dir/file", "123456".getBytes(UTF_8));
                                case 2 -> {
                                    other.makeDirectory("dir/sub");
                                    other.rename("dir/file", "dir/sub/file");
                                    other.remove("dir/gone");
                                }
                                case 3 -> lines.add("nothing happens");
                                default -> {
                                    return false;
                                }
                            }
                            return true;
                        },
                        lines::add);
        assertThat(lines)
                .extracting(line -> line.replaceFirst("^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d  ", ""))
                .containsExactly(
                        "new dir/file (5 bytes) by node 0",
                        "changed dir/file (6 bytes) by node 0",
                        "gone dir/file",
                        "gone dir/gone",
                        "new dir/sub/ by node 0",
                        "new dir/sub/file (6 bytes) by node 0",
                        "nothing happens");
    }
}
