package org.quorate.ha.daemons.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.ha.daemons.linux.LinuxMountPoint;
import org.quorate.ha.spi.GuestActivity;
import org.quorate.ha.store.PveMount;
import org.quorate.ha.store.PveStore;
import org.quorate.host.ProcStat;
import org.quorate.posix.process.UnixAccounts;

/** Runs the real script against modules that stand in for Proxmox's, with real processes. */
@SuppressWarnings("NullAway.Init") // The fields are set before each test.
@Timeout(300)
class GuestDriverTest {
    /** The driver sees all processes of the machine, so the id must be that of no real guest and of no other test run. */
    private static final String ID =
            Long.toString(990_000_000 + ProcessHandle.current().pid());

    private static final String VM = "vm:" + ID;
    private static final String CT = "ct:" + ID;

    @TempDir
    Path root;

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final List<ProcessHandle> helpers = new ArrayList<>();
    private final Map<String, String> versions = new HashMap<>();
    private long skippedNanos;
    private Path modules;
    private GuestProcesses processes;
    private GuestDriver driver;

    @BeforeEach
    void createDriver() throws IOException {
        modules = Files.createSymbolicLink(
                Files.createDirectories(root.resolve("usr/share")).resolve("perl5"),
                Path.of("src/test/resources/perl").toAbsolutePath());
        for (String sid : List.of(VM, CT)) {
            Files.createDirectories(file(sid, "a").resolveSibling(""));
            Files.createDirectories(file(sid, "b").resolveSibling(""));
            configure(sid, "");
        }
        Files.createSymbolicLink(root.resolve("etc/pve/local"), Path.of("nodes/a"));
        processes = new GuestProcesses(
                Path.of("/proc"), root.resolve("run/qemu-server"), root.resolve("var/log/pve/tasks/active"));
        driver = driver(modules);
    }

    @AfterEach
    void killProcesses() throws IOException {
        helpers.forEach(ProcessHandle::destroyForcibly);
        processes.qemu(ID).flatMap(guest -> ProcessHandle.of(guest.pid())).ifPresent(ProcessHandle::destroyForcibly);
    }

    private GuestDriver driver(Path directory) {
        return new GuestDriver(
                "a",
                new PveMount(new LinuxMountPoint(root.resolve("etc/pve"))),
                new ProxmoxPerl(directory, root.resolve("var/log/pve/tasks")),
                node -> Optional.ofNullable(versions.get(node)),
                processes,
                () -> System.nanoTime() + skippedNanos,
                lines::add);
    }

    private Path file(String sid, String node) {
        return root.resolve("etc/pve").resolve(PveStore.guestPath(sid, node));
    }

    private void configure(String sid, String text) throws IOException {
        Files.writeString(file(sid, "a"), text);
    }

    private void giveAway(String sid, String text) throws IOException {
        Files.deleteIfExists(file(sid, "a"));
        Files.writeString(file(sid, "b"), text);
        Files.writeString(
                root.resolve("etc/pve/.vmlist"),
                "{\n\"version\": 1,\n\"ids\": {\n\"" + ID
                        + "\": { \"node\": \"b\", \"type\": \"qemu\", \"version\": 1 }}\n}\n");
    }

    /** Leaves a QEMU with these arguments, and a file with this text. */
    private long qemu(String arguments, String text) throws IOException {
        configure(VM, "args: " + arguments + "\n");
        driver.start(VM);
        configure(VM, text);
        return pid();
    }

    private long pid() throws IOException {
        return processes.qemu(ID).orElseThrow().pid();
    }

    /** Starts a script with this process name, and waits for its first line. */
    private Process helper(String name, String script) throws IOException {
        Process process = new ProcessBuilder("perl", "-e", "$| = 1; $0 = shift; " + script, name)
                .directory(root.toFile())
                .start();
        helpers.add(process.toHandle());
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        process.descendants().forEach(helpers::add);
        return process;
    }

    private Process task(String type) throws IOException {
        return helper("task UPID:a:1:1:1:" + type + ":" + ID + ":root@pam:", "print $/; sleep 60");
    }

    private boolean runs(String sid) {
        return driver.running(List.of(sid)).contains(sid);
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(root.resolve("var/log/pve/calls")).stream()
                .map(line -> line.replace("ha root@pam PVE::API2::", "").replace(ID, "ID"))
                .toList();
    }

