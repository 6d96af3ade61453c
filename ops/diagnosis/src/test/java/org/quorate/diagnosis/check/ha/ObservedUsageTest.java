package org.quorate.diagnosis.check.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.diagnosis.check.ha.FakePreflight.INSPECTION;
import static org.quorate.diagnosis.check.ha.FakePreflight.WEB;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.PreflightFacts.Inventory;
import org.quorate.diagnosis.preflight.Obstacle;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.StandbyObjections;
import org.quorate.ha.status.Objections;

/** Compares what a service uses on pvhp3 with the standby pvhp1. It writes to an NFS share as the user web. */
class ObservedUsageTest {
    private static final String USAGE = INSPECTION + "usage/";
    private static final String HAS = "/preflight/inventory/";

    private final FakeClusterFacts cluster = FakePreflight.ready()
            .all(
                    INSPECTION + "usage",
                    new PreflightFacts.Usage(List.of(), List.of(), List.of(), List.of("/srv/web"), List.of(), false))
            .set(3, USAGE + "shared_data", List.of("/srv/web/db"))
            .set(3, USAGE + "ids", List.of("user 104", "group 200"));

    ObservedUsageTest() {
        for (int node = 1; node <= 3; node++) {
            List<String> own = List.of("10.0.0." + node);
            cluster.set(
                    node,
                    "/preflight/inventory",
                    new Inventory(
                            Map.of("/srv", "/export/a"),
                            Map.of("user web", "104", "user other", "20" + (node - 1) % 2, "group media", "200"),
                            own,
                            own,
                            Map.of(Inventory.FIRST_PORT, "1024")));
        }
    }

    private List<String> objections() {
        return Preflight.ofMove(cluster.facts(), List.of(WEB), "pvhp1").getOrDefault(WEB, List.of()).stream()
                .map(Obstacle::text)
                .toList();
    }

    private void assertObjection(String expected) {
        assertThat(objections()).singleElement().asString().contains(expected);
    }

    private void listensOn(String... addresses) {
        cluster.set(
                3,
                INSPECTION + "ports",
                List.of(addresses).stream()
                        .map(address -> new PreflightFacts.Port("tcp", address, 80, "web"))
                        .toList());
    }

    private String stored(String former) {
        return StandbyObjections.after(Objections.parse(former), cluster.facts())
                .orElseThrow()
                .format();
    }

    @Test
    void equalNodesAndAStandbyOfAnOlderReleaseGetNoObjection() {
        listensOn("0.0.0.0", "::", "*", "127.0.0.1", "239.255.255.250", "255.255.255.255", "ff02::fb");
        FakeHaCluster.assertSilent(cluster);
        cluster.set(1, "/preflight/inventory", null).set(1, INSPECTION + "usage", null);
        assertThat(objections()).isEmpty();
    }

    @Test
    void aMountMustBeThereOrComeWithTheStartOrder() {
        cluster.set(1, HAS + "mounts", Map.of("/srv/other", ""));
        assertObjection("/srv is not mounted, unlike on pvhp3");
        cluster.set(1, USAGE + "provided", List.of("/srv/"));
        assertThat(objections()).isEmpty();
        cluster.set(1, USAGE + "provided", List.of(PreflightFacts.Usage.ANY_STORAGE));
        assertThat(objections()).isEmpty();
    }

    @Test
    void anotherShareOnTheSameMountPointIsNamed() {
        cluster.set(1, HAS + "mounts", Map.of("/srv", "/export/b"));
        assertObjection("/srv is the share /export/b, but pvhp3 has /export/a there");
    }

    @Test
    void aConfigurationThatLeadsElsewhereIsNamed() {
        cluster.set(1, USAGE + "names", List.of("/srv/web2"));
        assertObjection("its configuration does not mention /srv/web,");
        cluster.set(3, USAGE + "names", List.of());
        assertThat(objections()).isEmpty();
    }

    @Test
    void idsMustBeEqualOnlyForSharedData() {
        cluster.set(1, HAS + "ids", Map.of("user web", "105"));
        assertObjection("the user web has the id 105, but pvhp3 writes the shared data with the id 104");
        cluster.set(1, HAS + "ids", Map.of("user web", "104", "group media", "201"));
        assertObjection("the group media has the id 201");
        cluster.set(3, USAGE + "shared_data", List.of());
        assertThat(objections()).isEmpty();
        cluster.set(1, HAS + "ids", Map.of());
        assertObjection("the user web does not exist");
    }

