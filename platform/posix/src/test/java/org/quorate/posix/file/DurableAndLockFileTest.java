package org.quorate.posix.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

class DurableAndLockFileTest {
    private static final String PRIVATE = "rw-------";

    @TempDir
    Path directory;

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    @Test
    void replacingKeepsTheModeAndLeavesNothingElse() throws Exception {
        Path file = directory.resolve("corosync.conf");
        DurableFile.replace(file, bytes("one"), "rw-rw-r--");
        assertThat(file).hasContent("one");
        assertThat(mode(file)).isEqualTo("rw-rw-r--");
        DurableFile.replace(file, bytes("two"), PRIVATE);
        assertThat(file).hasContent("two");
        assertThat(mode(file)).isEqualTo("rw-rw-r--");
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void whatAKilledWriterLeftIsDiscardedAndAnOperatorsDraftIsNot() throws Exception {
        Path file = directory.resolve("corosync.conf");
        Path draft = Files.writeString(directory.resolve("corosync.conf.new"), "draft");
        Path left = Files.writeString(directory.resolve("corosync.conf.unfinished-0"), "half");
        DurableFile.replace(file, bytes("one"), PRIVATE);
        assertThat(left).as("its writer may be at work still").hasContent("half");
        DurableFile.discardUnfinished(file);
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactlyInAnyOrder(file, draft);
        }
        assertThat(draft).hasContent("draft");
    }

    @Test
    void aFailedReplacementLeavesTheOldFile() throws Exception {
        Path file = directory.resolve("a-directory");
        Files.createDirectories(file.resolve("not-empty"));
        assertThatThrownBy(() -> DurableFile.replace(file, bytes("x"), PRIVATE)).isInstanceOf(IOException.class);
        assertThat(file).isDirectory();
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void rewritingCutsAndGrows() throws Exception {
        Path file = directory.resolve("ringid_1");
        DurableFile.rewrite(file, new byte[8], PRIVATE);
        assertThat(mode(file)).isEqualTo(PRIVATE);
        DurableFile.rewrite(file, bytes("123456789"), PRIVATE);
        assertThat(file).hasContent("123456789");
        DurableFile.rewrite(file, bytes("12345678"), PRIVATE);
        assertThat(file).hasContent("12345678");
    }

    private FileOpenInterceptor gateBefore(Path file) throws PosixException {
        try {
            return FileOpenInterceptor.before(file);
        } catch (PosixException e) {
            assumeThat(e.errno()).as("only root may hold others up").isNotEqualTo(Errno.EPERM);
            throw e;
        }
    }

    @Test
    void whoOpensAFileWaitsAtItsGate() throws Exception {
        Path file = Files.writeString(directory.resolve("config.db"), "before");
        FileOpenInterceptor gate = gateBefore(file);
        Process reader = new ProcessBuilder("cat", file.toString()).start();
        FileOpenInterceptor.PendingOpen pendingOpen = Objects.requireNonNull(gate.next());
        assertThat(pendingOpen.process()).isEqualTo((int) reader.pid());
        pendingOpen.admit();
        pendingOpen.close();
        assertThat(new String(reader.getInputStream().readAllBytes(), UTF_8)).isEqualTo("before");
        Process second = new ProcessBuilder("cat", file.toString()).start();
        FileOpenInterceptor.PendingOpen waiting = Objects.requireNonNull(gate.next());
        gate.stop();
        assertThat(gate.next()).isNull();
        gate.close();
        waiting.close();
        assertThat(second.waitFor()).as("the end of the gate lets all in").isZero();
    }

    @Test
    void aSecondProcessDoesNotGetTheLock() throws Exception {
        Path file = directory.resolve("corosync.pid");
        PidLockFile.Outcome outcome = PidLockFile.acquire(file);
        assertThat(outcome).isInstanceOf(PidLockFile.Outcome.Acquired.class);
        assertThat(mode(file)).isEqualTo("rw-r-----");
        assertThat(otherProcess(file)).isEqualTo("AlreadyRunning");
        // This comes last, because reading the file here closes a descriptor of it and thereby releases the lock.
        assertThat(file).hasContent(ProcessHandle.current().pid() + "\n");
        ((PidLockFile.Outcome.Acquired) outcome).lock().close();
        assertThat(file).doesNotExist();
        assertThat(otherProcess(file)).isEqualTo("Acquired");
    }

    @Test
    void aLockFileInAMissingDirectoryCannotBeCreated() {
        assertThat(PidLockFile.acquire(directory.resolve("missing/pid")))
                .isEqualTo(new PidLockFile.Outcome.Failed(PidLockFile.Step.CREATE, Errno.ENOENT));
    }

    private static String otherProcess(Path file) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-Xshare:auto",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LockAttempt.class.getName(),
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var output = process.getInputStream()) {
            return new String(output.readAllBytes(), UTF_8).strip();
        }
    }

    /** Tries to take the lock from another process. */
    static final class LockAttempt {
        private LockAttempt() {}

        public static void main(String[] arguments) {
            System.out.println(
                    PidLockFile.acquire(Path.of(arguments[0])).getClass().getSimpleName());
        }
    }
}
