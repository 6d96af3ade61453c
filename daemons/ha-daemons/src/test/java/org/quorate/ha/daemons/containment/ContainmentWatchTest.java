package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.ha.daemons.containment.ContainmentWatch.INTERVAL_MILLIS;
import static org.quorate.ha.daemons.containment.ContainmentWatch.MAX_UNKNOWN_MILLIS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.lease.ContainedServices;
import org.quorate.ha.lease.ContainedServices.Violation;

class ContainmentWatchTest {
    private static final ContainedServices CONTAINED = new ContainedServices(List.of(), Set.of());
    private static final Violation BACK = new Violation(Set.of("vm:100"), "vm:100 has come back");

    @Test
    void theChecksGoOnUntilOneFindsSomething() {
        List<Violation> found = new ArrayList<>();
        ContainmentWatch watch = new ContainmentWatch(_ -> found.stream().findFirst(), Runnable::run);
        long now = 0;
        for (; now < 3 * MAX_UNKNOWN_MILLIS; now += INTERVAL_MILLIS) {
            assertThat(watch.poll(CONTAINED, now)).isEmpty();
        }
        found.add(BACK);
        assertThat(watch.poll(CONTAINED, now)).isEmpty();
        assertThat(watch.poll(CONTAINED, now)).contains(BACK);
    }

    @Test
    void aResultCountsOnlyForItsOwnContainment() {
        ContainmentWatch watch = new ContainmentWatch(_ -> Optional.of(BACK), Runnable::run);
        assertThat(watch.poll(CONTAINED, 0)).isEmpty();
        watch.reset();
        assertThat(watch.poll(CONTAINED, 1)).isEmpty();
        assertThat(watch.poll(new ContainedServices(List.of(), Set.of("vm:100")), 2))
                .isEmpty();
    }

    @Test
    void checksThatKeepFailingOrHangAreAViolation() {
        ContainmentWatch.Check failing = _ -> {
            throw new IOException("no systemd");
        };
        assertGivesUp(new ContainmentWatch(failing, Runnable::run), "no systemd");
        assertGivesUp(new ContainmentWatch(failing, _ -> {}), "hangs");
    }

    private static void assertGivesUp(ContainmentWatch watch, String reason) {
        assertThat(watch.poll(CONTAINED, 0)).isEmpty();
        assertThat(watch.poll(CONTAINED, MAX_UNKNOWN_MILLIS)).isEmpty();
        assertThat(watch.poll(CONTAINED, MAX_UNKNOWN_MILLIS + 1).orElseThrow().reason())
                .contains(reason);
    }

    @Test
    void parkedProcessesStayFrozenWhenSystemdThawsTheirUnit(@TempDir Path unit, @TempDir Path proc) throws IOException {
        List<ControlGroup> groups = List.of(new ControlGroup(unit));
        cgroup(unit, "0", "");
        cgroup(unit.resolve("parked"), "1", "10\n");
        assertThat(ContainmentCheck.hasUnfrozenProcess(groups, true, proc)).isFalse();
        cgroup(unit, "0", "11\n");
        assertThat(ContainmentCheck.hasUnfrozenProcess(groups, true, proc)).isTrue();
        cgroup(unit, "1", "11\n");
        assertThat(ContainmentCheck.hasUnfrozenProcess(groups, true, proc)).isFalse();
    }

    @Test
    void aVmThatHangsInItsExitHasNotComeBack(@TempDir Path scope, @TempDir Path proc) throws IOException {
        List<ControlGroup> groups = List.of(new ControlGroup(scope));
        cgroup(scope, "0", "11\n");
        Path stat = Files.createDirectories(proc.resolve("11/task/11")).resolve("stat");
        Files.writeString(stat, "11 (kvm) D 1 11 11 0 -1 4194304");
        assertThat(ContainmentCheck.hasUnfrozenProcess(groups, true, proc)).isTrue();
        Files.writeString(stat, "11 (kvm) D 1 11 11 0 -1 4194308");
        assertThat(ContainmentCheck.hasUnfrozenProcess(groups, false, proc))
                .as("a unit")
                .isTrue();
        assertThat(ContainmentCheck.hasUnfrozenProcess(groups, true, proc)).isFalse();
    }

    private static void cgroup(Path directory, String freeze, String pids) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve("cgroup.freeze"), freeze);
        Files.writeString(directory.resolve("cgroup.procs"), pids);
    }
}
