package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.DB;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Tests addresses, OCF resources, and the properties that only Quorate has. */
class HaServiceOptionsTest {
    private static final String UNITS = "ha/quorate-resources.cfg";
    private static final String OPTIONS = "ha/quorate.cfg";
    private static final String FILESYSTEM = "add ocf:data --agent heartbeat:Filesystem";

    private final HaFixture cluster;

    HaServiceOptionsTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
    }

    @Test
    void theNewTypesAreStoredAndListed() throws IOException {
        cluster.output("add ip:fd00::5 --interface vmbr0");
        cluster.output(FILESYSTEM + " --params 'device=/dev/sdb directory=\"/srv/a b\"'");
        cluster.output("set " + WEB + " --after ip:fd00::5,ocf:data --check tcp:80 --check-timeout 2");

        assertThat(cluster.read(UNITS))
                .contains("ip: fd00::5\n\tinterface vmbr0\n", "\tafter ip:fd00::5,ocf:data\n\tcheck tcp:80\n");
        assertThat(cluster.output("config --type ocf"))
                .isEqualTo(
                        "ocf:data\n\tagent heartbeat:Filesystem\n\tparams device=/dev/sdb directory=\"/srv/a b\"\n\n");
        assertThat(cluster.output("config --type systemd --json"))
                .contains(
                        "\"on_isolation\":\"auto\"",
                        "\"check\":\"tcp:80\",\"check_interval\":10,\"check_timeout\":2,\"check_failures\":3")
                .contains("\"after\":[\"ip:fd00::5\",\"ocf:data\"]");
        assertThat(cluster.output("status")).contains("service ip:fd00::5 (---, queued)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            add ip:10.0.0.5/24 | without a prefix length
            add ip:fd00:0::5 | write the address as fd00::5
            add ip:10.0.0.5 --on-isolation freeze | only a unit or a guest can be paused
            add ip:10.0.0.5 --params a=b | only resources of the type ocf have it
            add ocf:data | needs --agent
            add ocf:data --agent heartbeat:Missing | /usr/lib/ocf/resource.d/heartbeat/Missing is not an executable file
            add ocf:data --agent ../../bin:sh | is not the name of an agent
            add vm:100 --check tcp:22 | this would test the node, not the guest
            add ct:200 --check agent | only a VM has a guest agent
            set systemd:web.service --check agent | only a VM has a guest agent
            add vm:100 --failure-timeout 5 | only resources of the type systemd or ip or ocf have it
            set systemd:web.service --interface eth0 | only resources of the type ip have it
            set systemd:web.service --check ping | is not a check
            set systemd:web.service --check-timeout 601 | from 1 to 600
            set systemd:web.service --after vm:100 | a guest cannot be a prerequisite
            set systemd:web.service --after ip:10.0.0.5 | is not an HA resource
            set systemd:web.service --after systemd:web.service | after itself
            set systemd:web.service --after systemd:db.service --on-isolation freeze | only if each of its prerequisites
            """)
    void aRefusalSaysWhyAndChangesNothing(String line, String reason) throws IOException {
        String before = cluster.read(UNITS);

        assertThat(cluster.refusal(line)).contains(reason);
        assertThat(cluster.read(UNITS)).isEqualTo(before);
    }

    @Test
    void theAddressOfANodeIsRefused() throws IOException {
        cluster.write(
                "corosync.conf",
                "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: node2\nring1_addr: 10.1.0.2\n}\n}\n");
        cluster.write(".members", cluster.read(".members").replace("\"id\": 3", "\"ip\": \"10.0.0.3\", \"id\": 3"));

        assertThat(cluster.refusal("add ip:10.1.0.2")).contains("is a ring address of node 'node2'");
        assertThat(cluster.refusal("add ip:10.0.0.3")).contains("is the address of node 'node3'");
        assertThat(cluster.output("add ip:10.0.0.4 --dry-run")).contains("ip:10.0.0.4: start on node2");
    }

    @Test
    void theOnlyAddressOfANodeInASubnetFloatsOnlyOnANamedInterface() {
        cluster.addresses = (node, _) -> node.equals("node3");

        assertThat(cluster.refusal("add ip:10.9.0.3")).contains("is the only address of node 'node3'");
        cluster.output("add ip:10.9.0.3 --interface eth2");
    }

    @Test
    void aNodeThatCannotBeAskedAboutAnAddressCausesAWarning() throws IOException {
        cluster.setMembers(true, false);
        cluster.addresses = (_, _) -> {
            throw new IOException("not implemented");
        };

        HaFixture.Result result = cluster.run("add ip:10.9.0.3");

        assertThat(result.status()).isZero();
        assertThat(result.err()).contains("node2, which could not be asked").doesNotContain("belong to node3");
    }

    @Test
    void aPrerequisiteCannotBeRemovedOrCloseACycleOrRuleOutAPause() {
        cluster.output("set " + DB + " --on-isolation freeze");
        cluster.output("set " + WEB + " --after " + DB + " --on-isolation freeze");

        assertThat(cluster.refusal("remove " + DB)).contains("is a prerequisite of " + WEB);
        assertThat(cluster.refusal("set " + DB + " --after " + WEB)).contains("would have a cycle");
        assertThat(cluster.refusal("set " + DB + " --delete on-isolation"))
                .contains("'" + WEB + "' can have on-isolation freeze only");
        cluster.output("set " + WEB + " --delete after");
        cluster.output("remove " + DB);
    }

    @Test
    void aUnitWithOpenSharedStorageIsPausedOnlyIfTheStorageIsFenced() throws IOException {
        cluster.openSharedStorage = Optional.of("/srv (nfs4)");
        for (String command : new String[] {"add systemd:new.service", "set " + WEB}) {
            assertThat(cluster.refusal(command + " --on-isolation freeze")).contains("shared storage /srv (nfs4)");
        }
        assertThat(cluster.read(UNITS)).doesNotContain("freeze");

        cluster.output("set " + WEB + " --on-isolation freeze --storage-is-fenced");
        cluster.output("set " + WEB + " --st stopped");
        assertThat(cluster.read(UNITS))
                .contains("on-isolation freeze", "state stopped")
                .doesNotContain("fenced");
    }

    @Test
    void addAnnouncesTheResetsThatStorageCauses() throws IOException {
        cluster.write("storage.cfg", "rbd: ceph\n\nrbd: mapped\n\tkrbd yes\n\nnfs: images\n\nvendor: array\n");
        cluster.write("nodes/node1/qemu-server/100.conf", "ide2: ceph:vm-100-cloudinit,media=cdrom\nscsi0: ceph:a\n");
        cluster.write("nodes/node1/qemu-server/101.conf", "ide2: images:iso/a.iso,media=cdrom\nscsi0: ceph:a\n");
        cluster.write(
                "nodes/node2/qemu-server/103.conf",
                "tpmstate0: ceph:a\nscsi0: size=1G,file=mapped:b\nscsi1: images:c\nscsi2: array:d\n");
        cluster.write("nodes/node1/lxc/200.conf", "rootfs: ceph:a\n");

        assertThat(cluster.run("add 100").err()).isEmpty();
        assertThat(cluster.run("add 101").err()).contains("if a CD image on the storage images (nfs) keeps QEMU");
        assertThat(cluster.run("add 103").err())
                .contains("is reset if", "ceph (rbd)", "mapped (rbd)", "images (nfs)", "array (vendor)");
        assertThat(cluster.run("add 200").err()).contains("ct:200 is reset if its kernel", "keeps its volume mounted");
        cluster.storage = (node, _) -> switch (node) {
            case "node1" -> List.of();
            case "node2" -> List.of("tank is still imported");
            default -> throw new IOException("no route to host");
        };
        cluster.setMembers(true, true);
        assertThat(cluster.run("add systemd:new.service").err())
                .contains(
                        "An isolation resets node2 if tank is still imported.",
                        "storage of node3 could not be examined");
    }

    @Test
    void aGuestWithASharedDiskIsNotPausedWhereverItRuns() throws IOException {
        cluster.write("storage.cfg", "rbd: ceph\n\nlvm: san\n\tshared 1\n\nlvm: own\n\nnfs: images\n");
        cluster.write("nodes/node2/qemu-server/103.conf", "scsi0: own:vm-103-disk-0\nscsi1: ceph:vm-103-disk-1\n");
        cluster.write("nodes/node1/lxc/200.conf", "rootfs: san:vm-200-disk-0,size=8G\n");
        cluster.write(
                "nodes/node1/qemu-server/100.conf", "ide2: images:iso/a.iso,media=cdrom\nscsi0: own:vm-100-disk-0\n");

        assertThat(cluster.refusal("add 103 --on-isolation freeze")).contains("shared storage ceph (rbd)");
        assertThat(cluster.refusal("add 200 --on-isolation freeze")).contains("shared storage san (lvm)");
        cluster.output("add 100 --on-isolation freeze");
    }

    @ParameterizedTest
    @CsvSource({"crm-command disarm-ha freeze", "remove " + WEB, "set " + WEB + " --state ignored"})
    void noServiceLosesItsProtectionWhileAQdeviceStandsInForANode(String command) throws IOException {
        cluster.write("nodes/node1/lrm_status", """
                {"state": "active", "mode": "active", "quorate": {"guard": "leased", "lease": {"votes": "1=1,2=1,3=1+2"}}}""");
        cluster.setMembers(true, false);
        assertThat(cluster.refusal(command)).contains("QDevice's vote", "ha-manager confirm-off node3");

        cluster.output("confirm-off node3");
        cluster.output(command);
    }

    @Test
    void theStartOrderCountsAsAPositiveRule() {
        String apart = "rules add resource-affinity apart --affinity negative --resources " + WEB + ',' + DB;
        String after = "set " + WEB + " --after " + DB;
        cluster.output(apart);
        assertThat(cluster.refusal(after)).contains("conflicts with the rule 'apart'");

        cluster.output("rules remove apart");
        assertThat(cluster.output(after + " --dry-run")).contains("move from");
        cluster.output(after);
        assertThat(cluster.refusal(apart)).contains("conflicts with the start order of " + DB);
        assertThat(cluster.output("migrate " + WEB + " node2")).contains("also migrate resource '" + DB);
    }

    @Test
    void theOptionOfAGuestIsInQuoratesOwnFile() throws IOException {
        cluster.write(OPTIONS, "guest: 101\n\ton-isolation freeze\n");
        cluster.output("add vm:101");
        cluster.output("add 100 --on-isolation freeze");
        assertThat(cluster.read(OPTIONS)).isEqualTo("guest: 100\n\ton-isolation freeze\n\n");
        assertThat(cluster.read("ha/resources.cfg")).doesNotContain("on-isolation");
        assertThat(cluster.output("config --type vm")).isEqualTo("vm:100\n\ton-isolation freeze\n\nvm:101\n\n");

        cluster.output("set 100 --delete on-isolation,comment");
        assertThat(cluster.read(OPTIONS)).isEmpty();
        cluster.output("set 100 --on-isolation reset");
        cluster.output("remove 100");
        assertThat(cluster.read(OPTIONS)).isEmpty();
    }

    @Test
    void proxmoxsManagerPreventsOnlyWhatItDoesNotKnow() throws IOException {
        cluster.write("nodes/node2/lrm_status", "{\"timestamp\": 1}");

        assertThat(cluster.refusal("add ip:10.0.0.5")).contains("node 'node2' is that of Proxmox VE");
        assertThat(cluster.refusal("set " + WEB + " --check tcp:80")).contains("does not know the property 'check'");
        cluster.output("add systemd:mail.service --c 'the abbreviation still means comment'");
    }

    @Test
    void whatIdentifiesAResourceChangesOnlyWhileItIsStopped() throws IOException {
        cluster.output(FILESYSTEM + " --params directory=/a");
        cluster.changeStatus(
                status -> status.services.put("ocf:data", new ServiceEntry(ServiceState.STARTED, "node1", "uid")));
        assertThat(cluster.refusal("set ocf:data --params directory=/b"))
                .contains("cannot change 'params' while 'ocf:data' may run");

        cluster.output("set ocf:data --params directory=/a --state stopped");
        cluster.changeEntry("ocf:data", entry -> entry.state = ServiceState.STOPPED);
        cluster.output("set ocf:data --params directory=/b");
    }

    @Test
    void aFenceDeviceStandsInForTheWatchdogOfTheFirstResource() throws IOException {
        cluster.write(UNITS, "");
        cluster.watchdogProblem = Optional.of("none");
        assertThat(cluster.refusal("add " + WEB)).contains("no usable watchdog");

        cluster.output("fence-device set node1 --agent fence_ipmilan");
        cluster.output("add " + WEB);
    }

    @Test
    void explainNamesThePrerequisiteThatIsAwaitedAndTheOptions() throws IOException {
        cluster.output("set " + WEB + " --after " + DB + " --check http://localhost/up --on-isolation reset");
        cluster.changeEntry(WEB, entry -> entry.running = false);
        cluster.write("nodes/node1/lrm_status", """
                {"state": "active", "timestamp": %d, "results": {"uid-node1": {"sid": "%s", "state": "started", "exit_code": 100}},
                "quorate": {"guard": "leased", "watchdog": 1}}""".formatted(HaFixture.NOW, WEB));

        assertThat(cluster.output("explain " + WEB))
                .contains(
                        WEB + " waits to start on node1.",
                        "It waits for its prerequisite " + DB + " (node3, started).",
                        "Its check is that http://localhost/up answers within 5 s.",
                        "If its node is isolated, the node is reset.\n",
                        "The start order keeps it together with " + DB);
    }

    @Test
    void theCheckOfAGuestStaysOutOfProxmoxsFileAndItsBrakeIsShown() throws IOException {
        for (String node : List.of("node1", "node2", "node3")) {
            String path = "nodes/" + node + "/lrm_status";
            cluster.write(path, cluster.read(path).replace("\"features\": 1", """
                    "features": 3, "guests": {"vm:100": {"check": "it is not restarted, because it still does I/O"}}"""));
        }
        cluster.output("add vm:100 --check 'exec:login hunter2' --check-interval 30");
        assertThat(cluster.read("ha/resources.cfg")).doesNotContain("check");
        assertThat(cluster.read(OPTIONS)).contains("guest: 100\n\tcheck private:", "\tcheck-interval 30\n");
        assertThat(cluster.output("config --type vm --json"))
                .contains("\"check\":\"exec:login hunter2\",\"check_interval\":30");

        cluster.output("set vm:100 --check agent");
        ServiceEntry entry = new ServiceEntry(ServiceState.STARTED, "node1", "uid");
        entry.hangs = List.of(HaFixture.NOW);
        cluster.changeStatus(status -> status.services.put("vm:100", entry));
        assertThat(cluster.output("status"))
                .contains("was restarted once in the past hour", "because it still does I/O.");
        assertThat(cluster.output("explain vm:100")).contains("its guest agent answers", "still does I/O");
    }
}
