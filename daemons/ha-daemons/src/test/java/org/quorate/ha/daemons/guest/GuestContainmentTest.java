package org.quorate.ha.daemons.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.host.systemd.Systemctl;

@SuppressWarnings("NullAway.Init") // The field is set before each test.
class GuestContainmentTest {
    private static final String TASK = "task UPID:a:0000000A:00000007:00000001:";
    private static final List<String> CONTAINED = List.of("vm:100", "ct:200", "ip:192.0.2.1");

    @TempDir
    Path root;

    private void process(int pid, int parent, int session, String command) throws IOException {
        Files.createDirectories(root.resolve("self"));
        Path directory = Files.createDirectories(root.resolve(Integer.toString(pid)));
        Files.writeString(
                directory.resolve("stat"),
                "%d (a) b) S %d %d %d 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 7 0\n".formatted(pid, parent, session, session));
        Files.writeString(directory.resolve("cgroup"), "0::/system.slice/pvedaemon.service\n");
        Files.writeString(directory.resolve("cmdline"), command.replace(' ', '\0'));
    }

    private GuestContainment guests() {
        return new GuestContainment(new GuestProcesses(root, root, root.resolve("active")));
    }

    @ParameterizedTest
    @CsvSource({
        TASK + "vzdump:100:root@pam:, true",
        TASK + "vzdump::root@pam:, true",
        TASK + "vzdump:1000:root@pam:, false",
        TASK + "vzdump:10, true",
        TASK + "qmrollback:100:root@pam:, true",
        TASK + "qmigrate:100:root@pam:, true",
        TASK + "qmstart:100:root@pam:, true",
        TASK + "vzrestore:200:root@pam:, true",
        TASK + "qmmove:7-scsi0>100-scsi1:root@pam:, true",
        TASK + "invented::root@pam:, true",
        TASK + "vncshell::root@pam:, false",
        TASK + "qmstop:100:root@pam:, false",
        TASK + "cephcreateosd:sdb:root@pam:, false",
        TASK + "cephdestroyosd:100:root@pam:, false",
        TASK + "cephcreatepool:vms:root@pam:, false",
        TASK + "diskinit:sdb:root@pam:, false",
        TASK + "wipedisk:sdb:root@pam:, false",
        TASK + "zfscreate:tank:root@pam:, false",
        TASK + "lvmthinremove:pve-data:root@pam:, false",
        TASK + "prunebackups:pbs:root@pam:, false",
        TASK + "pbs-download::root@pam:, false",
        TASK + "ociregistrypull:alpine:root@pam:, false",
        TASK + "bulk-migrate::root@pam:, false",
        TASK + "qmcreate:100:root@pam:, true",
        "/usr/bin/perl -T /usr/sbin/pvesm import tank:vm-100-disk-0 zfs -, true",
        "zfs send -Rpv -- tank/subvol-200-disk-0@a, true",
        "zfs recv -F -- tank/vm-1000-disk-0, false",
        "grep zfs send tank/vm-100-disk-0, false",
        "/usr/bin/perl /usr/sbin/qm cleanup 100 0 0, false"
    })
    void aTaskIsContainedUnlessItIsKnownToLeaveTheGuestsAlone(String command, boolean isContained) throws IOException {
        process(10, 1, 10, command);
        assertThat(guests().taskProcesses(CONTAINED).containsKey(10L)).isEqualTo(isContained);
        assertThat(guests().activeTask(CONTAINED).isPresent()).isEqualTo(isContained);
        assertThat(guests().taskProcesses(List.of("systemd:a.service"))).isEmpty();
    }

    @Test
    void aTaskGoesWithItsDescendantsButWithoutItsDaemonAndOtherGuests() throws IOException {
        Files.writeString(root.resolve("active"), """
                UPID:a:0000000A:00000007:00000001:vzdump::root@pam: 0
                UPID:a:00000009:00000006:00000001:vzdump::root@pam: 1 00000002 OK
                """);
        process(9, 1, 9, "pvedaemon");
        process(10, 9, 10, "renamed");
        process(11, 10, 11, "hook start secret");
        process(12, 1, 11, "orphan");
        process(13, 10, 10, "kvm");
        Files.writeString(root.resolve("13/cgroup"), "0::/qemu.slice/7.scope\n");
        assertThat(guests().taskProcesses(CONTAINED).values()).containsExactly("renamed", "hook start", "orphan");
    }

    @Test
    void theSchedulerLosesItsWorkersButNotTheBackupOfAnotherGuest() throws IOException {
        process(9, 1, 9, "pvescheduler");
        process(10, 9, 9, "pvescheduler");
        process(11, 10, 9, "ssh b");
        process(12, 10, 12, TASK + "vzdump:7:root@pam:");
        assertThat(guests().taskProcesses(CONTAINED)).containsOnlyKeys(10L, 11L);
        assertThat(guests().activeTask(CONTAINED)).isEmpty();
    }

    @Test
    void anotherUserCannotPoseAsATask() {
        HostProcess process = new HostProcess(10, 1, 10, 10, 7, false, TASK + "vzdump::root@pam:");
        assertThat(new GuestTasks(List.of(process), "").actingOn(Set.of("100"))).isEmpty();
    }

    @Test
    void theBarrierIsLoadedOnceAndALaterProcessRemovesIt() throws IOException {
        List<String> calls = new ArrayList<>();
        Systemctl systemctl = (_, words) -> {
            calls.addAll(words);
            return Optional.of("");
        };
        GuestStartBarrier barrier = new GuestStartBarrier(root);
        for (int step = 0; step < 2; step++) {
            barrier.set(CONTAINED);
            barrier.load(systemctl);
        }
        Path vm = root.resolve("100.scope.d/zz-quorate-contained.conf");
        Path container = root.resolve("pve-container@200.service.d/zz-quorate-contained.conf");
        assertThat(calls).containsExactly("daemon-reload");
        assertThat(vm).content().contains("AssertPathExists=!" + vm);
        assertThat(container).exists();

        new GuestStartBarrier(root).set(List.of());
        assertThat(List.of(vm, container)).noneMatch(Files::exists);
    }
}