    private static void assertFails(Runnable operation, String reason) {
        assertThatExceptionOfType(HaException.class).isThrownBy(operation::run).withMessageContaining(reason);
    }

    @Test
    void anotherUsersSocketNeitherFakesNorHidesAContainer() throws IOException {
        assumeTrue(UnixAccounts.effectiveUser() == 0, "only root can act as another user");
        // The padded name leaves the real one free. The connection that is never accepted has the name too, and no
        // owner.
        helper("fake", """
                use IO::Socket::UNIX; $> = 65534;
                my $name = "\\0/var/lib/lxc/%s/command\\0";
                my $server = IO::Socket::UNIX->new(Local => $name, Listen => 1) or die;
                my $client = IO::Socket::UNIX->new(Peer => $name) or die;
                print $/; sleep 60""".formatted(ID));
        assertThat(runs(CT)).isFalse();
        assertThat(new GuestContainment(processes).hasProcess(CT)).isFalse();

        driver.start(CT);
        assertThat(runs(CT)).isTrue();
        assertThat(new GuestContainment(processes).hasProcess(CT)).isTrue();
    }

    @Test
    void startsAndStopsCallTheHandlersAsTheManager() throws IOException {
        for (String sid : List.of(VM, CT)) {
            driver.start(sid);
            assertThat(runs(sid)).isTrue();
            driver.stop(sid, OptionalInt.empty());
            assertThat(runs(sid)).isFalse();
            driver.stop(sid, OptionalInt.of(0));
        }
        assertThat(calls())
                .containsExactly(
                        "Qemu vm_start node=a vmid=ID",
                        "Qemu vm_shutdown forceStop=1 node=a timeout=60 vmid=ID",
                        "Qemu vm_stop node=a vmid=ID",
                        "LXC::Status vm_start node=a vmid=ID",
                        "LXC::Status vm_shutdown node=a timeout=60 vmid=ID",
                        "LXC::Status vm_stop node=a vmid=ID");
    }

    @Test
    void onlyAVmMovesLiveAndItsFileTellsWhetherItHasMoved() throws IOException {
        configure(CT, "tags: unclean\n");
        driver.start(CT);
        assertThat(driver.move(CT, "b", true, Map.of())).isTrue();
        assertThat(lines).anyMatch(line -> line.startsWith(CT + " has moved, but with an error - removing local copy"));
        driver.start(VM);
        assertFails(() -> driver.move(VM, "b", true, Map.of()), "online migrate failure");
        assertThat(calls())
                .filteredOn(call -> !call.contains("vm_start"))
                .containsExactly(
                        "LXC::Status vm_shutdown node=a timeout=60 vmid=ID",
                        "LXC migrate_vm node=a online=0 target=b vmid=ID",
                        "Qemu migrate_vm force=1 node=a online=1 target=b vmid=ID with-local-disks=1");
    }

    @Test
    void optionsReachTheMigrationAsTextAndReplaceNoParameter() throws IOException {
        assertThat(driver.move(VM, "b", true, Map.of("with-conntrack-state", "1", "skip-config-check", "0")))
                .isTrue();
        String text = "a=b + 100% $HOME '@{[ 1 ]}'";
        Map<String, String> options = Map.of(
                "node", "b", "vmid", "1", "target", "c", "online", "1", "bwlimit", text, "skip-config-check", "");
        assertThat(driver.move(CT, "b", true, options)).isTrue();
        assertThat(calls())
                .containsExactly(
                        "Qemu migrate_vm force=1 node=a online=1 skip-config-check=0 target=b vmid=ID"
                                + " with-conntrack-state=1 with-local-disks=1",
                        "LXC migrate_vm bwlimit=" + text + " node=a online=0 skip-config-check= target=b vmid=ID");
    }

    @Test
    void anOlderProxmoxMigratesWithoutTheOptionsThatItLacks() throws IOException {
        Files.createFile(Files.createDirectories(root.resolve("run")).resolve("proxmox-8"));
        Map<String, String> options = Map.of("with-conntrack-state", "1", "(.*", "1", "bwlimit", "5");
        configure(VM, "lock: suspended\n");
        assertFails(() -> driver.move(VM, "b", true, options), "VM is locked (suspended)");
        configure(VM, "");
        assertThat(driver.move(VM, "b", true, options)).isTrue();
        assertThat(calls())
                .hasSize(2)
                .containsOnly("Qemu migrate_vm bwlimit=5 force=1 node=a online=1 target=b vmid=ID with-local-disks=1");
        assertThat(lines).anyMatch(line -> line.startsWith("leaving out the option 'with-conntrack-state'"));
    }

