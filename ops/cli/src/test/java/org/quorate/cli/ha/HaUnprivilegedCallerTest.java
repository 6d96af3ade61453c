package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.IpAddress;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.UnitReport;
import org.quorate.management.OperationException;
import org.quorate.management.ha.AddressReports.Owners;
import org.quorate.management.ha.HaHost;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;

/** What the HA operations refuse and hide if the caller is not root. */
class HaUnprivilegedCallerTest {
    private static final String UNITS = "ha/quorate-resources.cfg";
    private static final String INSTANCE = "systemd:nap@4711.service";
    private static final String ADDRESS = "ip:192.0.2.10";
    private static final Owners FREE = new Owners(List.of(), List.of("eth0"), List.of("lo", "eth1"));
    private static final Owners UNKNOWN = new Owners(List.of(), List.of(), List.of());

    private final HaFixture cluster;

    /** A node that is missing here does not answer. */
    private final Map<String, Owners> owners = new HashMap<>(Map.of("node1", FREE, "node2", FREE, "node3", FREE));

    HaUnprivilegedCallerTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
        cluster.addresses = new HaHost.AddressExaminer() {
            @Override
            public boolean isOnlyInSubnet(String node, IpAddress address) {
                return false;
            }

            @Override
            public Owners ownersOf(String node, IpAddress address) throws IOException {
                return Optional.ofNullable(owners.get(node)).orElseThrow(() -> new IOException("timed out"));
            }
        };
    }

    private String run(HaRequest request, Map<String, String> parameters) throws OperationException {
        return new HaOperations(cluster.host(), _ -> {})
                .withoutRoot()
                .run(request, parameters)
                .toString();
    }

    private void assertForbidden(HaRequest request, Map<String, String> parameters, String reason) throws IOException {
        String before = cluster.read(UNITS);
        assertThatExceptionOfType(OperationException.class)
                .isThrownBy(() -> run(request, parameters))
                .matches(refusal -> refusal.kind() == OperationException.Kind.FORBIDDEN)
                .withMessageContaining(reason);
        assertThat(cluster.read(UNITS)).isEqualTo(before);
    }

    private static Optional<UnitReport> report(boolean isSetUp) {
        Confinement confined = new Confinement(Confinement.Level.CONFINED, "it is");
        return Optional.of(
                new UnitReport(true, false, isSetUp, confined, List.of(), Map.of(), List.of(), List.of(), List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"started", "stopped", "disabled", "ignored"})
    void anInstanceThatRootHasNotSetUpIsLeftToRoot(String state) throws IOException {
        cluster.units = (_, _) -> report(false);
        assertForbidden(HaRequest.ADD_RESOURCE, Map.of("sid", INSTANCE, "state", state), "this instance is enabled");

        cluster.output("add " + INSTANCE + " --state " + state);
        run(HaRequest.SET_RESOURCE, Map.of("sid", INSTANCE, "state", "started"));
        assertThat(cluster.read(UNITS)).contains("nap@4711.service\n\tstate started");
    }

    @Test
    void oneNodeVouchesForAnInstanceAndAPlainUnitNeedsNone() throws IOException {
        cluster.units = (node, unit) -> report(node.equals("node3") && unit.contains("@"));
        run(HaRequest.ADD_RESOURCE, Map.of("sid", INSTANCE));
        run(HaRequest.ADD_RESOURCE, Map.of("sid", "systemd:plain.service"));
        assertThat(cluster.read(UNITS)).contains("nap@4711.service", "plain.service");
    }

    @Test
    void aNodeThatDoesNotAnswerVouchesForNothing() throws IOException {
        cluster.units = (_, _) -> {
            throw new IOException("timed out");
        };
        assertForbidden(HaRequest.ADD_RESOURCE, Map.of("sid", INSTANCE), "node2 could not be asked: timed out");
    }

    @Test
    void anAddressThatAMachineHasIsLeftToRoot() throws IOException {
        owners.put("node3", new Owners(List.of("the gateway"), List.of("eth0"), List.of()));
        assertForbidden(HaRequest.ADD_RESOURCE, Map.of("sid", ADDRESS), "the gateway has it");
        assertForbidden(
                HaRequest.ADD_RESOURCE,
                Map.of("sid", ADDRESS, "interface", "eth0", "state", "ignored"),
                "the gateway has it");
        cluster.output("add " + ADDRESS);
    }

    @Test
    void anAddressThatCannotBeProbedIsLeftToRoot() throws IOException {
        assertForbidden(HaRequest.ADD_RESOURCE, Map.of("sid", ADDRESS, "interface", "lo"), "no subnet of lo on node");
        assertForbidden(HaRequest.ADD_RESOURCE, Map.of("sid", ADDRESS, "interface", "tun0"), "no subnet of tun0");
        owners.replaceAll((_, _) -> UNKNOWN);
        assertForbidden(HaRequest.ADD_RESOURCE, Map.of("sid", ADDRESS), "no subnet of the nodes");
        owners.remove("node3");
        assertForbidden(
                HaRequest.ADD_RESOURCE, Map.of("sid", ADDRESS), "'node3' cannot find out who has it: timed out");
        cluster.setMembers(true, false);
        assertForbidden(HaRequest.ADD_RESOURCE, Map.of("sid", ADDRESS), "the absent node 'node3' may have it");
    }

    @Test
    void aFreeAddressIsProbedAgainOnlyForAnotherInterface() throws IOException {
        owners.put("node2", UNKNOWN);
        run(HaRequest.ADD_RESOURCE, Map.of("sid", ADDRESS, "interface", "eth0"));
        assertForbidden(HaRequest.SET_RESOURCE, Map.of("sid", ADDRESS, "interface", "eth1"), "no subnet of eth1");

        owners.clear();
        assertForbidden(HaRequest.SET_RESOURCE, Map.of("sid", ADDRESS, "delete", "interface"), "cannot find out");
        run(HaRequest.SET_RESOURCE, Map.of("sid", ADDRESS, "interface", "eth0", "state", "stopped"));
        assertThat(cluster.read(UNITS)).contains("interface eth0\n\tstate stopped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec:login hunter2", "http://localhost/?word=hunter2"})
    void onlyRootSeesASecret(String check) throws IOException {
        HaFixture.Result added =
                cluster.run("add ocf:data --agent heartbeat:Filesystem --params word=hunter2 --check '" + check + "'");
        assertThat(added.err()).doesNotContain("hunter2");

        Map<String, String> data = Map.of("sid", "ocf:data");
        assertThat(List.of(run(HaRequest.LIST_RESOURCES, Map.of()), run(HaRequest.READ_RESOURCE, data)))
                .allMatch(json -> json.contains("\"check\":\"(hidden)\",\"params\":\"(hidden)\""));
        assertThat(run(HaRequest.EXPLAIN, data)).contains("Its check is").doesNotContain("hunter2");
        assertThat(cluster.output("explain ocf:data")).contains("hunter2");

        Map<String, String> other =
                Map.of("sid", "ocf:other", "agent", "heartbeat:Filesystem", "params", "a=b", "check", "exec:true");
        assertThat(new HaOperations(cluster.host(), _ -> {})
                        .dryRun(HaRequest.ADD_RESOURCE, other)
                        .changedFiles()
                        .values())
                .contains("a=b\n", "exec:true\n");
        assertThat(cluster.read(UNITS)).doesNotContain("hunter2");
        assertThat(cluster.output("config")).contains("check " + check, "params word=hunter2");

        cluster.output("add vm:100 --check '" + check + "'");
        Map<String, String> guest = Map.of("sid", "vm:100");
        assertThat(run(HaRequest.LIST_RESOURCES, Map.of())
                        + run(HaRequest.READ_RESOURCE, guest)
                        + run(HaRequest.EXPLAIN, guest))
                .doesNotContain("hunter2");
    }
}
