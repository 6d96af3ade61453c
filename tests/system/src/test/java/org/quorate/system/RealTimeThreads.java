package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.quorate.host.ProcStat;

/** What the real-time threads of a process have read from disks, by thread id. */
record RealTimeThreads(Map<String, Reads> threads) {
    record Reads(String thread, int priority, long bytes, long majorFaults) {}

    /** Takes the counters from a directory of /proc, as soon as the process has locked its code. */
    static RealTimeThreads of(Path process) {
        Deadline.seconds(30)
                .await(
                        "the code to be locked",
                        () -> read(process).values().stream().noneMatch(each -> each.thread.equals("resident code")));
        Map<String, Reads> threads = read(process);
        // The guard's writer of events exists to wait for the disk, and no other thread waits for it.
        threads.values().removeIf(each -> each.priority == 0 || each.thread.equals("ha-history"));
        return new RealTimeThreads(threads);
    }

    private static Map<String, Reads> read(Path process) {
        Map<String, Reads> all = new TreeMap<>();
        for (String id : Objects.requireNonNull(process.resolve("task").toFile().list())) {
            Path thread = process.resolve("task", id);
            try {
                ProcStat stat = new ProcStat(Files.readString(thread.resolve("stat")));
                String bytes = Files.readString(thread.resolve("io")).replaceAll("(?s).*read_bytes: (\\d+).*", "$1");
                all.put(id, new Reads(stat.name(), stat.realTimePriority(), Long.parseLong(bytes), stat.majorFaults()));
            } catch (IOException e) {
                if (Files.exists(thread)) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return all;
    }

    void assertNoReadsSince(RealTimeThreads earlier) {
        assertThat(threads.values()).anyMatch(each -> each.thread.equals("VM Thread"));
        // A thread with a lower real-time priority starves if the others spin on a lock that it holds.
        assertThat(threads.values()).allMatch(each -> each.priority == 99);
        assertThat(threads)
                .allSatisfy((id, now) -> assertThat(now)
                        .isEqualTo(earlier.threads.getOrDefault(id, new Reads(now.thread, now.priority, 0, 0))));
    }
}
