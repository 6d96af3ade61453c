package org.quorate.diagnosis.probe;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.posix.file.FileSyscalls;
import org.quorate.posix.process.UnixAccounts;

/**
 * Probes the disks that hold a node's state by writing a small file to each. A disk that responds quickly is probed at
 * most every ten seconds.
 */
final class DiskProbe {
    private static final String FILE = ".doctor";
    private static final long QUICK_MS = 500;
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** Routine examinations never end, and must not wear out a memory card. */
    private static final Duration ROUTINE_PAUSE = Duration.ofHours(1);

    private static final String PROBE = "dd if=/dev/zero of=\"$0\" bs=512 count=1 conv=fsync; rm -f \"$0\"; exit 0";
    private static final Pattern TOOK = Pattern.compile("copied, ([0-9.e-]+) s");
    private static final Pattern FAILED = Pattern.compile("(?m)^dd: .*: (.+)$");
    private static final Pattern STATE_FILE = Pattern.compile("config\\.db|changes|ringid_\\d+");

    private record Tried(long beganNanos, long syncMs, String error, ProbeDeadline holds) {
        boolean sufficesForRoutine() {
            return syncMs >= 0
                    && syncMs < QUICK_MS
                    && error.isEmpty()
                    && System.nanoTime() - beganNanos < ROUTINE_PAUSE.toNanos();
        }

        static Tried stillWaiting(long beganNanos) {
            return new Tried(
                    beganNanos, (System.nanoTime() - beganNanos) / 1_000_000, "", ProbeDeadline.fixed(Duration.ZERO));
        }
    }

    private final Map<Path, Tried> tried = new ConcurrentHashMap<>();
    private final Duration pause;

    DiskProbe() {
        this(PAUSE);
    }

    DiskProbe(Duration pause) {
        this.pause = pause;
    }

    List<DiskFacts> read(List<Path> directories, boolean isRoutine, ProbeDeadline probeDeadline) throws IOException {
        List<Future<DiskFacts>> asked = directories.stream()
                .filter(Files::isDirectory)
                .map(directory ->
                        ProbeDeadline.begin("disk", () -> disk(directory, isRoutine, probeDeadline.less(150))))
                .toList();
        List<DiskFacts> disks = new ArrayList<>();
        for (Future<DiskFacts> disk : asked) {
            disks.add(probeDeadline.await(disk));
        }
        return disks;
    }

    void removeFiles(ProbeDeadline probeDeadline) throws IOException {
        for (Path directory : tried.keySet()) {
            String _ = ProbeSubprocess.output(
                    probeDeadline, "rm", "-f", "--", directory.resolve(FILE).toString());
        }
    }

    /** Returns the free space and inodes of a directory's file system, without writing to it. */
    static DiskFacts measure(Path directory) throws IOException {
        ProcAndSysFiles.Mounted mount = ProcAndSysFiles.mountOf(directory.toRealPath());
        File file = directory.toFile();
        FileSyscalls.Inodes inodes = FileSyscalls.inodes(directory.toString());
        // Root may also use the reserved blocks.
        long free = isRoot() ? file.getFreeSpace() : file.getUsableSpace();
        return new DiskFacts(
                directory.toString(),
                mount.point(),
                free,
                file.getTotalSpace(),
                mount.readOnly(),
                -1,
                inodes.free(),
                inodes.total(),
                "");
    }

    private static boolean isRoot() {
        return UnixAccounts.effectiveUser() == 0;
    }

    private DiskFacts disk(Path directory, boolean isRoutine, ProbeDeadline probeDeadline) throws IOException {
        DiskFacts disk = measure(directory);
        if (disk.readOnly() || disk.freeBytes() == 0 || !(isRoot() || Files.isWritable(directory))) {
            return disk;
        }
        Tried write = write(directory, isRoutine, probeDeadline);
        return new DiskFacts(
                disk.directory(),
                disk.mount(),
                disk.freeBytes(),
                disk.totalBytes(),
                false,
                write.syncMs,
                disk.freeInodes(),
                disk.totalInodes(),
                write.error);
    }

    private Tried write(Path directory, boolean isRoutine, ProbeDeadline probeDeadline) throws IOException {
        Tried last = tried.get(directory);
        Path probe = directory.resolve(FILE);
        if (last != null && (!last.holds.isOver() || (isRoutine && last.sufficesForRoutine()))) {
            return last;
        }
        if (last != null && ProbeSubprocess.isStuckOn(probe.toString())) {
            return Tried.stillWaiting(last.beganNanos);
        }
        long beganNanos = System.nanoTime();
        Tried result;
        try {
            String output = ProbeSubprocess.output(probeDeadline, "sh", "-c", "exec 2>&1; " + PROBE, probe.toString());
            // Use the time that dd reports, because starting dd can be slow on a busy machine.
            Matcher took = TOOK.matcher(output);
            long syncMs = took.find() ? Math.round(1000 * Double.parseDouble(took.group(1))) : -1;
            if (syncMs >= QUICK_MS && syncMs < QUICK_MS * ProbeClock.SYSTEM.slowdown()) {
                // The waits of dd for a CPU can explain this time, so it says nothing about the disk.
                syncMs = -1;
            }
            Matcher failed = FAILED.matcher(output);
            String error = failed.find() ? "writing a file there fails: " + failed.group(1) : protectedFile(directory);
            result = new Tried(
                    beganNanos,
                    syncMs,
                    error,
                    ProbeDeadline.fixed(syncMs < QUICK_MS && error.isEmpty() ? pause : Duration.ZERO));
        } catch (ProbeDeadline.DeadlineExceededException hangs) {
            // A program that was only short of CPU time does not sleep on after SIGKILL. Asking the file system how far
            // it has come could hang this thread too.
            result = ProbeSubprocess.isStuckOn(probe.toString())
                    ? Tried.stillWaiting(beganNanos)
                    : new Tried(beganNanos, -1, "", ProbeDeadline.fixed(Duration.ZERO));
        }
        tried.put(directory, result);
        return result;
    }

    /** Names a state file that even root may not write, as with the immutable flag. */
    private static String protectedFile(Path directory) {
        return ProcAndSysFiles.names(directory).stream()
                .filter(name -> isRoot() && STATE_FILE.matcher(name).matches())
                .map(directory::resolve)
                .filter(file -> !Files.isWritable(file) && Files.exists(file))
                .map(file -> "even root may not write " + file)
                .findFirst()
                .orElse("");
    }
}
