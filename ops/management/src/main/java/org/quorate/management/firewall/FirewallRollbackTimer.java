package org.quorate.management.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.posix.file.ExclusiveFileLock;

/**
 * New firewall rules that are rolled back unless they are confirmed in time (a dead man's switch). The rollback script
 * is stored in a file. A separate process runs it when the time expires, unless the file has been deleted. The rollback
 * therefore depends neither on the command that loaded the rules nor on its login session. The file is accessed only
 * under the lock.
 *
 * @param undo the rollback script; its name contains the network namespace, the packet filter and the deadline
 */
public record FirewallRollbackTimer(Path undo, FirewallDialect dialect, Instant end) {
    private static final Path DIRECTORY = Path.of("/run/quorate-firewall");
    private static final Path LOCK = DIRECTORY.resolve("lock");
    private static final int LOCK_SECONDS = 60;

    /**
     * The shell script of the rollback timer. Its arguments are the seconds, the rollback script, the lock file and the
     * interpreter. It reports that it is running, and then detaches from its parent.
     */
    private static final String SWITCH = """
            left=$1 undo=$2 lock=$3
            shift 3
            trap '' HUP INT
            command -v flock >/dev/null || exit 1
            echo armed
            exec >/dev/null 2>&1
            while [ "$left" -gt 0 ] && [ -e "$undo" ]; do sleep 1; left=$((left - 1)); done
            exec 9>>"$lock"
            flock 9
            [ -e "$undo" ] || exit 0
            if said=$("$@" <"$undo" 2>&1); then
                rm -f "$undo"
                logger -t quorate "firewall rules were not confirmed; the previous rules have been restored"
            else
                logger -t quorate -p daemon.err "firewall rules were not confirmed, and the rollback failed: $said"
            fi
            """;

    /** Starts the rollback timer, and then loads the rules. */
    public static FirewallRollbackTimer begin(PacketFilter filter, FirewallAllowList rules, int seconds)
            throws IOException {
        try (ExclusiveFileLock _ = lock()) {
            if (pending().isPresent()) {
                throw new OperationException(
                        "an earlier rule change is not confirmed yet: keep it with --confirm, or wait until it is rolled back");
            }
            FirewallDialect dialect = filter.dialect();
            Instant end = Instant.ofEpochMilli(System.currentTimeMillis()).plusSeconds(seconds);
            FirewallRollbackTimer timer = new FirewallRollbackTimer(
                    DIRECTORY.resolve(prefix() + dialect.name() + '-' + end.toEpochMilli()), dialect, end);
            Files.writeString(timer.undo, rollbackScript(filter));
            try {
                timer.arm(seconds);
                filter.run(dialect.script(rules));
            } catch (IOException failed) {
                timer.undoAfter(failed);
                throw failed;
            }
            return timer;
        }
    }

    private static String rollbackScript(PacketFilter filter) throws IOException {
        LoadedFirewallRules former = filter.loaded().orElse(null);
        if (former != null && !former.foreignChanges().isEmpty()) {
            throw new OperationException(
                    "the loaded rules were changed by somebody else, so a rollback could not restore them ("
                            + former.foreignChanges().getFirst() + "): remove them with --remove first");
        }
        return former == null ? filter.dialect().removal() : filter.dialect().script(former.allowList());
    }

    /** Returns the unconfirmed change of this network namespace, if there is one. */
    public static Optional<FirewallRollbackTimer> pending() throws IOException {
        if (!Files.isDirectory(DIRECTORY)) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(DIRECTORY, prefix() + '*')) {
            for (Path file : files) {
                for (FirewallDialect dialect : FirewallDialect.ALL) {
                    Matcher name = Pattern.compile(".*-" + dialect.name() + "-(\\d{1,18})")
                            .matcher(file.toString());
                    if (name.matches()) {
                        return Optional.of(new FirewallRollbackTimer(
                                file, dialect, Instant.ofEpochMilli(Long.parseLong(name.group(1)))));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Keeps the new rules. Returns false if they have already been rolled back. */
    public boolean confirm() throws IOException {
        try (ExclusiveFileLock _ = lock()) {
            return Files.deleteIfExists(undo);
        }
    }

    /** Rolls back the rules now. Returns false if they have already been confirmed or rolled back. */
    public boolean rollBack() throws IOException {
        try (ExclusiveFileLock _ = lock()) {
            boolean isOpen = Files.exists(undo);
            if (isOpen) {
                runUndo();
            }
            return isOpen;
        }
    }

    /** Returns whether the rules have been neither confirmed nor rolled back. */
    public boolean isOpen() {
        return Files.exists(undo);
    }

    private void runUndo() throws IOException {
        new PacketFilter(dialect).run(Files.readString(undo));
        Files.delete(undo);
    }

    /** Rolls back after a failure, because the script may have run in part. */
    private void undoAfter(IOException failure) throws IOException {
        try {
            runUndo();
        } catch (IOException too) {
            Files.deleteIfExists(undo);
            throw new OperationException(
                    OperationException.of(failure).text() + "\nRestoring the previous rules also failed: "
                            + OperationException.of(too).text());
        }
    }

    /**
     * Starts the rollback timer. Under systemd it gets its own scope, because systemd may kill all processes of a login
     * session when that ends.
     */
    private void arm(int seconds) throws IOException {
        boolean hasSystemd = Files.isDirectory(Path.of("/run/systemd/system"));
        List<String> scope =
                List.of("systemd-run", "--scope", "--quiet", "--description=Rollback timer of quorate firewall");
        if (!(hasSystemd && startSwitch(scope, seconds)) && !startSwitch(List.of(), seconds)) {
            throw new OperationException(
                    "cannot start the rollback timer, so no rules were loaded: it needs setsid and flock from util-linux");
        }
    }

    private boolean startSwitch(List<String> wrapper, int seconds) throws IOException {
        // The script runs from a file, because systemd-run would expand the variables in a command line itself.
        Path script = DIRECTORY.resolve("switch");
        LinuxManagedHost.INSTANCE.files().replace(script, SWITCH, "rw-------");
        List<String> words = Stream.of(
                        List.of("setsid"),
                        wrapper,
                        List.of("sh", script.toString(), Integer.toString(seconds), undo.toString(), LOCK.toString()),
                        dialect.interpreter())
                .flatMap(List::stream)
                .toList();
        Process process = Subprocess.builder(words)
                .redirectInput(new File("/dev/null"))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader said = process.inputReader(UTF_8)) {
            return "armed".equals(said.readLine());
        }
    }

    /** Returns the file name prefix of this network namespace. Each namespace has its own rules, but all share /run. */
    private static String prefix() throws IOException {
        return "undo-"
                + Files.readSymbolicLink(Path.of("/proc/self/ns/net"))
                        .toString()
                        .replaceAll("\\D", "") + '-';
    }

    private static ExclusiveFileLock lock() throws IOException {
        Files.createDirectories(
                DIRECTORY, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        ExclusiveFileLock lock = ExclusiveFileLock.open(LOCK);
        try {
            if (!LinuxManagedHost.INSTANCE.time().waitUntil(LOCK_SECONDS, () -> lock.tryLock() == 0)) {
                throw new OperationException(
                        "another 'quorate firewall' has held " + LOCK + " for " + LOCK_SECONDS + " s");
            }
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }
}