    @Test
    void aGuestWithAnIdentityIsRefusedOnlyFromANewNodeToAnOldOne() throws IOException {
        configure(VM, "cores: 1\r\nmeta: creation-qemu=10.0.2,rtime=1,uid=abcdefghijklmnopq234\r\n");
        assertThat(driver.moveRefusal(VM, "b", true)).isEmpty();
        versions.put("b", "9.2.32");
        assertThat(driver.moveRefusal(VM, "b", true)).isPresent();
        versions.put("a", "9.3.1");
        assertThat(driver.moveRefusal(VM, "b", true))
                .contains("node 'b' runs Proxmox VE 9.2.32, keeping the guest identity requires 9.2.33 or newer"
                        + " - upgrade the node first");
        for (String version : List.of("9.2.33", "9.10.0", "10.0.0~3")) {
            versions.put("b", version);
            assertThat(driver.moveRefusal(VM, "b", true)).isEmpty();
        }
        versions.putAll(Map.of("a", "9.2.32", "b", "8.4.1"));
        assertThat(driver.moveRefusal(VM, "b", true)).isEmpty();

        versions.put("a", "9.3.1");
        configure(VM, "#meta: uid=a\nmeta: ctime=1\n\n[before]\nmeta: uid=abcdefghijklmnopq234\n");
        assertThat(driver.moveRefusal(VM, "b", true)).isEmpty();
    }

    @Test
    void aGuestThatTheStopWouldGiveAnIdentityIsRefusedWhileItRuns() throws IOException {
        versions.putAll(Map.of("a", "9.3.1", "b", "9.2.3"));
        configure(CT, "cores: 1\n\n[pve:pending]\ncores: 2\n");
        assertThat(driver.moveRefusal(CT, "b", true)).isEmpty();
        driver.start(CT);
        assertThat(driver.moveRefusal(CT, "b", true)).isPresent();
        driver.stop(CT, OptionalInt.of(0));

        driver.start(VM);
        for (String section : List.of("[PENDING]\ndelete: net0\n", "[special:fleecing]\nfleecing-images: a:b")) {
            configure(VM, "cores: 1\n\n" + section);
            assertThat(driver.moveRefusal(VM, "b", false)).isPresent();
            assertThat(driver.moveRefusal(VM, "b", true)).isEmpty();
        }
        versions.put("a", "9.2.3");
        assertThat(driver.moveRefusal(VM, "b", false)).isEmpty();
        versions.remove("a");
        assertThat(driver.moveRefusal(VM, "b", false)).isEmpty();

        versions.put("a", "9.3.1");
        configure(VM, "cores: 1\n\n[PENDING]\n\n[pending-work]\ncores: 2\n");
        assertThat(driver.moveRefusal(VM, "b", false)).isEmpty();
    }

    @Test
    void aRefusedMigrationGivesTheCauseFromTheLogOfItsTask() throws IOException {
        configure(CT, "mp0: /mnt/nas/media,mp=/media\n");
        assertFails(
                () -> driver.move(CT, "b", false, Map.of()),
                "cannot migrate local bind mount point 'mp0' (task UPID:a:");
        configure(CT, "mp0: /mnt/nas/media,mp=/media,shared=1\n");
        assertThat(driver.move(CT, "b", false, Map.of())).isTrue();

        qemu("", "ide2: local:iso/tools.iso,media=cdrom\n");
        assertFails(
                () -> driver.move(VM, "b", true, Map.of()), "'local:iso/tools.iso': local cdrom image (task UPID:a:");
        assertThat(runs(VM)).isTrue();
    }

