package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** What the real-time threads of a process have read from disks, by thread id. */
record RealTimeThreads(Map<String, Reads> threads) {
    // These positions in /proc/PID/stat count from the field after the name.
    private static final int MAJOR_FAULTS = 9;
    private static final int PRIORITY = 37;

    record Reads(String thread, int priority, long bytes, long majorFaults) {}

    /** Takes the counters from a directory of /proc, as soon as the process has locked its code. */
    static RealTimeThreads of(Path process) {
        Deadline.seconds(30)
                .await(
                        "the code to be locked",
                        () -> read(process).values().stream().noneMatch(each -> each.thread.equals("resident code")));
        Map<String, Reads> threads = read(process);
        threads.values().removeIf(each -> each.priority == 0);
        return new RealTimeThreads(threads);
    }

    private static Map<String, Reads> read(Path process) {
        Map<String, Reads> all = new TreeMap<>();
        for (String id : Objects.requireNonNull(process.resolve("task").toFile().list())) {
            Path thread = process.resolve("task", id);
            try {
                String stat = Files.readString(thread.resolve("stat"));
                String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                String bytes = Files.readString(thread.resolve("io")).replaceAll("(?s).*read_bytes: (\\d+).*", "$1");
                all.put(
                        id,
                        new Reads(
                                stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')')),
                                Integer.parseInt(fields[PRIORITY]),
                                Long.parseLong(bytes),
                                Long.parseLong(fields[MAJOR_FAULTS])));
            } catch (IOException e) {
                if (Files.exists(thread)) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return all;
    }

    void assertNoReadsSince(RealTimeThreads earlier) {
        assertThat(threads.values()).anyMatch(each -> each.thread.equals("VM Thread") && each.priority == 99);
        assertThat(threads)
                .allSatisfy((id, now) -> assertThat(now)
                        .isEqualTo(earlier.threads.getOrDefault(id, new Reads(now.thread, now.priority, 0, 0))));
    }
}
