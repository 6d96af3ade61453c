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
import org.quorate.diagnosis.fact.Disk;
import org.quorate.posix.process.Accounts;

/**
 * Probes the disks that hold a node's state by writing a small file to each. A disk that responds quickly is probed at
 * most every ten seconds.
 */
final class DiskSource {
    private static final long QUICK_MS = 500;
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final String PROBE =
            "dd if=/dev/zero of=\"$0\" bs=512 count=1 conv=fsync; status=$?; rm -f \"$0\"; exit $status";
    private static final Pattern TOOK = Pattern.compile("copied, ([0-9.e-]+) s");

    private record Tried(long syncMs, Budget holds) {}

    private final Map<Path, Tried> tried = new ConcurrentHashMap<>();

    List<Disk> read(List<Path> directories, Budget budget) throws IOException {
        List<Future<Disk>> asked = directories.stream()
                .filter(Files::isDirectory)
                .map(directory -> Budget.begin("disk", () -> disk(directory, budget.less(150))))
                .toList();
        List<Disk> disks = new ArrayList<>();
        for (Future<Disk> disk : asked) {
            disks.add(budget.await(disk));
        }
        return disks;
    }

    private Disk disk(Path directory, Budget budget) throws IOException {
        KernelFiles.Mounted mount = KernelFiles.mountOf(directory.toRealPath());
        File file = directory.toFile();
        // Root may also use the reserved blocks.
        long free = Accounts.effectiveUser() == 0 ? file.getFreeSpace() : file.getUsableSpace();
        boolean canTry = !mount.readOnly() && free > 0 && Files.isWritable(directory);
        return new Disk(
                directory.toString(),
                mount.point(),
                free,
                file.getTotalSpace(),
                mount.readOnly(),
                canTry ? syncMs(directory, budget) : -1);
    }

    private long syncMs(Path directory, Budget budget) throws IOException {
        Tried last = tried.get(directory);
        if (last != null
                && (!last.holds.isOver()
                        || Tool.isStuckOn(directory.resolve(".doctor").toString()))) {
            return last.syncMs;
        }
        Path probe = directory.resolve(".doctor");
        long beganMs = System.currentTimeMillis();
        long syncMs;
        try {
            // Use the time that dd reports, because starting dd can be slow on a busy machine.
            Matcher took = TOOK.matcher(Tool.output(budget, "sh", "-c", "exec 2>&1; " + PROBE, probe.toString()));
            syncMs = took.find() ? Math.round(1000 * Double.parseDouble(took.group(1))) : -1;
            tried.put(directory, new Tried(syncMs, Budget.of(syncMs < QUICK_MS ? PAUSE : Duration.ZERO)));
        } catch (Budget.Late hangs) {
            long writtenMs = probe.toFile().lastModified();
            syncMs = writtenMs < beganMs - QUICK_MS ? -1 : System.currentTimeMillis() - writtenMs;
            tried.put(directory, new Tried(syncMs, Budget.of(Duration.ZERO)));
        }
        return syncMs;
    }
}