    @Test
    void aFailedMigrationLeavesNoLock() throws IOException {
        long pid = qemu("", "tags: cut-while-preparing\n");
        assertFails(() -> driver.move(VM, "b", true, Map.of()), "cannot migrate");
        assertThat(file(VM, "a")).content().contains("lock: migrate");
        assertThat(driver.inspectLock(VM)).isEmpty();
        assertThat(file(VM, "a")).hasContent("tags: cut-while-preparing\n");
        assertThat(pid()).isEqualTo(pid);

        configure(CT, "tags: cut-while-preparing\n");
        assertFails(() -> driver.move(CT, "b", false, Map.of()), "no quorum");
        assertThat(driver.inspectLock(CT)).isEmpty();
        assertThat(file(CT, "a")).content().doesNotContain("lock");
    }

    @Test
    void aMigrationThatOutlivesItsTaskKeepsItsLock() throws IOException {
        qemu("-migration active", "lock: migrate\n");
        assertThat(driver.inspectLock(VM)).contains("migrate");
        assertThat(file(VM, "a")).hasContent("lock: migrate\n");
    }

    @Test
    void aRestartedManagerDoesNotTakeThatLockForTheOneOfTheVmsArrival() throws IOException {
        qemu("-incoming defer -status running -migration active", "lock: migrate\n");
        retainUntilOverdue();
        assertThat(file(VM, "a")).hasContent("lock: migrate\n");
    }

    @Test
    void theLockOfAnEarlierMigrationDoesNotRefuseTheNext() throws IOException {
        qemu("", "lock: migrate\n");
        assertFails(() -> driver.move(VM, "b", true, Map.of()), "online migrate failure");
    }

    @Test
    void aVmThatLeavesRightAfterItsArrivalLosesTheLockOfThatAttemptAtOnce() throws IOException {
        qemu("-incoming defer -status paused", "tags: cut-while-preparing\n");
        assertFails(() -> driver.move(VM, "b", true, Map.of()), "no quorum");
        driver.inspectLock(VM);
        assertThat(file(VM, "a")).content().doesNotContain("lock");
        assertThat(status()).isEqualTo("paused");
    }

    @Test
    void aSourceThatHasStoppedExecutingKeepsItsLockUntilItIsReplaced() throws IOException {
        long leftover = qemu("", "tags: cut-before-copy\n");
        assertFails(() -> driver.move(VM, "b", true, Map.of()), "Permission denied");
        driver.inspectLock(VM);
        assertIsReplaced(leftover);
        assertThat(file(VM, "a")).content().doesNotContain("lock");
    }

    @Test
    void aLockThatATaskMayHoldIsNeitherRemovedNorReported() throws Exception {
        qemu("-incoming defer -status running", "lock: migrate\n");
        assertThat(driver.inspectLock(VM)).isEmpty();
        assertThat(file(VM, "a")).hasContent("lock: migrate\n");

        configure(CT, "lock: migrate\n");
        Process holder = task("vzmigrate");
        assertThat(driver.inspectLock(CT)).isEmpty();
        assertThat(file(CT, "a")).hasContent("lock: migrate\n");

        configure(CT, "lock: snapshot\n");
        holder.destroyForcibly().waitFor();
        assertThat(driver.inspectLock(CT)).contains("snapshot");
        assertThat(file(CT, "a")).hasContent("lock: snapshot\n");
        configure(CT, "lock: mounted\n");
        assertThat(driver.inspectLock(CT)).isEmpty();
    }

    @Test
    void aLockOfAnotherKindIsReportedButNeverRemoved() throws IOException {
        configure(CT, "lock: disk\n");
        assertThat(driver.inspectLock(CT)).contains("disk");
        assertFails(() -> driver.start(CT), "locked");
        assertThat(file(CT, "a")).hasContent("lock: disk\n");
        configure(VM, "lock: suspended\n");
        assertThat(driver.inspectLock(VM)).isEmpty();
        task("move_volume");
        assertThat(driver.inspectLock(CT)).isEmpty();
    }

    @Test
    void aGuestRunsIfItHasItsOwnProcessForMoreThanABackup() throws IOException {
        long pid = qemu("-S", "[snapshot]\nlock: backup\n");
        Files.writeString(root.resolve("run/qemu-server/102.pid"), pid + "\n");
        Files.writeString(root.resolve("run/qemu-server/103.pid"), ID + "\n");
        assertThat(driver.running(List.of(VM, CT, "vm:102", "vm:103", "vm:104")))
                .containsExactly(VM);

        configure(VM, "lock: backup\n");
        task("vzdump");
        assertThat(runs(VM)).isFalse();
        driver.start(VM);
        assertThat(runs(VM)).isTrue();
        assertThat(pid()).isEqualTo(pid);
    }

