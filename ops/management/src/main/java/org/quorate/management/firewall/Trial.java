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
import org.quorate.management.Refusal;
import org.quorate.management.linux.LinuxMachine;
import org.quorate.posix.file.ExclusiveLock;

/**
 * New rules behind a dead man's switch. The way back is a script in a file; a process of its own runs it when the time is over, unless the
 * file is gone. So it needs neither the command that has loaded the rules nor its session. Whoever touches the file holds the lock.
 *
 * @param undo the file; its name has the network namespace, the filter and the end
 */
public record Trial(Path undo, Dialect dialect, Instant end) {
    private static final Path DIRECTORY = Path.of("/run/quorate-firewall");
    private static final Path LOCK = DIRECTORY.resolve("lock");
    private static final int LOCK_SECONDS = 60;

    /** Its arguments: seconds, the file, the lock, the interpreter. It says that it runs, and lets go of who has started it. */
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
                logger -t quorate "firewall rules were not confirmed; the former ones are back"
            else
                logger -t quorate -p daemon.err "firewall rules were not confirmed, and cannot be taken back: $said"
            fi
            """;

    /** Loads the rules, after the switch is armed. */
    public static Trial begin(PacketFilter filter, AllowList rules, int seconds) throws IOException {
        try (ExclusiveLock _ = lock()) {
            if (pending().isPresent()) {
                throw new Refusal(
                        "earlier rules are still on trial: keep them by --confirm, or wait until they are taken back");
            }
            Dialect dialect = filter.dialect();
            Instant end = Instant.ofEpochMilli(System.currentTimeMillis()).plusSeconds(seconds);
            Trial trial =
                    new Trial(DIRECTORY.resolve(prefix() + dialect.name() + '-' + end.toEpochMilli()), dialect, end);
            Files.writeString(trial.undo, wayBack(filter));
            try {
                trial.arm(seconds);
                filter.run(dialect.script(rules));
            } catch (IOException failed) {
                trial.undoAfter(failed);
                throw failed;
            }
            return trial;
        }
    }

    private static String wayBack(PacketFilter filter) throws IOException {
        LoadedRules former = filter.loaded().orElse(null);
        if (former != null && !former.oddities().isEmpty()) {
            throw new Refusal("the loaded rules were changed by somebody else, and could not be put back ("
                    + former.oddities().getFirst() + "): take them away by --remove first");
        }
        return former == null ? filter.dialect().removal() : filter.dialect().script(former.allowList());
    }

    /** That of this network namespace. */
    public static Optional<Trial> pending() throws IOException {
        if (!Files.isDirectory(DIRECTORY)) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(DIRECTORY, prefix() + '*')) {
            for (Path file : files) {
                for (Dialect dialect : Dialect.ALL) {
                    Matcher name = Pattern.compile(".*-" + dialect.name() + "-(\\d{1,18})")
                            .matcher(file.toString());
                    if (name.matches()) {
                        return Optional.of(
                                new Trial(file, dialect, Instant.ofEpochMilli(Long.parseLong(name.group(1)))));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Keeps the rules; false if they were taken back before. */
    public boolean confirm() throws IOException {
        try (ExclusiveLock _ = lock()) {
            return Files.deleteIfExists(undo);
        }
    }

    /** Now; false if the trial was over. */
    public boolean takeBack() throws IOException {
        try (ExclusiveLock _ = lock()) {
            boolean isOpen = Files.exists(undo);
            if (isOpen) {
                runUndo();
            }
            return isOpen;
        }
    }

    /** Neither confirmed nor taken back. */
    public boolean isOpen() {
        return Files.exists(undo);
    }

    private void runUndo() throws IOException {
        new PacketFilter(dialect).run(Files.readString(undo));
        Files.delete(undo);
    }

    /** A script may have been run in part. */
    private void undoAfter(IOException failure) throws IOException {
        try {
            runUndo();
        } catch (IOException too) {
            Files.deleteIfExists(undo);
            throw new Refusal(Refusal.of(failure).text() + "\nThe former rules cannot be put back either: "
                    + Refusal.of(too).text());
        }
    }

    /** In a scope of its own if there is systemd, which may end all processes of a session with it. */
    private void arm(int seconds) throws IOException {
        boolean hasSystemd = Files.isDirectory(Path.of("/run/systemd/system"));
        List<String> scope =
                List.of("systemd-run", "--scope", "--quiet", "--description=Dead man's switch of quorate firewall");
        if (!(hasSystemd && startSwitch(scope, seconds)) && !startSwitch(List.of(), seconds)) {
            throw new Refusal(
                    "the dead man's switch does not start, so no rules are loaded: it needs setsid and flock of util-linux");
        }
    }

    private boolean startSwitch(List<String> wrapper, int seconds) throws IOException {
        // From a file: systemd-run would put its own values in the place of the variables of a command line.
        Path script = DIRECTORY.resolve("switch");
        LinuxMachine.INSTANCE.files().replace(script, SWITCH, "rw-------");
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

    /** Each network namespace has rules of its own, and all share /run. */
    private static String prefix() throws IOException {
        return "undo-"
                + Files.readSymbolicLink(Path.of("/proc/self/ns/net"))
                        .toString()
                        .replaceAll("\\D", "") + '-';
    }

    private static ExclusiveLock lock() throws IOException {
        Files.createDirectories(
                DIRECTORY, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        ExclusiveLock lock = ExclusiveLock.open(LOCK);
        try {
            if (!LinuxMachine.INSTANCE.time().upTo(LOCK_SECONDS, () -> lock.tryLock() == 0)) {
                throw new Refusal("another 'quorate firewall' has held " + LOCK + " for " + LOCK_SECONDS + " s");
            }
            return lock;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }
}
