package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a daemon's current problem for the doctor, in {@code /run/quorate/problems/UNIT/current}. The file outlives
 * the process, so it also explains a failed start. Each unit has a directory, so that one without root can own its own.
 *
 * <p>The file has one line: the version of the format, the time, the pid, the code and the text. Of several problems it
 * holds the oldest, which is the likeliest cause of the others, unless one says that nothing can be written or that a
 * disk hangs. The methods are thread-safe and cheap to repeat. A separate thread writes the file, and a failure to
 * write is no failure of the daemon, whose log has the problem too.
 *
 * <p>Older releases accept nothing else in that file, so a subcode is in the file {@code subcode} next to it. That has
 * the same line with the subcode in place of the code, and counts only if the rest of the two lines is equal.
 */
public final class ServiceProblemFile {
    public static final Path DIRECTORY = Path.of("/run/quorate/problems");

    /** Longer texts are cut. */
    public static final int MAX_TEXT_CHARS = 600;

    private static final String NAME = "current";
    private static final String SUBCODE_NAME = "subcode";
    private static final int MAX_FILE_BYTES = 4096;
    private static final Duration EXIT_WAIT = Duration.ofSeconds(1);
    private static final Pattern LINE = Pattern.compile("1 (\\d{1,18}) (\\d{1,10}) ([a-z0-9-]{1,60}) ([^\n]*)\n");

    private final @Nullable Path directory;
    private final SequencedMap<String, ServiceProblem> problems = new LinkedHashMap<>();
    private boolean isChanged;
    /** Until this process has written once, the file is that of an earlier process. */
    private boolean hasWritten;

    private @Nullable Thread writer;

    private ServiceProblemFile(@Nullable Path directory) {
        this.directory = directory;
    }

    /**
     * Returns the file of a systemd service, named without {@code .service}. It publishes nothing unless this process
     * belongs to that unit, because a daemon that was started by hand must not speak for the service.
     */
    public static ServiceProblemFile ofUnit(String unit) {
        try {
            boolean isInUnit = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                    .anyMatch(line -> line.endsWith('/' + unit + ".service"));
            return isInUnit ? in(DIRECTORY, unit) : none();
        } catch (IOException noCgroups) {
            return none();
        }
    }

    /** Returns the file of a unit below another directory than {@link #DIRECTORY}. */
    public static ServiceProblemFile in(Path directory, String unit) {
        return new ServiceProblemFile(directory.resolve(unit));
    }

    /** Returns an instance that publishes nothing. */
    public static ServiceProblemFile none() {
        return new ServiceProblemFile(null);
    }

    /** Returns a unit's problem. It is empty if there is none, or if the file is unreadable or of an unknown version. */
    public static Optional<ServiceProblem> read(Path directory, String unit) {
        return parse(directory.resolve(unit, NAME))
                .map(problem -> parse(directory.resolve(unit, SUBCODE_NAME))
                        .filter(sub -> sub.pid() == problem.pid()
                                && sub.sinceMs() == problem.sinceMs()
                                && sub.text().equals(problem.text()))
                        .map(sub -> new ServiceProblem(
                                problem.code(), sub.code(), problem.text(), problem.sinceMs(), problem.pid()))
                        .orElse(problem));
    }

    /**
     * Reports a problem that lasts until it is cleared.
     *
     * @param code up to 60 lowercase letters, digits and hyphens
     */
    public void publish(String code, String text) {
        publish(code, "", text);
    }

    /** Does the same with a {@link ServiceProblem#subcode}, which is empty or has the form of a code. */
    public synchronized void publish(String code, String subcode, String text) {
        String line = text.strip().replaceAll("[\\p{Cc}\\s]+", " ");
        line = line.substring(0, Math.min(line.length(), MAX_TEXT_CHARS));
        ServiceProblem before = problems.get(code);
        if (before == null || !before.text().equals(line) || !before.subcode().equals(subcode)) {
            long sinceMs = before == null ? System.currentTimeMillis() : before.sinceMs();
            problems.put(
                    code,
                    new ServiceProblem(
                            code,
                            subcode,
                            line,
                            sinceMs,
                            ProcessHandle.current().pid()));
            writeSoon();
        }
    }