    @Test
    void failuresOfTheTaskAndOfTheCallerAreReportedWithTheirReason() throws IOException {
        configure(CT, "lock: mounted\n");
        assertFails(() -> driver.start(CT), "cannot start " + CT + " - CT is locked (mounted)");
        assertFails(() -> driver.move(CT, "b", false, Map.of()), "cannot migrate " + CT + " - CT is locked (mounted)");
        giveAway(VM, "");
        assertFails(() -> driver.start(VM), "unable to find configuration file for VM " + ID + " on node 'a'");
        assertFails(() -> driver.start("vm:../1"), "by its number");
        assertThat(driver.supports("vm")).isTrue();
        assertThat(driver(root).supports("vm")).isFalse();
    }

    @Test
    void aLockIsRemovedOnlyAfterItsTaskHasDied() throws Exception {
        configure(VM, "cores: 2\nlock: snapshot\n\n[old]\nlock: backup\n");
        task("vncproxy");
        task("cephdestroyosd");
        Process holder = task("qmsnapshot");
        assertFails(() -> driver.start(VM), "VM is locked (snapshot)");
        holder.destroyForcibly().waitFor();
        driver.start(VM);
        assertThat(runs(VM)).isTrue();
        assertThat(file(VM, "a")).hasContent("cores: 2\n\n[old]\nlock: backup\n");
    }

    @Test
    void aStaleLockDoesNotRefuseAStopButThatOfAnArrivingVmDoes() throws IOException {
        qemu("", "lock: migrate\n");
        driver.stop(VM, OptionalInt.empty());
        qemu("-incoming defer -status running", "lock: migrate\n");
        assertFails(() -> driver.stop(VM, OptionalInt.empty()), "VM is locked (migrate)");
    }

    @Test
    void aBackupOfSeveralGuestsHoldsOnlyTheLocksOfABackup() {
        assertThat(new ProxmoxTask("vzdump", "").mayHold(ID, "backup")).isTrue();
        assertThat(new ProxmoxTask("vzdump", "").mayHold(ID, "migrate")).isFalse();
        assertThat(new ProxmoxTask("vzdump", "7").mayHold(ID, "backup")).isFalse();
    }

    @Test
    void aHibernatedVmKeepsTheLockWithWhichItResumes() throws IOException {
        configure(VM, "lock: suspended\n");
        driver.start(VM);
        assertThat(file(VM, "a")).hasContent("lock: suspended\n");
    }

    @Test
    void theTargetOfADeadMigrationIsReplacedByTheRecoveredGuest() throws IOException {
        long leftover = qemu("-incoming defer", "lock: migrate\n");
        assertThat(runs(VM)).isTrue();
        configure(VM, "");
        assertIsReplaced(leftover);
    }

    @Test
    void theSourceOfADeadMigrationIsReplaced() throws Exception {
        long leftover = qemu("-status postmigrate", "lock: migrate\n");
        Process migration = task("qmigrate");
        assertThat(runs(VM)).isTrue();
        migration.destroyForcibly().waitFor();
        assertIsReplaced(leftover);
    }

    private void assertIsReplaced(long leftover) throws IOException {
        assertThat(runs(VM)).isFalse();
        driver.start(VM);
        assertThat(runs(VM)).isTrue();
        assertThat(pid()).isNotEqualTo(leftover);
    }

    @Test
    void aSecondCopyIsKilledEvenWhileTheRealGuestMigrates() throws IOException {
        configure(VM, "args: -incoming defer -status running\n");
        for (String sid : List.of(VM, CT)) {
            driver.start(sid);
            giveAway(sid, "lock: migrate\n");
            assertThat(runs(sid)).isTrue();
            driver.stop(sid, OptionalInt.empty());
            assertThat(runs(sid)).isFalse();
        }
    }

    @Test
    void theTargetOfAMigrationIsKilledOnlyAfterItsEnd() throws IOException {
        qemu("-incoming defer", "");
        giveAway(VM, "lock: migrate\n");
        assertFails(() -> driver.stop(VM, OptionalInt.empty()), "live migration");
        giveAway(VM, "");
        driver.stop(VM, OptionalInt.empty());
        assertThat(processes.qemu(ID)).isEmpty();
    }