    @Test
    void aFloatingAddressMustComeWithTheStartOrderOrBeAllowedByTheKernel() {
        listensOn("10.0.0.50");
        assertObjection("it listens on 10.0.0.50, which neither this node nor an earlier service");
        cluster.set(3, HAS + "settings", Map.of(Inventory.NONLOCAL_BIND_4, "1"));
        assertObjection("pvhp3 has net.ipv4.ip_nonlocal_bind = 1");
        cluster.set(1, HAS + "settings", Map.of(Inventory.NONLOCAL_BIND_4, "1"));
        assertThat(objections()).isEmpty();
        cluster.set(1, HAS + "settings", Map.of()).set(1, USAGE + "provided", List.of("10.0.0.50"));
        assertThat(objections()).isEmpty();
    }

    @Test
    void aNodesOwnAddressCountsOnlyIfTheStandbyIsConfiguredWithIt() {
        listensOn("10.0.0.3", "10.0.0.50");
        assertThat(objections()).isEmpty();
        cluster.set(1, USAGE + "names", List.of("/srv/web", "10.0.0.3"));
        assertObjection("it listens on 10.0.0.3");
        cluster.set(1, USAGE + "names", List.of("/srv/web", "10.0.0.3", "10.0.0.1"));
        assertThat(objections()).isEmpty();
    }

    @Test
    void aLowPortNeedsTheSameSettingUnlessRootRuns() {
        listensOn("*");
        cluster.set(3, HAS + "settings", Map.of(Inventory.FIRST_PORT, "80"));
        assertObjection("ip_unprivileged_port_start is 1024, but 80 on pvhp3");
        cluster.set(3, USAGE + "ids", List.of("user 0", "user 104"));
        assertThat(objections()).isEmpty();
    }

    @Test
    void theMastersListFollowsTheRepairButOutlivesTheService() {
        String line = WEB + " pvhp1\n";
        assertThat(stored(line + "vm:100 pvhp2\n")).isEmpty();
        cluster.set(1, HAS + "mounts", Map.of());
        line += "local " + WEB + " pvhp3 pvhp1 0 on pvhp1, /srv is not mounted, unlike on pvhp3\n";
        assertThat(stored("")).isEqualTo(line);
        cluster.set(3, USAGE + "shared_data", List.of()).all(FakeHaCluster.STATE + "services/0/running", false);
        assertThat(stored(line)).isEqualTo(line);
        cluster.all(FakeHaCluster.STATE + "services/0/running", true).set(3, "/preflight", null);
        assertThat(stored(line)).isEqualTo(line);
    }

    @Test
    void anObjectionOutlivesAFailedInspectionButNotATestThatNeverRuns() {
        String line = WEB + " pvhp1\n";
        for (int node : List.of(1, 3)) {
            cluster.set(node, INSPECTION + "untested", List.of(PreflightFacts.Service.UNFINISHED + "a test hangs"));
            assertThat(stored(line)).isEqualTo(line);
            cluster.set(node, INSPECTION + "untested", List.of("docker.service is not active"));
        }
        assertThat(stored(line)).isEmpty();
    }

    @Test
    void proxmoxsMasterGetsNoList() {
        cluster.set(1, HAS + "mounts", Map.of()).all(FakeHaCluster.STATE + "master_is_quorate", false);
        assertThat(stored(WEB + " pvhp1\n")).isEmpty();
    }

    @Test
    void localDataRulesOutEveryStandbyUntilItIsMarked() {
        cluster.set(3, USAGE + "local_data", List.of("/var/lib/web"));
        String stored = stored("");
        assertThat(stored.lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("local " + WEB + " pvhp3 ") && line.contains("/var/lib/web"));
        cluster.set(3, USAGE + "local_data", List.of()).set(3, USAGE + "unsettled", true);
        assertThat(stored(stored)).as("while the unit starts").isEqualTo(stored);
        cluster.set(3, USAGE + "unsettled", false);
        assertThat(stored(stored)).isEmpty();
    }

    @Test
    void aMountThatAppearsAfterTheLossEndsTheHold() {
        cluster.set(1, HAS + "mounts", Map.of());
        String stored = stored("");
        cluster.set(3, "/preflight", null);
        assertThat(stored(stored)).contains("local ");
        cluster.set(1, HAS + "mounts", Map.of("/srv", "/export/a"));
        assertThat(stored(stored)).doesNotContain("local ");
    }
}
