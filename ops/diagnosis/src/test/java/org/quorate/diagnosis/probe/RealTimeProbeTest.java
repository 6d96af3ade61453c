package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.RealTimeFacts;

class RealTimeProbeTest {
    @TempDir
    Path root;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + '\n');
    }

    private void thread(int id, int priority) throws IOException {
        write("proc/7/task/" + id + "/stat", id + " (corosync) S " + "0 ".repeat(36) + priority);
    }

    @BeforeEach
    void createAProcessWithARealTimeThread() throws IOException {
        write("proc/sys/kernel/osrelease", "6.8.12-4-pve");
        write("proc/sys/kernel/sched_rt_runtime_us", "-1");
        write("proc/sys/kernel/sched_rt_period_us", "1000000");
        write("proc/7/status", "Name:\tcorosync\nCpus_allowed:\t3,00000003");
        thread(7, 0);
        thread(8, 99);
    }

    @Test
    void withoutDebugfsTheReleaseDecides() throws IOException {
        assertThat(RealTimeProbe.read(root, 7)).contains(new RealTimeFacts(-1, 1_000_000, false, List.of()));
        for (String release : List.of("6.12.48+deb13-amd64", "7.0.0")) {
            write("proc/sys/kernel/osrelease", release);
            assertThat(RealTimeProbe.read(root, 7)).contains(new RealTimeFacts(-1, 1_000_000, true, List.of()));
        }
    }

    @Test
    void onlyTheFairServersOfAllowedAndOnlineCpusCount() throws IOException {
        for (int cpu : List.of(0, 1, 2, 32, 33)) {
            write("sys/kernel/debug/sched/fair_server/cpu" + cpu + "/runtime", cpu == 0 ? "50000000" : "0");
        }
        for (int cpu : List.of(0, 1, 2, 32)) {
            write("sys/devices/system/cpu/cpu" + cpu + "/topology/core_id", "0");
        }
        assertThat(RealTimeProbe.read(root, 7)).contains(new RealTimeFacts(-1, 1_000_000, true, List.of(1, 32)));
    }

    @Test
    void anOrdinaryProcessHasNoFacts() throws IOException {
        thread(8, 0);
        assertThat(RealTimeProbe.read(root, 7)).isEmpty();
    }

    @Test
    void hiddenSettingsAreUnknown() throws IOException {
        Files.delete(root.resolve("proc/sys/kernel/sched_rt_runtime_us"));
        assertThat(RealTimeProbe.read(root, 7)).isEmpty();
    }
}