    private long pausedTarget() throws IOException {
        long pid = qemu("-incoming defer -status paused", "");
        giveAway(VM, "lock: migrate\n");
        assertFails(() -> driver.stop(VM, OptionalInt.empty()), "live migration");
        return pid;
    }

    @Test
    void aPausedTargetThatNeverGetsTheFileIsKilled() throws IOException {
        pausedTarget();
        skippedNanos = GuestDriver.HANDOVER_TIME.toNanos();
        driver.stop(VM, OptionalInt.empty());
        assertThat(processes.qemu(ID)).isEmpty();
    }

    @Test
    void aPausedTargetIsReplacedByTheRecoveredGuestButAPausedGuestIsNot() throws IOException {
        long leftover = pausedTarget();
        configure(VM, "args: -incoming defer -status paused\n");
        assertIsReplaced(leftover);
    }

    private String status() throws IOException {
        return new ProxmoxPerl(modules).qemuStatuses(Set.of(ID)).getOrDefault(ID, "");
    }

    private void retainUntilOverdue() {
        driver.retain(VM);
        assertThat(file(VM, "a")).hasContent("lock: migrate\n");
        skippedNanos += GuestDriver.HANDOVER_TIME.toNanos();
        driver.retain(VM);
    }

    @Test
    void aTargetThatGotTheFileBeforeItsSourceDiedIsResumedAndUnlocked() throws IOException {
        long target = qemu("-incoming defer -status paused", "lock: migrate\n");
        retainUntilOverdue();
        assertThat(status()).isEqualTo("running");
        assertThat(pid()).isEqualTo(target);
        assertThat(file(VM, "a")).isEmptyFile();
    }

    @Test
    void aTargetThatWasASecondCopyIsNeverResumed() throws IOException {
        pausedTarget();
        configure(VM, "lock: migrate\n");
        retainUntilOverdue();
        assertThat(processes.qemu(ID)).isEmpty();
    }

    @Test
    void aVmThatArrivedLongAgoStaysPausedAndStopsDespiteAStaleLock() throws IOException {
        qemu("-incoming defer -status paused", "");
        driver.retain(VM);
        configure(VM, "lock: migrate\n");
        retainUntilOverdue();
        assertThat(status()).isEqualTo("paused");
        driver.stop(VM, OptionalInt.empty());
        assertThat(runs(VM)).isFalse();
    }

    @Test
    void aHangingReplicationIsKilledBeforeTheStartWithoutItsRollback() throws Exception {
        Process receiver = helper(
                "pvesm import tank:vm-" + ID + "-disk-0 zfs -", "system('echo; exec sleep 60'); mkdir 'rolled-back'");
        Process other = helper("zfs recv -F tank/vm-" + ID + "0-disk-0", "print $/; sleep 60");
        driver.start(VM);
        assertThat(receiver.waitFor()).isEqualTo(128 + 9);
        assertThat(root.resolve("rolled-back")).doesNotExist();
        assertThat(other.isAlive()).isTrue();
    }

    private static Resource checked(String sid, String check) {
        return Resource.of(
                Section.of(ServiceIds.type(sid), ID).with("check", check).with("check-timeout", "1"), "a");
    }

    /** Sends a command to the monitor of the real QEMU. */
    private void monitor(String command) throws Exception {
        Process client = helper("monitor", """
                use IO::Socket::UNIX; my $qmp = IO::Socket::UNIX->new(Peer => 'run/qemu-server/%s.qmp') or die;
                print $qmp q({"execute": "qmp_capabilities"} {"execute": "human-monitor-command", "arguments": {"command-line": "%s"}});
                my $answers = 0; $answers += <$qmp> =~ /return/ while $answers < 2; print $/""".formatted(ID, command));
        assertThat(client.waitFor()).isZero();
    }

    /** Returns the first look without a brake, since any process may be in an uninterruptible sleep for a moment. */
    private GuestActivity calmActivity(Resource resource, long formerIo) {
        GuestActivity activity = driver.activity(resource, formerIo);
        return activity.brake().contains("waits for the kernel") ? calmActivity(resource, formerIo) : activity;
    }

