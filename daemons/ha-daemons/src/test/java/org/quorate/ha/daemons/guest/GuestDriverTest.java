package org.quorate.ha.daemons.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.HaException;
import org.quorate.ha.daemons.linux.MountedFileSystem;

/** Runs the real script against modules that stand in for Proxmox's. */
@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class GuestDriverTest {
    private static final Path STAND_INS = Path.of("src/test/resources/perl").toAbsolutePath();

    @TempDir
    Path root;

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private GuestDriver driver;

    @BeforeEach
    void createDriver() throws IOException {
        Files.createSymbolicLink(root.resolve("local"), Path.of("nodes/a"));
        write(
                "proc/net/unix",
                "0: 2 0 10000 1 1 7 @/var/lib/lxc/200/command\n0: 2 0 10000 1 1 8 /var/lib/lxc/201/command\n");
        driver = driver(STAND_INS);
    }

    private GuestDriver driver(Path modules) {
        GuestProcesses processes = new GuestProcesses(root.resolve("proc"), root.resolve("run"));
        return new GuestDriver("a", new MountedFileSystem(root), new ProxmoxPerl(modules), processes, lines::add);
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), text);
    }

    private void qemu(int id, int idOfPidFile) throws IOException {
        write("run/" + id + ".pid", id + "0\n");
        write(
                "proc/" + id + "0/cmdline",
                "/usr/bin/kvm\0-pidfile\0" + root.resolve("run/" + idOfPidFile + ".pid") + "\0");
    }

    private void assertAwaitedCalls(String... calls) {
        assertThat(lines.stream().filter("awaited"::equals)).hasSameSizeAs(calls);
        assertThat(lines)
                .filteredOn(line -> line.contains("PVE::"))
                .map(line -> line.replace("ha root@pam PVE::API2::", ""))
                .containsExactly(calls);
    }

    @Test
    void startsAndStopsCallTheHandlersAsTheManager() {
        for (String sid : List.of("vm:100", "ct:200")) {
            driver.start(sid);
            driver.stop(sid, OptionalInt.empty());
            driver.stop(sid, OptionalInt.of(0));
        }
        assertAwaitedCalls(
                "Qemu vm_start node=a vmid=100",
                "Qemu vm_shutdown forceStop=1 node=a timeout=60 vmid=100",
                "Qemu vm_stop node=a vmid=100",
                "LXC::Status vm_start node=a vmid=200",
                "LXC::Status vm_shutdown node=a timeout=60 vmid=200",
                "LXC::Status vm_stop node=a vmid=200");
    }

    @Test
    void onlyAVmMovesLiveAndItsFileTellsWhetherItHasMoved() throws IOException {
        qemu(100, 100);
        write("nodes/a/qemu-server/100.conf", "");
        assertThat(driver.move("vm:100", "b", true)).isFalse();
        assertThat(driver.move("ct:200", "b", true)).isTrue();
        assertAwaitedCalls(
                "Qemu migrate_vm force=1 node=a online=1 target=b vmid=100 with-local-disks=1",
                "LXC::Status vm_shutdown node=a timeout=60 vmid=200",
                "LXC migrate_vm node=a online=0 target=b vmid=200");
    }

    @Test
    void aGuestRunsIfItHasItsOwnProcessForMoreThanABackup() throws IOException {
        List<String> all = List.of("vm:100", "vm:101", "vm:102", "vm:103", "vm:104", "ct:200", "ct:201", "ct:20");
        qemu(100, 100);
        qemu(101, 101);
        qemu(102, 101);
        write("run/103.pid", "1030\n");
        write("nodes/a/qemu-server/100.conf", "[snapshot]\nlock: backup\n");
        assertThat(driver.running(all)).containsExactly("ct:200", "vm:100", "vm:101");

        write("nodes/a/qemu-server/100.conf", "lock: backup\n");
        write("nodes/a/qemu-server/101.conf", "lock: backup\n");
        assertThat(driver.running(all)).containsExactly("ct:200", "vm:101");
    }

    @Test
    void failuresAreReportedWithTheirReason() {
        assertThatExceptionOfType(HaException.class)
                .isThrownBy(() -> driver.start("vm:666"))
                .withMessageContainingAll("cannot start vm:666", "VM 666 is locked");
        assertThatExceptionOfType(HaException.class)
                .isThrownBy(() -> driver.start("vm:../1"))
                .withMessageContaining("by its number");
        assertThat(driver.supports("vm")).isTrue();
        assertThat(driver(root).supports("vm")).isFalse();
    }
}
