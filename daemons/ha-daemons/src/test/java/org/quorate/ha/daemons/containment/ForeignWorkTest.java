package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignWorkTest {
    private static final long UNIT_START_MICROS = 5_000_000;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            system.slice/docker-1f.scope                        | 600 | Transient=yes              | true
            system.slice/docker-1f.scope                        | 400 | Transient=yes              | false
            docker/1f                                           | 500 | Transient=no               | true
            system.slice/run-u7.service                         | 600 | Transient=yes              | true
            system.slice/by-hand.service                        | 600 | Transient=no               | true
            system.slice/cron.service                           | 600 | WantedBy=multi-user.target | false
            system.slice/logrotate.service                      | 600 | TriggeredBy=logrotate.timer| false
            system.slice/corosync.service                       | 600 | Transient=no               | false
            system.slice/guarded.service                        | 600 | Transient=no               | false
            machine.slice/systemd-nspawn@a.service              | 600 | Transient=no               | true
            user.slice/user-0.slice/session-1.scope             | 600 | Transient=yes              | false
            user.slice/user-0.slice/session-c2.scope            | 600 | Transient=yes              | true
            user.slice/user@0.service/init.scope                | 600 | Transient=yes              | false
            user.slice/user@0.service/app.slice/cron.service    | 600 | WantedBy=multi-user.target | true
            """)
    void aCgroupThatIsYoungerThanTheUnitIsSuspectUnlessItsOriginIsKnown(
            String cgroup, int startTicks, String property, boolean isSuspect, @TempDir Path root) throws IOException {
        Path top = root.resolve("sys/fs/cgroup");
        write(top.resolve("cgroup.controllers"), "");
        for (Path group = top.resolve(cgroup); !group.equals(top); group = Objects.requireNonNull(group.getParent())) {
            write(group.resolve("cgroup.events"), "populated 1\n");
        }
        write(top.resolve(cgroup).resolve("cgroup.procs"), "8\n9\n");
        write(root.resolve("proc/9/stat"), "9 (a) b) S" + " 0".repeat(18) + " " + startTicks + " 0\n");
        write(root.resolve("run/systemd/sessions/1"), "SERVICE=sshd\n");
        write(root.resolve("run/systemd/sessions/c2"), "SERVICE=su-l\n");
        ForeignWork work = new ForeignWork(
                (_, words) -> Optional.of("Id=" + words.getLast() + '\n' + property),
                root,
                Set.of(top.resolve("system.slice/guarded.service")));

        assertThat(work.find(UNIT_START_MICROS).isPresent()).isEqualTo(isSuspect);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            containerd.service, containerd-shim, 600, true
            containerd.service, containerd-shim, 400, false
            containerd.service, containerd,      600, false
            libvirtd.service,   qemu-system-x86, 600, true
            libvirtd.service,   kvm,             600, true
            libvirtd.service,   kvm-pit,         600, false
            """)
    void workWithoutACgroupOfItsOwnIsFoundInThatOfItsRuntime(
            String unit, String program, int startTicks, boolean isSuspect, @TempDir Path root) throws IOException {
        Path top = root.resolve("sys/fs/cgroup");
        write(top.resolve("cgroup.controllers"), "");
        write(top.resolve(unit, "cgroup.events"), "populated 1\n");
        write(top.resolve(unit, "cgroup.procs"), "8\n9\n");
        write(root.resolve("proc/8/stat"), "8 (daemon) S" + " 0".repeat(20));
        write(root.resolve("proc/9/stat"), "9 (" + program + ") S" + " 0".repeat(18) + " " + startTicks + " 0\n");
        ForeignWork work = new ForeignWork((_, _) -> Optional.of("WantedBy=multi-user.target"), root, Set.of());
        assertThat(work.find(UNIT_START_MICROS).isPresent()).isEqualTo(isSuspect);
    }

    @Test
    void aMachineThatCannotBeSearchedIsNotFreeOfWork(@TempDir Path root) {
        ForeignWork work = new ForeignWork((_, _) -> Optional.empty(), root, Set.of());
        assertThatIOException().isThrownBy(() -> work.find(UNIT_START_MICROS)).withMessageContaining("version 2");
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }
}