    @Test
    void theBrakesHoldARealQemuThatIsPausedLockedWritingOrWithoutStorage() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/bin", "qemu-system-x86_64")) && Files.exists(Path.of("/usr/bin/qemu-io")));
        Path disk = Files.write(
                Files.createDirectories(root.resolve("mnt/pve/nas")).resolve("disk.raw"), new byte[3 << 20]);
        String text = "tags: real\nscsi0: nas:disk.raw,size=3M\nide2: none,media=cdrom\n";
        // No firmware reads from this drive, because it has no device.
        configure(
                VM,
                text + "args: -m 16 -drive if=none,id=d,format=raw,file=" + disk
                        + " -chardev socket,id=qga0,server=on,wait=off,path=" + processes.agentSocket(ID)
                        + " -device virtio-serial -device virtserialport,chardev=qga0,name=org.qemu.guest_agent.0\n");
        driver.start(VM);
        Resource vm = checked(VM, "agent");
        for (int i = 0; i < 4; i++) {
            assertThat(driver.check(vm)).get().asString().startsWith("the guest agent does not answer");
        }
        long io = calmActivity(vm, GuestActivity.UNKNOWN_IO).io();
        assertThat(calmActivity(vm, io)).isEqualTo(new GuestActivity("", io));

        monitor("qemu-io d \\\"aio_write 0 512\\\"");
        monitor("stop");
        assertThat(driver.activity(vm, io).brake()).isEqualTo("QEMU has the status 'paused'");
        monitor("cont");
        long later = calmActivity(vm, io).io();
        assertThat(later).isGreaterThan(io);

