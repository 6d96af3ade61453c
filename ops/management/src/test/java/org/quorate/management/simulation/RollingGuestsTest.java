package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.RollingScenarios.reboot;
import static org.quorate.management.simulation.RollingScenarios.restart;
import static org.quorate.management.simulation.RollingScenarios.runUntil;
import static org.quorate.management.simulation.RollingScenarios.start;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.rolling.RollingOperation.Resumption;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.rolling.state.RollingStep;

/** Tests how a rolling operation treats the guests of Proxmox VE, under a master that behaves as Proxmox's does. */
class RollingGuestsTest extends RollingTestBase {
    private static final String STORAGES = """
            dir: local
            \tpath /var/lib/vz
            dir: san
            \tshared 1
            nfs: nas
            \tpath /mnt/pve/nas
            """;

    /** Makes this the only HA service, on a. */
    private void onlyService(String sid, String config) {
        ManagerStatus status = ha();
        status.services.clear();
        status.services.put(sid, new ServiceEntry(ServiceState.STARTED, "a", "uid"));
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        write("ha/rules.cfg", "");
        write(
                sid.startsWith("systemd") ? "ha/quorate-resources.cfg" : "ha/resources.cfg",
                sid.replace(":", ": ") + '\n');
        write("storage.cfg", STORAGES);
        write("mapping/pci.cfg", "gpu\n\tlive-migration-capable 1\n\tmap node=a\n\nnic\n\tmap node=a\n");
        if (!config.isEmpty()) {
            write(PveStore.guestPath(sid, "a"), config.replace('|', '\n') + '\n');
        }
    }

    private void change(Consumer<ManagerStatus> edit) {
        ManagerStatus status = ha();
        edit.accept(status);
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
    }

    private static ServiceEntry displacedFromA(ServiceState state, String node) {
        ServiceEntry entry = new ServiceEntry(state, node, "uid");
        entry.maintenanceNode = "a";
        return entry;
    }

    private void runFor(int seconds) {
        long until = cluster.now().getEpochSecond() + seconds;
        runUntil(cluster, () -> cluster.now().getEpochSecond() > until);
    }

    private void runOutsideHa(String node, int id, String config) {
        write(PveStore.guestPath("vm:" + id, node), config);
        startQemu(node, id);
    }

    private void startQemu(String node, int id) {
        cluster.node(node).put("/run/qemu-server/" + id + ".pid", id + "\n");
        cluster.node(node).put("/proc/" + id + "/cmdline", "kvm\0-pidfile\0/var/run/qemu-server/" + id + ".pid\0");
    }

    private void stopQemu(String node, int id) {
        cluster.node(node).put("/proc/" + id + "/cmdline", "");
    }

    private void beginTask(String node, String type, String id) {
        cluster.node(node)
                .put(
                        "/var/log/pve/tasks/active",
                        "UPID:%s:0000002A:00000007:6B3A5C7E:%s:%s:root@pam: 0\n".formatted(node, type, id));
        cluster.node(node).put("/proc/42/stat", "42 (task UPID) S" + " 0".repeat(18) + " 7 0\n");
    }

    /** Another process gets the task's id. */
    private void endTask(String node) {
        cluster.node(node).put("/proc/42/stat", "42 (sh) S" + " 0".repeat(18) + " 8 0\n");
    }

