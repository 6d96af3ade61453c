package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.address;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.delnode;
import static org.quorate.management.simulation.OperationScenarios.expectOneVote;
import static org.quorate.management.simulation.OperationScenarios.inviteDevice;
import static org.quorate.management.simulation.OperationScenarios.removeDevice;
import static org.quorate.management.simulation.OperationScenarios.rename;
import static org.quorate.management.simulation.OperationScenarios.replace;
import static org.quorate.management.simulation.OperationScenarios.switchedOff;
import static org.quorate.management.simulation.OperationScenarios.withHaGuest;
import static org.quorate.management.simulation.OperationScenarios.withMachine;
import static org.quorate.management.simulation.OperationScenarios.write;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.base.IpAddress;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperationException;
import org.quorate.management.change.ClusterLeave;
import org.quorate.management.ha.HaHost;
import org.quorate.management.host.EtcPve;
import org.quorate.management.simulation.OperationScenario.Operation;

/** The operations of {@code pvecm} keep HA services managed, or refuse without a change. */
class HaPreconditionsTest {
    private static final FakeCluster TWO = after(
            withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2), add("b"));
    private static final FakeCluster THREE = after(withMachine(TWO, "c", "c", 3), add("c"));
    private static final Operation LEAVE =
            OperationScenarios.on("b", (managedHost, operator) -> new ClusterLeave(managedHost).run(true, operator));

    private static void assertRefused(FakeCluster start, Operation operation, String... reasons) {
        start.idle();
        Set<String> old = ClusterState.contents(start);
        ClusterState before = ClusterState.of(start, old);
        start.transcript.clear();
        assertThat(operation.run(start)).isFalse();
        assertThat(String.join("\n", start.transcript)).contains(reasons);
        assertThat(ClusterState.of(start, old).differencesFrom(before)).isEmpty();
    }

    private static String file(FakeCluster cluster, String label, String path) {
        return cluster.node(label).files.content(EtcPve.ROOT.resolve(path));
    }

    @Test
    void aNodeWithAServiceIsNeitherRenamedNorRemoved() {
        FakeCluster cluster = withHaGuest(THREE, "b");
        cluster.addName("second", cluster.node("b"));
        for (Operation operation : List.of(rename("b", "second"), delnode("b"), LEAVE)) {
            assertRefused(cluster, operation, "vm:500", "node-maintenance enable b");
        }
    }

    @Test
    void theManagerAndItsConfigurationFollowARename() {
        FakeCluster cluster = withHaGuest(THREE, "a");
        cluster.addName("bb", cluster.node("b"));
        cluster.addName("second", cluster.node("b"));
        assertRefused(cluster, rename("b", "bb"), "rules.cfg already refers to a node 'bb'");
        cluster = after(cluster, rename("b", "second"));
        assertThat(cluster.node("b").ha.name()).isEqualTo("second");
        assertThat(file(cluster, "a", "nodes/b/lrm_status")).isEmpty();
        assertThat(file(cluster, "a", "ha/rules.cfg")).contains("nodes a,bb,second:2\n");
        assertThat(file(cluster, "a", "ha/groups.cfg")).contains("nodes a,second\n");
        assertThat(file(cluster, "a", SectionFormat.FENCE_DEVICES.path())).startsWith("node: second\n");
    }

    @Test
    void aRenameKeepsUnknownLinesAndIsRefusedIfTheyNameTheNode() {
        FakeCluster cluster = withHaGuest(THREE, "a");
        cluster.addName("second", cluster.node("b"));
        String rules = "# why\nnode-affinity: near\n\tnodes b\n\tresources vm:500\n\norder: first\n\tnodes c\n\n";
        assertRefused(
                after(cluster, write("a", "ha/rules.cfg", rules.replace("nodes c", "nodes b:2"))),
                rename("b", "second"),
                "names the node in a damaged section");
        assertRefused(
                after(cluster, write("a", SectionFormat.FENCE_DEVICES.path(), "device: b.psu\nagent fence_apc\n")),
                delnode("b"),
                "names the node in a damaged section");
        assertThat(file(
                        after(after(cluster, write("a", "ha/rules.cfg", rules)), rename("b", "second")),
                        "a",
                        "ha/rules.cfg"))
                .isEqualTo(rules.replace("nodes b", "nodes second"));
    }

    @Test
    void aLaterNodeOfTheSameNameIsNotKnownToHaveAUnitDisabled() {
        String path = SectionFormat.UNITS.path();
        String units = "systemd: db.service\n\tdisabled-on b\n\nsystemd: web.service\n\tdisabled-on b,c\n\n";
        FakeCluster cluster = withHaGuest(THREE, "a");
        cluster.addName("second", cluster.node("b"));
        FakeCluster renamed = after(after(cluster, write("a", path, units)), rename("b", "second"));
        assertThat(file(renamed, "a", path)).isEqualTo(units.replace("on b", "on second"));
        assertThat(file(after(renamed, delnode("second")), "a", path))
                .isEqualTo("systemd: db.service\n\nsystemd: web.service\n\tdisabled-on c\n\n");
    }

    @Test
    void aDirectoryThatIsNotEmptyIsReportedWithTheReason() {
        assertThat(OperationException.of(new DirectoryNotEmptyException("/etc/pve/nodes/b")))
                .hasMessage("/etc/pve/nodes/b: Directory not empty");
    }

    @Test
    void aRemovalResetsNoNodeAndLeavesNoFenceDevice() {
        FakeCluster cluster = withHaGuest(THREE, "a");
        assertRefused(
                after(
                        cluster,
                        write("b", "nodes/b/lrm_status", cluster.node("b").ha.status(GuardState.ARMED))),
                delnode("b"),
                "systemctl stop quorate-ha");
        assertThat(file(after(cluster, delnode("b")), "a", SectionFormat.FENCE_DEVICES.path()))
                .isEmpty();
    }

    @Test
    void anAbsentNodeWithAServiceIsReplacedOnlyIfConfirmedOff() {
        assertRefused(switchedOff(withHaGuest(THREE, "b"), "b"), delnode("b"), "vm:500", "ha-manager confirm-off b");
        FakeCluster cluster = withMachine(switchedOff(withHaGuest(TWO, "b"), "b"), "new-b", "b", 2);
        assertRefused(cluster, replace("new-b"), "vm:500", "--others-are-off");
        FakeCluster rebooted = after(cluster, expectOneVote(true));
        rebooted.node("a").put(FakeHaManager.BOOT_ID, "next");
        assertRefused(rebooted, replace("new-b"), "ha-manager confirm-off b");
        assertThat(after(cluster, expectOneVote(true), replace("new-b")).transcript)
                .anyMatch(line -> line.contains("fence-test b"));
    }

    @Test
    void aNodeWithoutQuorumLeavesOnlyAfterARebootAndWithoutItsHaGuests() {
        FakeCluster cluster = switchedOff(
                after(
                        withHaGuest(TWO, "b"),
                        write("a", "priv/alerts.json", "{}"),
                        write("a", "priv/ha-secrets/7", "a=b")),
                "a");
        assertRefused(cluster, LEAVE, "vm:500", "reboot");
        cluster.node("b").put(FakeHaManager.BOOT_ID, "next");
        cluster = after(cluster, LEAVE);
        assertThat(file(cluster, "b", "nodes/b/qemu-server/500.conf")).isEmpty();
        assertThat(file(cluster, "b", SectionFormat.FENCE_DEVICES.path())).isEmpty();
        assertThat(file(cluster, "b", "priv/alerts.json")).isEmpty();
        assertThat(file(cluster, "b", "priv/ha-secrets/7")).isEmpty();
    }

    @Test
    void loweredVotesConfirmNothingUnlessTheOperatorDoes() {
        FakeCluster cluster = after(switchedOff(withHaGuest(TWO, "a"), "b"), expectOneVote(false));
        assertThat(cluster.transcript).anyMatch(line -> line.endsWith("run now: ha-manager confirm-off b"));
        assertThat(HaChecker.confirmedOff(cluster.node("a"))).isEmpty();
        assertRefused(cluster, inviteDevice(), "would lose quorum", "disarm-ha freeze");
    }

    @Test
    void aSurvivorKeepsItsQuorumWhileItRemovesTheLostNodes() {
        FakeCluster cluster =
                after(switchedOff(switchedOff(withHaGuest(THREE, "a"), "b"), "c"), expectOneVote(true), delnode("b"));
        assertThat(HaChecker.confirmedOff(cluster.node("a"))).contains("c");
        assertThat(cluster.node("a").pmxcfs.isWritable()).isTrue();
    }

    @Test
    void theAbsentNodeIsConfirmedOffBeforeTheQdeviceGoes() {
        FakeCluster cluster = after(
                switchedOff(withHaGuest(after(TWO, inviteDevice()), "a"), "b"), removeDevice("others-are-off", "1"));
        assertThat(String.join("\n", cluster.transcript))
                .containsSubsequence("'b' is confirmed to be off", "Quorum needs 1 of 1");
        assertThat(HaChecker.confirmedOff(cluster.node("a"))).containsExactly("b");
    }

    @Test
    void noNodeIsRemovedWhileTheStatusIsRebuilt() {
        ManagerStatus status = new ManagerStatus();
        status.isRebuilding = true;
        status.fencing = new FencingReport(QuorumRelaxation.NONE, new TreeMap<>(), new TreeSet<>(List.of("b")));
        assertRefused(
                after(withHaGuest(THREE, "a"), write("a", PveStore.MANAGER_STATUS, ManagerStatusJson.format(status))),
                delnode("b"),
                "rebuilding");
    }

    @Test
    void aMachineWithServicesOfItsOwnJoinsNoClusterEvenByForce() {
        ManagerStatus status = new ManagerStatus();
        status.services.put("vm:500", new ServiceEntry(ServiceState.STARTED, "c", "uid"));
        FakeCluster cluster = after(
                withMachine(TWO, "c", "c", 3),
                write("c", SectionFormat.RESOURCES.path(), "vm: 500\n"),
                write("c", PveStore.MANAGER_STATUS, ManagerStatusJson.format(status)));
        assertRefused(cluster, add("c", "force", "1"), "vm:500", "ha-manager remove SID");
    }

    @Test
    void theManagerIsStoppedWhileAClusterIsCreated() {
        FakeCluster cluster =
                after(OperationScenarios.firstMachine(), write("a", SectionFormat.RESOURCES.path(), "vm: 500\n"));
        assertThat(OperationScenarios.create().run(cluster)).isTrue();

        assertThat(String.join("\n", cluster.transcript))
                .containsSubsequence("stopping quorate-ha", "Writing corosync config");
        assertThat(cluster.node("a").ha.name()).isEqualTo("a");
    }

    @Test
    void noLinkGetsAFloatingAddress() {
        FakeCluster cluster = after(TWO, write("a", SectionFormat.UNITS.path(), "ip: 10.0.2.2\n"));
        assertRefused(
                cluster, address(change -> change.add(2, Map.of("a", "10.0.2.1", "b", "10.0.2.2"))), "ip:10.0.2.2");
        assertRefused(cluster, address(change -> change.move(1, Map.of("b", "10.0.2.2"))), "ip:10.0.2.2");
        assertRefused(
                after(OperationScenarios.firstMachine(), write("a", SectionFormat.UNITS.path(), "ip: 10.0.1.1\n")),
                OperationScenarios.create(),
                "ip:10.0.1.1");
    }

    @Test
    void noLinkChangesWhileAGuardLacksItsManager() {
        // The simulated managers never renew their timestamps.
        ManagerStatus status = new ManagerStatus();
        status.nodes.put("b", NodeState.ONLINE);
        assertRefused(
                after(withHaGuest(TWO, "b"), write("a", PveStore.MANAGER_STATUS, ManagerStatusJson.format(status))),
                address(change -> change.remove(1)),
                "node 'b' does not report");
    }

    @Test
    void eachNodeReportsOnItsOwnAddresses() throws IOException {
        HaHost.AddressExaminer examiner =
                HaHost.of(withMachine(TWO, "c", "c", 3).node("a").inspector()).addresses();

        assertThat(examiner.isOnlyInSubnet("a", IpAddress.of("10.0.2.1"))).isTrue();
        assertThat(examiner.isOnlyInSubnet("b", IpAddress.of("10.0.2.1"))).isFalse();
        assertThat(examiner.isOnlyInSubnet("b", IpAddress.of("10.0.2.2"))).isTrue();
    }

    @Test
    void aNodeJoinsOnlyAfterItHasStoppedTheManagedUnits() {
        String units = "systemd: web.service\n\nsystemd: db.service\n\tstate ignored\n";
        FakeCluster cluster = withMachine(after(TWO, write("a", SectionFormat.UNITS.path(), units)), "c", "c", 3);
        Map<String, String> answers = cluster.node("c").units.answers;
        answers.put("is-active db.service", "active");
        answers.put("is-enabled web.service", "enabled");
        for (String state : List.of("active", "activating")) {
            answers.put("is-active web.service", state);
            assertRefused(cluster, add("c"), "web.service runs on this node", "disable --now web.service");
        }

        answers.put("is-active web.service", "inactive");
        assertThat(add("c").run(cluster)).isTrue();
        assertThat(String.join("\n", cluster.transcript)).contains("web.service is enabled on this node");
    }
}