        Files.delete(disk);
        assertThat(calmActivity(vm, later).brake())
                .isEqualTo("its storage is unreachable: nas:disk.raw cannot be read");
        configure(VM, "lock: migrate\n" + text);
        assertThat(driver.inspectLock(VM)).isEmpty();
        task("vzdump");
        assertThat(driver.activity(vm, later).brake()).contains("a task");
        configure(VM, "lock: backup\n" + text);
        assertThat(driver.activity(vm, later).brake()).isEqualTo("it has the lock 'backup'");
    }

    @Test
    void onlyTheAnswerToThisPingCountsAndAVmWithoutAnAgentIsNotJudged() throws IOException {
        qemu("", "");
        assertFails(() -> driver.check(checked(VM, "agent")), "enable the guest agent");
        agent("""
                my $client = $server->accept; my ($old) = <$client> =~ /(\\d+)/; print $client qq({"return": ${old}0}\\n);
                select undef, undef, undef, 0.05 until -e 'go';
                print $client 'x' x 9000, qq(\\xff{"return": $old}\\n); <$client>;
                while (my $next = $server->accept) { my ($id) = <$next> =~ /(\\d+)/; print $next qq({"return": $id}\\n) }""");
        GuestAgent agent = new GuestAgent();
        assertThat(agent.ping(processes.agentSocket(ID), Duration.ofSeconds(2))).isPresent();
        Files.createFile(root.resolve("go"));
        assertThat(agent.ping(processes.agentSocket(ID), Duration.ofMinutes(1))).isEmpty();
    }

    /** Runs a script that has the agent's socket in {@code $server}. */
    private Process agent(String script) throws IOException {
        return helper("agent", """
                use IO::Socket::UNIX; $SIG{PIPE} = 'IGNORE';
                my $server = IO::Socket::UNIX->new(Local => 'run/qemu-server/%s.qga', Listen => 5) or die; print $/;
                """.formatted(ID) + script);
    }

    /** QEMU accepts no connection while Proxmox VE holds one for a freeze, and later passes on all that the next one has sent. */
    @Test
    void aPingThatIsGivenUpLeavesNoRequestForTheGuest() throws IOException {
        qemu("", "");
        Process qemu = agent("<STDIN>; my $client = $server->accept; print '[', <$client>, ']'");
        assertThat(driver.check(checked(VM, "agent"))).isPresent();
        // The second ping ends after the first one has closed its connection.
        assertThat(driver.check(checked(VM, "agent"))).isPresent();
        qemu.getOutputStream().close();
        assertThat(qemu.getInputStream()).hasContent("[ ]");
    }

    @Test
    void aGuestWithALockOrATaskIsNotPinged() throws IOException {
        qemu("", "lock: backup\n");
        assertThat(driver.check(checked(VM, "agent"))).isEmpty();
        configure(VM, "");
        long pid = task("qmsnapshot").pid();
        long ticks = ProcStat.read(Path.of("/proc/" + pid)).orElseThrow().startTicks();
        Path list = Files.createDirectories(root.resolve("var/log/pve/tasks")).resolve("active");
        Files.writeString(list, "UPID:a:%08X:%08X:1:qmsnapshot:%s:root@pam: 0\n".formatted(pid, ticks, ID));
        assertThat(driver.check(checked(VM, "agent"))).isEmpty();
        Files.writeString(list, "UPID:a:%08X:%08X:1:qmsnapshot:%s:root@pam: 0\n".formatted(pid, ticks + 1, ID));
        assertFails(() -> driver.check(checked(VM, "agent")), "enable the guest agent");
    }

    @Test
    void aContainerIsJudgedByItsProcessesAndAHangingReadIsNotRepeated() throws Exception {
        Path group = Files.createDirectories(root.resolve("sys/fs/cgroup/lxc/" + ID));
        Path thread = Files.createDirectories(root.resolve("proc/7/task/8"));
        Files.writeString(group.resolve("cgroup.events"), "frozen 0\n");
        Files.writeString(group.resolve("cgroup.procs"), "7\n9\n");
        Files.writeString(thread.resolve("stat"), "8 (a) D b) S 1\n");
        Files.writeString(
                root.resolve("proc/7/io"), "rchar: 900\nread_bytes: 10\nwrite_bytes: 5\ncancelled_write_bytes: 1\n");
        configure(CT, "rootfs: size=8G,volume=" + root + "\n[old]\nmp0: /gone,mp=/a\n");
        // This module stands for a mount that hangs until the file is there.
        Path hanging = Files.createDirectories(root.resolve("hanging/PVE"));
        Files.writeString(hanging.resolve("Storage.pm"), "1;");
        Files.writeString(
                hanging.resolve("Cluster.pm"),
                "sub PVE::Cluster::cfs_update { for (1 .. 60) { -e '" + root + "/back' or sleep 1 } } 1;");
        GuestFiles files = new GuestFiles("a", new PveMount(new LinuxMountPoint(root.resolve("etc/pve"))));
        ProxmoxPerl perl = new ProxmoxPerl(modules);
        RestartBrakes brakes =
                new RestartBrakes(files, perl, processes, new GuestVolumes(perl, Duration.ofMinutes(1)), root);
        assertThat(brakes.examine(CT, false, 15)).isEqualTo(new GuestActivity("", 15));
        Files.writeString(thread.resolve("stat"), "8 (a) D 1\n");
        assertThat(brakes.examine(CT, false, 15).brake()).startsWith("its process 7 waits");
        Files.writeString(group.resolve("cgroup.events"), "frozen 1\n");
        assertThat(brakes.examine(CT, false, 15).brake()).isEqualTo("it is paused");

        GuestVolumes volumes = new GuestVolumes(new ProxmoxPerl(root.resolve("hanging")), Duration.ofSeconds(1));
        assertThat(volumes.problem(CT, "")).contains("a read has not ended within 1 s");
        assertThat(volumes.problem(CT, "")).contains("an earlier read still hangs");
        Files.createFile(root.resolve("back"));
        while (volumes.problem(CT, "").isPresent()) {
            Thread.sleep(50);
        }
    }

    @Test
    void aGuestInheritsNothingFromTheManager() throws IOException {
        Path score = Path.of("/proc/self/oom_score_adj");
        String before = Files.readString(score);
        // Anybody may raise the score, but a sandbox that has raised it already may forbid 0.
        Files.writeString(score, "1000");
        try {
            driver.start(VM);
        } finally {
            Files.writeString(score, before);
        }
        Path qemu = Path.of("/proc/" + pid());
        if (Integer.parseInt(before.strip()) <= 0) {
            assertThat(qemu.resolve("oom_score_adj")).hasContent("0");
        }
        assertThat(qemu.resolve("coredump_filter")).hasContent("00000033");
        assertThat(qemu.resolve("limits")).content().containsPattern("Max open files +1024 ");
        assertThat(qemu.resolve("status")).content().containsPattern("SigBlk:\\s+0+\n");
        assertThat(qemu.resolve("environ")).content().matches("((PATH|LANG)=[^\0]*\0)+");
    }
}
