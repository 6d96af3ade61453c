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
import java.util.LinkedHashMap;
import java.util.Map;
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
 */
public final class ServiceProblemFile {
    public static final Path DIRECTORY = Path.of("/run/quorate/problems");

    /** Longer texts are cut. */
    public static final int MAX_TEXT_CHARS = 600;

    private static final String NAME = "current";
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
        return parse(directory.resolve(unit).resolve(NAME));
    }

    /**
     * Reports a problem that lasts until it is cleared.
     *
     * @param code up to 60 lowercase letters, digits and hyphens
     */
    public synchronized void publish(String code, String text) {
        String line = text.strip().replaceAll("[\\p{Cc}\\s]+", " ");
        line = line.substring(0, Math.min(line.length(), MAX_TEXT_CHARS));
        ServiceProblem before = problems.get(code);
        if (before == null || !before.text().equals(line)) {
            long sinceMs = before == null ? System.currentTimeMillis() : before.sinceMs();
            problems.put(
                    code,
                    new ServiceProblem(
                            code, line, sinceMs, ProcessHandle.current().pid()));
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
            Map.Entry<String, ServiceProblem> oldest;
            synchronized (this) {
                if (!isChanged) {
                    writer = null;
                    return;
                }
                isChanged = false;
                hasWritten = true;
                oldest = problems.entrySet().stream()
                        .filter(each -> each.getKey().equals(ServiceProblem.CANNOT_WRITE)
                                || each.getKey().equals(ServiceProblem.DISK_STALLED))
                        .findFirst()
                        // Failing alerts cause no other problem, and must not hide one.
                        .or(() -> problems.entrySet().stream()
                                .filter(each -> !each.getKey().equals(ServiceProblem.ALERTS_FAILING))
                                .findFirst())
                        .map(Map.Entry::copyOf)
                        .orElse(problems.firstEntry());
            }
            try {
                if (oldest == null) {
                    Files.deleteIfExists(target.resolve(NAME));
                } else {
                    write(target, oldest.getValue());
                }
            } catch (IOException cannotWrite) {
                // Without the file the doctor quotes the journal, which is better than a problem that is out of date.
                boolean _ = target.resolve(NAME).toFile().delete();
            }
        }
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
        Path next = directory.resolve(NAME + ".new");
        Files.write(
                next,
                ("1 " + sinceMs + ' ' + problem.pid() + ' ' + problem.code() + ' ' + problem.text() + '\n')
                        .getBytes(UTF_8));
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
                            line.group(3), line.group(4), Long.parseLong(line.group(1)), Long.parseLong(line.group(2))))
                    : Optional.empty();
        } catch (IOException goneOrHidden) {
            return Optional.empty();
        }
    }
}