    private static RollingPlan rebootStoppingGuests(String... nodes) {
        return new RollingPlan(List.of(nodes), List.of(), true, "", "", true, true, 600);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ct:201; rootfs: nas:201/a.raw|mp0: /mnt/nas/media,mp=/media; mp0 (/mnt/nas/media,mp=/media) is a bind or device
            ct:201; mp3: mp=/d,volume=/dev/sdb,shared=0; mp3 (mp=/d,volume=/dev/sdb,shared=0) is a bind or device
            ct:201; lock: mounted; run 'pct unlock 201'
            vm:104; ide2: local:iso/tools.iso,media=cdrom; ide2 (local:iso/tools.iso,media=cdrom) has an ISO
            vm:104; ide2: cdrom,media=cdrom; is a device or file of the host
            vm:104; scsi1: /dev/disk/by-id/x,size=1G; is a device or file of the host
            vm:104; usb0: mapping=stick; usb0 (mapping=stick) rules out
            vm:104; hostpci0: mapping=nic; rules out
            vm:104; hostpci0: 0000:01:00; rules out
            vm:104; serial0: /dev/ttyS0; rules out
            vm:104; virtiofs0: share; rules out
            vm:104; amd-sev: std; rules out
            vm:104; lock: migrate; it has the lock 'migrate', and no task runs
            """)
    void aGuestThatCannotMigrateIsRefusedBeforeAnythingMoves(String sid, String config, String reason) {
        onlyService(sid, config);
        refused(start(cluster, rebootWithoutPreflight("a")), reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ct:201; rootfs: nas:201/a.raw|mp0: /mnt/nas/media,mp=/media,shared=1|dev0: /dev/net/tun
            vm:104; ide0: none,media=cdrom|ide1: local:104/vm-104-cloudinit.qcow2,media=cdrom|ide2: nas:iso/a.iso,media=cdrom
            vm:104; ide2: san:iso/a.iso,media=cdrom|usb0: host=spice|usb1: spice,usb3=1|serial0: socket|hostpci0: mapping=gpu
            vm:104; name: web|[old]|lock: snapshot|ide2: local:iso/tools.iso,media=cdrom
            """)
    void aGuestThatCanMigrateIsMoved(String sid, String config) {
        onlyService(sid, config);
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.DONE, "");
    }

    @Test
    void aReplicationThatIsBeingRemovedIsRefused() {
        write("replication.cfg", "local: 5000-0\n\tremove_job full\n\nlocal: 500-1\n\tremove_job full\n");
        refused(start(cluster, reboot("a")), "its replication job 500-1 is marked for removal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no tunnel", ""})
    void theFirstFailedMovePausesAndLetsTheGuestRunWhereItIs(String cause) {
        onlyService("ct:201", "cores: 1");
        cluster.refusedMoves.put("ct:201", cause);
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(
                Status.PAUSED,
                "ct:201 has failed to move from node 'a': "
                        + (cause.isEmpty() ? "the journal" : "no tunnel (task UPID:a:"));
        runUntil(cluster, () -> ha().services.get("ct:201").running);
        assertThat(ha().isMaintenanceRequested("a")).isFalse();
        assertThat(jobs("a").begun).isEmpty();

        cluster.refusedMoves.clear();
        completesAfter(Resumption.DEFAULT);
    }

    @Test
    void aFailureThatOnlyQuoratesMasterRemembersPausesToo() {
        succeeds(start(cluster, reboot("a")));
        runToHaCommand();
        ManagerStatus status = ha();
        status.services.get("vm:500").failedMove =
                new FailedMove("b", cluster.now().getEpochSecond() + 1, 1, "VM is locked");
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        cluster.advance(Duration.ofSeconds(5));
        assertThat(state().status()).isEqualTo(Status.PAUSED);
        assertThat(state().reason()).contains("vm:500 has failed to move from node 'a': VM is locked");
    }

    @Test
    void aMoveThatFailsAfterAnAbortEndsTheMaintenance() {
        onlyService("ct:201", "cores: 1");
        cluster.refusedMoves.put("ct:201", "no tunnel");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        runToHaCommand();
        abort();
        runUntil(cluster, () -> state().leftInMaintenance().isEmpty());
        runUntil(cluster, () -> ha().services.get("ct:201").running);
        assertThat(state().status()).isEqualTo(Status.ABORTED);
        assertThat(state().reason()).contains("no tunnel");
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "aborted", "resumed"})
    void theVmsThatHaveLeftAContainerBehindAreCalledBack(String then) {
        onlyService("ct:201", "cores: 1");
        ManagerStatus status = ha();
        List<String> vms = List.of("vm:104", "vm:105");
        for (String vm : vms) {
            status.services.put(vm, new ServiceEntry(ServiceState.STARTED, "a", "uid"));
            write(PveStore.guestPath(vm, "a"), "cores: 1\n");
        }
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        write("ha/resources.cfg", "ct: 201\n\nvm: 104\n\nvm: 105\n");
        write("ha/rules.cfg", "resource-affinity: app\n\taffinity positive\n\tresources ct:201,vm:104,vm:105\n");
        cluster.refusedMoves.put("ct:201", "no tunnel");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.PAUSED, "ct:201 has failed to move");
        assertThat(ha().servicesOn("b")).containsOnlyKeys(vms);
        if (then.equals("aborted")) {
            abort();
        } else if (then.equals("resumed")) {
            succeeds(RollingScenarios.resume(cluster, Resumption.DEFAULT));
        }
        runUntil(cluster, () -> ha().servicesOn("a").keySet().containsAll(vms));
        assertThat(ha().isMaintenanceRequested("a")).isFalse();
    }

    @Test
    void aMaintenanceThatTheOperatorBeginsRightAfterAFailedDrainStays() {
        onlyService("ct:201", "cores: 1");
        cluster.refusedMoves.put("ct:201", "no tunnel");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.PAUSED, "ct:201 has failed to move");
        FakeHaMaster.round(cluster);
        change(status -> status.maintenanceRequests.put("a", true));
        abort();
        runFor(60);
        assertThat(ha().isMaintenanceRequested("a")).isTrue();
        assertThat(state().leftInMaintenance()).isEmpty();
    }

    @Test
    void aResumeThatCannotBeginTheMaintenanceDoesNotOwnTheOperatorsNextOne() {
        onlyService("ct:201", "cores: 1");
        cluster.refusedMoves.put("ct:201", "no tunnel");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.PAUSED, "ct:201 has failed to move");
        runFor(30);
        write(PveStore.guestPath("ct:201", "a"), "lock: mounted\n");
        succeeds(RollingScenarios.resume(cluster, Resumption.DEFAULT));
        ends(Status.PAUSED, "pct unlock 201");
        runFor(60);

        write(PveStore.guestPath("ct:201", "a"), "cores: 1\n");
        cluster.refusedMoves.clear();
        change(status -> status.maintenanceRequests.put("a", true));
        completesAfter(Resumption.DEFAULT);
        assertThat(ha().isMaintenanceRequested("a")).isTrue();
    }

    @Test
    void aMoveThatFailsInTheOperatorsMaintenancePausesAndLeavesThatMaintenance() {
        onlyService("ct:201", "cores: 1");
        cluster.refusedMoves.put("ct:201", "no memory");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.PAUSED, "no memory");
        runFor(30);
        cluster.refusedMoves.put("ct:201", "no tunnel");
        change(status -> status.maintenanceRequests.put("a", true));
        succeeds(RollingScenarios.resume(cluster, Resumption.DEFAULT));
        ends(Status.PAUSED, "ct:201 has failed to move from node 'a': no tunnel");
        assertThat(state().reason()).contains("node-maintenance disable a");
        runFor(60);
        assertThat(ha().isMaintenanceRequested("a")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            vm:104; true; node 'a' is in HA maintenance again, because the master kept ct:202 stopped
            ct:201; false; the master keeps ct:202 stopped while it repeats the move to node 'a'
            """)
    void aContainerThatCannotReturnAfterAFailedDrainIsNoticed(String stuck, boolean isRescued, String reason) {
        onlyService(stuck, "cores: 1");
        change(status -> status.services.put("ct:202", new ServiceEntry(ServiceState.STARTED, "a", "uid")));
        write(PveStore.guestPath("ct:202", "a"), "cores: 1\n");
        write("ha/resources.cfg", stuck.replace(":", ": ") + "\n\nct: 202\n");
        cluster.refusedMoves.put(stuck, "no tunnel");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.PAUSED, stuck + " has failed to move");
        cluster.refusedMoves.put("ct:202", "no tunnel");
        cluster.preferredNode = "a";
        abort();
        runFor(120);
        assertThat(state().reason()).containsOnlyOnce(reason);
        assertThat(ha().isMaintenanceRequested("a")).isEqualTo(isRescued);
        assertThat(ha().services.get(isRescued ? "ct:202" : stuck).running).isTrue();
    }

    @Test
    void aGroupIsCalledBackOnlyWhenItsVmsHaveArrived() throws IOException {
        onlyService("ct:201", "cores: 1");
        write("ha/resources.cfg", "ct: 201\n\nvm: 104\n\nvm: 105\n");
        write("ha/rules.cfg", "resource-affinity: app\n\taffinity positive\n\tresources ct:201,vm:104,vm:105\n");
        change(status -> {
            status.nodes.put("a", NodeState.ONLINE);
            status.services.put("vm:104", displacedFromA(ServiceState.STARTED, "b"));
            status.services.put("vm:105", displacedFromA(ServiceState.MIGRATE, "a"));
            status.services.get("vm:105").target = "b";
        });
        assertThat(HaDrain.read(cluster.node("a").inspector()).orElseThrow().partedFrom("a"))
                .isEmpty();

        change(status -> status.services.put("vm:105", displacedFromA(ServiceState.STARTED, "b")));
        assertThat(HaDrain.read(cluster.node("a").inspector()).orElseThrow().partedFrom("a"))
                .containsExactly("vm:104", "vm:105");
    }

    @Test
    void aGroupThatAnEarlierMaintenanceHasLeftAwayStaysThere() {
        onlyService("vm:104", "cores: 1");
        for (String sid : List.of("ct:301", "ct:302")) {
            change(status -> status.services.put(sid, displacedFromA(ServiceState.STARTED, "b")));
            write(PveStore.guestPath(sid, "b"), "cores: 1\n");
        }
        write("ha/resources.cfg", "vm: 104\n\nct: 301\n\nct: 302\n");
        write("ha/rules.cfg", "resource-affinity: app\n\taffinity positive\n\tresources ct:301,ct:302\n");
        assertThat(start(cluster, rebootWithoutPreflight("a"))).isTrue();
        ends(Status.DONE, "");
        assertThat(cluster.transcript).noneMatch(line -> line.contains("ct:30"));
        assertThat(ha().servicesOn("b")).containsKeys("ct:301", "ct:302");
    }

    @Test
    void aGuestThatTheMasterHoldsBackInTheOperatorsMaintenancePausesAndIsTriedAgainOnResume() {
        onlyService("ct:201", "cores: 1");
        ManagerStatus status = ha();
        status.masterNode = "b";
        status.maintenanceRequests.put("a", true);
        status.services.get("ct:201").failedMove =
                new FailedMove("b", cluster.now().getEpochSecond() - 60, 3, "no tunnel");
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.PAUSED, "ct:201 is still on the node, because its move to b has failed: no tunnel");
        abort();
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        ends(Status.PAUSED, "ct:201 is still on the node, because its move to b has failed: no tunnel");
        completesAfter(Resumption.DEFAULT);
        assertThat(ha().isMaintenanceRequested("a")).isTrue();
    }

    @Test
    void anAbortJustAfterTheEndOfTheMaintenanceStillLooksAfterTheReturn() {
        onlyService("ct:201", "cores: 1");
        cluster.preferredNode = "a";
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        runTo(RollingStep.REBOOT);
        cluster.refusedMoves.put("ct:201", "no tunnel");
        runToHaCommand();
        abort();
        runUntil(cluster, () -> state().reason().contains("node 'a' is in HA maintenance again"));
    }

    @Test
    void aFailedMoveBackGivesTheCauseFromTheOtherNode() {
        succeeds(start(cluster, reboot("a")));
        runTo(RollingStep.REBOOT);
        cluster.refusedMoves.put("vm:500", "no memory");
        ends(Status.PAUSED, "vm:500 has failed to move from node 'b': no memory");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aContainerThatARuleKeepsPullingBackIsNotLeftStopped(boolean isAborted) {
        onlyService("ct:201", "cores: 1");
        cluster.preferredNode = "a";
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        runTo(RollingStep.REBOOT);
        cluster.refusedMoves.put("ct:201", "no tunnel");
        ends(Status.PAUSED, "ct:201 has failed to move from node 'b'");
        if (isAborted) {
            abort();
        }
        runUntil(cluster, () -> ha().services.get("ct:201").running);
        assertThat(state().reason()).contains("node 'a' is in HA maintenance again");
        assertThat(state().position().ownsMaintenance()).isTrue();
    }

    @Test
    void aFailedMoveBetweenOtherNodesDoesNotUndoTheDrain() {
        ManagerStatus status = ha();
        ServiceEntry other = new ServiceEntry(ServiceState.STARTED, "c", "other");
        other.failedMove = new FailedMove("b", cluster.now().getEpochSecond() + 600, 1, "no tunnel");
        status.services.put("vm:700", other);
        write(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
        write("ha/resources.cfg", "vm: 500\n\nvm: 700\n");
        succeeds(start(cluster, rebootWithoutPreflight("a")));
        runTo(RollingStep.REBOOT);
        assertThat(ha().servicesOn("a")).isEmpty();
    }

    @Test
    void aGuestThatWouldNoLongerStartAgainNeedsAResume() {
        runOutsideHa("c", 105, "onboot: 1\n");
        succeeds(start(cluster, rebootStoppingGuests("b", "c")));
        write(PveStore.guestPath("vm:105", "c"), "cores: 1\n");
        ends(Status.PAUSED, "vm:105 is shut down by the reboot of c, and stays off");
    }

    @Test
    void aStartOfTheGuestsThatHangsCanBeSkipped() {
        runOutsideHa("c", 105, "onboot: 1\n");
        jobs("c").isStartingGuests = true;
        succeeds(start(cluster, rebootStoppingGuests("c")));
        ends(Status.PAUSED, "pve-guests.service is still starting");
        completesAfter(Resumption.SKIP);
    }

    @Test
    void aRestartThatAnOlderReleaseHasPlannedStillDrains() {
        succeeds(start(cluster, restart("a")));
        write("priv/rolling-details.json", "");
        runTo(RollingStep.RESTART);
        assertThat(ha().servicesOn("a")).isEmpty();
    }

    @Test
    void aGuestThatCanNoLongerMigrateIsNotMovedBack() {
        succeeds(start(cluster, reboot("a")));
        runTo(RollingStep.REBOOT);
        write(PveStore.guestPath("vm:500", "b"), "ide2: local:iso/a.iso,media=cdrom\n");
        ends(Status.PAUSED, "vm:500 cannot migrate from node 'b'");
        assertThat(ha().isMaintenanceRequested("a")).isTrue();
    }

    @Test
    void aBackupIsAwaitedBeforeTheDrainAndBeforeTheReturn() {
        beginTask("a", "vzdump", "");
        write(PveStore.guestPath("vm:500", "a"), "lock: backup\n");
        assertThat(start(cluster, reboot("a"))).isTrue();
        assertThat(cluster.transcript).contains("a: a first waits for its tasks: vzdump.");
        waitsFor("the task vzdump on node 'a'");
        assertThat(ha().isMaintenanceRequested("a")).isFalse();
        write(PveStore.guestPath("vm:500", "a"), "cores: 1\n");
        endTask("a");

        runTo(RollingStep.REBOOT);
        beginTask("b", "vzdump", "500");
        runTo(RollingStep.RETURN);
        waitsFor("the task vzdump 500 on node 'b'");
        endTask("b");
        ends(Status.DONE, "");
    }

    @Test
    void aRestartWaitsForAMigrationAnywhereButNotForAConsole() {
        beginTask("b", "vncshell", "");
        beginTask("c", "qmigrate", "100");
        succeeds(start(cluster, restart("b")));
        waitsFor("the task qmigrate 100 on node 'c'");
        endTask("c");
        ends(Status.DONE, "");
    }

    @Test
    void thePlanListsEveryInterruption() {
        onlyService("ct:201", "cores: 1");
        runOutsideHa("b", 105, "onboot: 1\n");
        runOutsideHa("b", 106, "cores: 1\n");
        assertThat(start(cluster, rebootStoppingGuests())).isTrue();
        assertThat(cluster.transcript)
                .contains(
                        "a: ct:201 is stopped and started to leave a, and again to return",
                        "a: vm:105 is shut down by the reboot of b, and starts again",
                        "a: vm:106 is shut down by the reboot of b, and stays off, because it lacks onboot");
        jobs("b").atShutdown = () -> stopQemu("b", 106);
        ends(Status.DONE, "");
    }

    @Test
    void anInterruptionThatThePlanDidNotListNeedsAResume() {
        succeeds(start(cluster, rebootStoppingGuests("b", "c")));
        runOutsideHa("c", 107, "onboot: 1\n");
        ends(Status.PAUSED, "vm:107 is shut down by the reboot of c");
        assertThat(jobs("c").begun).isEmpty();
        completesAfter(Resumption.DEFAULT);
    }

    @Test
    void aTurnEndsOnlyWhenTheGuestsOutsideHaRunAgain() {
        runOutsideHa("c", 104, "onboot: 1\n");
        runOutsideHa("c", 106, "onboot: 1\n");
        jobs("c").atShutdown = () -> {
            List.of(104, 106).forEach(id -> stopQemu("c", id));
            jobs("c").isStartingGuests = true;
        };
        succeeds(start(cluster, rebootStoppingGuests("c", "b")));
        runTo(RollingStep.RETURN);
        waitsFor("pve-guests.service is still starting");

        startQemu("c", 106);
        FakeHaMaster.failTask(cluster.node("c"), "qmstart", "vm:104", "TASK ERROR: the ISO does not exist\n");
        jobs("c").isStartingGuests = false;
        ends(Status.PAUSED, "vm:104 ran on node 'c' before its turn, and does not run now: the ISO does not exist");
        assertThat(state().reason()).doesNotContain("vm:106");
        assertThat(jobs("b").begun).isEmpty();
        completesAfter(Resumption.SKIP);
    }

    @Test
    void aRestartMovesNoGuestNotEvenOneThatCannotMigrate() {
        onlyService("ct:201", "mp0: /mnt/nas/media,mp=/media");
        cluster.refusedMoves.put("ct:201", "it must not even be tried");
        assertThat(start(cluster, restart())).isTrue();
        assertThat(cluster.transcript)
                .contains("a: ct:201 keeps running on the node")
                .noneMatch(line -> line.contains("is stopped"));
        ends(Status.DONE, "");
        assertThat(jobs("a").begun).containsExactly("restart-0");
        assertThat(ha().maintenanceRequests).isEmpty();
    }

    @Test
    void aRestartDrainsOnRequestAndForHooks() {
        onlyService("ct:201", "mp0: /mnt/nas/media,mp=/media");
        RollingPlan plain = new RollingPlan(List.of("a"), List.of(), false, "", "", false, true, 600);
        refused(start(cluster, plain, RollingDetails.of("", true, false)), "ct:201 cannot migrate");
        refused(
                start(cluster, new RollingPlan(List.of("a"), List.of(), false, "x", "", false, true, 600)),
                "ct:201 cannot migrate");
    }

    @Test
    void aRestartDrainsAUnitThatWouldStopWithTheDaemons() {
        write("ha/resources.cfg", "");
        onlyService("systemd:a\\x2db.service", "");
        jobs("a").dependents.put("pve-cluster", "helper.service corosync-qdevice.service");
        jobs("a").dependents.put("helper.service", "\"a\\\\x2db.service\"");
        refused(start(cluster, restart("a")), "can take systemd:a\\x2db.service from node 'a'");
    }
}
