package org.quorate.diagnosis.gather;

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
import org.quorate.posix.process.UnixAccounts;

/**
 * Probes the disks that hold a node's state by writing a small file to each. A disk that responds quickly is probed at
 * most every ten seconds.
 */
final class DiskProbe {
    private static final long QUICK_MS = 500;
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final String PROBE =
            "dd if=/dev/zero of=\"$0\" bs=512 count=1 conv=fsync; status=$?; rm -f \"$0\"; exit $status";
    private static final Pattern TOOK = Pattern.compile("copied, ([0-9.e-]+) s");

    private record Tried(long syncMs, ProbeDeadline holds) {}

    private final Map<Path, Tried> tried = new ConcurrentHashMap<>();

    List<DiskFacts> read(List<Path> directories, ProbeDeadline probeDeadline) throws IOException {
        List<Future<DiskFacts>> asked = directories.stream()
                .filter(Files::isDirectory)
                .map(directory -> ProbeDeadline.begin("disk", () -> disk(directory, probeDeadline.less(150))))
                .toList();
        List<DiskFacts> disks = new ArrayList<>();
        for (Future<DiskFacts> disk : asked) {
            disks.add(probeDeadline.await(disk));
        }
        return disks;
    }

    private DiskFacts disk(Path directory, ProbeDeadline probeDeadline) throws IOException {
        ProcAndSysFiles.Mounted mount = ProcAndSysFiles.mountOf(directory.toRealPath());
        File file = directory.toFile();
        // Root may also use the reserved blocks.
        long free = UnixAccounts.effectiveUser() == 0 ? file.getFreeSpace() : file.getUsableSpace();
        boolean canTry = !mount.readOnly() && free > 0 && Files.isWritable(directory);
        return new DiskFacts(
                directory.toString(),
                mount.point(),
                free,
                file.getTotalSpace(),
                mount.readOnly(),
                canTry ? syncMs(directory, probeDeadline) : -1);
    }

    private long syncMs(Path directory, ProbeDeadline probeDeadline) throws IOException {
        Tried last = tried.get(directory);
        if (last != null
                && (!last.holds.isOver()
                        || ProbeSubprocess.isStuckOn(
                                directory.resolve(".doctor").toString()))) {
            return last.syncMs;
        }
        Path probe = directory.resolve(".doctor");
        long beganMs = System.currentTimeMillis();
        long syncMs;
        try {
            // Use the time that dd reports, because starting dd can be slow on a busy machine.
            Matcher took = TOOK.matcher(
                    ProbeSubprocess.output(probeDeadline, "sh", "-c", "exec 2>&1; " + PROBE, probe.toString()));
            syncMs = took.find() ? Math.round(1000 * Double.parseDouble(took.group(1))) : -1;
            tried.put(directory, new Tried(syncMs, ProbeDeadline.of(syncMs < QUICK_MS ? PAUSE : Duration.ZERO)));
        } catch (ProbeDeadline.DeadlineExceededException hangs) {
            long writtenMs = probe.toFile().lastModified();
            syncMs = writtenMs < beganMs - QUICK_MS ? -1 : System.currentTimeMillis() - writtenMs;
            tried.put(directory, new Tried(syncMs, ProbeDeadline.of(Duration.ZERO)));
        }
        return syncMs;
    }
}