    /** Reports why the process is about to exit, in place of all other problems, and waits as {@link #flush} does. */
    public void publishBeforeExit(String code, String text) {
        synchronized (this) {
            problems.clear();
            publish(code, text);
        }
        flush();
    }

    /** Withdraws one problem. */
    public synchronized void clear(String code) {
        if (problems.remove(code) != null) {
            writeSoon();
        }
    }

    /** Withdraws all problems, including that of an earlier process. */
    public synchronized void clear() {
        if (!problems.isEmpty() || !hasWritten) {
            problems.clear();
            writeSoon();
        }
    }

    /** Withdraws the problem of an earlier process, but none of this one. A daemon calls it once it has started. */
    public synchronized void started() {
        writeSoon();
    }

    /** Waits for at most a second until the file is up to date. */
    public void flush() {
        Thread running;
        synchronized (this) {
            running = writer;
        }
        try {
            if (running != null) {
                running.join(EXIT_WAIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeSoon() {
        isChanged = true;
        Path target = directory;
        if (writer == null && target != null) {
            try {
                writer = Thread.ofPlatform().daemon().name("problem-file").start(() -> writeChanges(target));
            } catch (OutOfMemoryError noThreads) {
                // The unit is at its TasksMax. The next change tries again.
                writer = null;
            }
        }
    }

    private void writeChanges(Path target) {
        while (true) {
            ServiceProblem shown;
            synchronized (this) {
                if (!isChanged) {
                    writer = null;
                    return;
                }
                isChanged = false;
                hasWritten = true;
                shown = problems.values().stream()
                        .min(Comparator.comparingInt(ServiceProblemFile::rank))
                        .orElse(null);
            }
            try {
                if (shown == null) {
                    Files.deleteIfExists(target.resolve(NAME));
                    Files.deleteIfExists(target.resolve(SUBCODE_NAME));
                } else {
                    write(target, shown);
                }
            } catch (IOException cannotWrite) {
                // Without the file the doctor quotes the journal, which is better than a problem that is out of date.
                boolean _ = target.resolve(NAME).toFile().delete();
            }
        }
    }

    /** A disk can cause any other problem, whereas failing alerts, a failing witness and waiting writes cause none. */
    private static int rank(ServiceProblem problem) {
        return switch (problem.code()) {
            case ServiceProblem.CANNOT_WRITE, ServiceProblem.DISK_STALLED -> -1;
            case ServiceProblem.ALERTS_FAILING,
                    ServiceProblem.WITNESS_CANNOT_WRITE,
                    ServiceProblem.NEWER_FILES_AWAITED -> 1;
            default -> 0;
        };
    }

    private static void write(Path directory, ServiceProblem problem) throws IOException {
        Path file = directory.resolve(NAME);
        long sinceMs = parse(file)
                .filter(earlier -> earlier.code().equals(problem.code()))
                .map(ServiceProblem::sinceMs)
                .orElse(problem.sinceMs());
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        String start = "1 " + sinceMs + ' ' + problem.pid() + ' ';
        if (problem.subcode().isEmpty()) {
            Files.deleteIfExists(directory.resolve(SUBCODE_NAME));
        } else {
            replace(directory.resolve(SUBCODE_NAME), start + problem.subcode() + ' ' + problem.text());
        }
        replace(file, start + problem.code() + ' ' + problem.text());
    }

    private static void replace(Path file, String line) throws IOException {
        Path next = file.resolveSibling(NAME + ".new");
        Files.write(next, (line + '\n').getBytes(UTF_8));
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The file's owner may have fewer rights than its reader, so a link is not followed. */
    private static Optional<ServiceProblem> parse(Path file) {
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
            Matcher line = LINE.matcher(new String(in.readNBytes(MAX_FILE_BYTES), UTF_8));
            return line.matches()
                    ? Optional.of(new ServiceProblem(
                            line.group(3),
                            "",
                            line.group(4),
                            Long.parseLong(line.group(1)),
                            Long.parseLong(line.group(2))))
                    : Optional.empty();
        } catch (IOException goneOrHidden) {
            return Optional.empty();
        }
    }
}
