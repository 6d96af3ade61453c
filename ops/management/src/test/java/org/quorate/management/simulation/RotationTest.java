package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.on;
import static org.quorate.management.simulation.OperationScenarios.rotateAuthkey;
import static org.quorate.management.simulation.OperationScenarios.rotateCa;
import static org.quorate.management.simulation.OperationScenarios.switchedOff;
import static org.quorate.management.simulation.OperationScenarios.withMachine;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.host.StandardPaths;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.simulation.OperationScenario.Operation;

/** Tests what the rotations achieve and refuse. {@link OperationFaultsTest} interrupts them at every step. */
class RotationTest {
    private static final FakeCluster TWO = after(
            withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2), add("b"));
    private static final FakeCluster THREE = after(withMachine(TWO, "c", "c", 3), add("c"));
    private static final String NEW_KEY = "ab".repeat(StagedAuthkey.KEY_BYTES);

    private static String key(FakeCluster cluster, String label) {
        return Objects.requireNonNull(cluster.node(label).corosync).key;
    }

    private static Operation edit(CorosyncConfTransaction.Edit edit) {
        return on("a", (managedHost, operator) -> {
            try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
                EditableCorosyncConf _ = change.publish(edit);
            }
        });
    }

    private static Operation stage(String label, String key) {
        return on(
                label,
                (managedHost, _) ->
                        new StagedAuthkey(managedHost).stage(StagedAuthkey.STAGE_PARAMETERS.check(Map.of("key", key))));
    }

    private static Operation install(String label, String sha256) {
        return on(
                label,
                (managedHost, _) -> new StagedAuthkey(managedHost)
                        .install(StagedAuthkey.INSTALL_PARAMETERS.check(Map.of("sha256", sha256))));
    }

    private static FakeCluster halfRotated() {
        return after(
                THREE,
                stage("a", NEW_KEY),
                stage("b", NEW_KEY),
                stage("c", NEW_KEY),
                edit(conf -> conf.setKeyFile(StagedAuthkey.FILE)));
    }

    private static void assertRefused(FakeCluster start, Operation operation, String reason) {
        FakeCluster cluster = start.copy();
        Set<String> old = ClusterState.contents(cluster);
        ClusterState before = ClusterState.of(cluster, old);
        assertThat(operation.run(cluster)).isFalse();
        cluster.idle();
        assertThat(String.join("\n", cluster.transcript)).contains(reason);
        assertThat(ClusterState.of(cluster, old).differencesFrom(before)).isEmpty();
    }

    @Test
    void allNodesUseOneNewKeyThatNeverPassesThroughEtcPve() {
        FakeCluster rotated = after(THREE, rotateAuthkey("a"));
        String key = key(rotated, "a");
        assertThat(key).hasSize(StagedAuthkey.KEY_BYTES).isNotEqualTo(key(THREE, "a"));
        for (FakeNode node : rotated.nodes) {
            assertThat(key(rotated, node.label)).isEqualTo(key);
            assertThat(node.files.content(StandardPaths.AUTHKEY)).isEqualTo(key);
            assertThat(node.files.content(StandardPaths.COROSYNC_CONF)).doesNotContain("keyfile");
        }
        assertThat(ClusterState.contents(rotated)).doesNotContain(key(THREE, "a"));
        assertThat(Objects.requireNonNull(
                                Objects.requireNonNull(rotated.node("a").disk.get(FakePmxcfs.DATABASE))
                                        .tree())
                        .entries()
                        .values())
                .noneMatch(entry -> entry.content().contains(key));
    }

    @Test
    void anotherNodeCompletesAnInterruptedRotationAndDiscardsItsKey() {
        FakeCluster completed = after(halfRotated(), rotateAuthkey("c"));
        String key = key(completed, "c");
        assertThat(key).isNotIn(key(halfRotated(), "c"), key(THREE, "c"));
        for (FakeNode node : completed.nodes) {
            assertThat(node.files.content(StandardPaths.AUTHKEY)).isEqualTo(key).isEqualTo(key(completed, node.label));
            assertThat(node.files.content(StandardPaths.COROSYNC_CONF)).doesNotContain("keyfile");
        }
    }

    @Test
    void eachRotationRevokesTicketsAndJoinTokens() {
        Path token = JoinToken.DIRECTORY.resolve("unused");
        FakeCluster start = after(THREE, on("a", (managedHost, _) -> {
            managedHost.files().createDirectories(JoinToken.DIRECTORY);
            managedHost.etcPve().write(token, "secret");
        }));
        assertThat(start.node("b").files.content(token)).isEqualTo("secret");
        for (Operation rotation : List.of(rotateAuthkey("a"), rotateCa())) {
            FakeNode node = after(start, rotation).node("b");
            assertThat(node.files.content(token)).isEmpty();
            assertThat(node.files.content(ClusterCertificates.TICKET_KEY))
                    .isNotEmpty()
                    .isNotEqualTo(start.node("b").files.content(ClusterCertificates.TICKET_KEY));
        }
    }

    @Test
    void aNodeNeverChangesTheKeyFileThatItUses() {
        assertRefused(halfRotated(), stage("b", "cd".repeat(StagedAuthkey.KEY_BYTES)), "contains another key");
        assertRefused(halfRotated(), install("b", "0".repeat(64)), "contains another key");
        assertRefused(after(THREE, stage("b", NEW_KEY)), install("b", "0".repeat(64)), "does not select");
    }

    @Test
    void noNodeJoinsDuringARotation() {
        assertRefused(withMachine(halfRotated(), "d", "d", 4), add("d"), "a rotation of the authkey is not finished");
    }

    @Test
    void theAuthkeyIsNotRotatedWhereThatIsUnsafeOrUseless() {
        assertRefused(switchedOff(THREE, "c"), rotateAuthkey("a"), "All nodes must be online");
        assertRefused(
                after(
                        TWO,
                        edit(conf -> conf.root().sections("quorum").getFirst().set("two_node", "1"))),
                rotateAuthkey("a"),
                "would cause a split brain");
        assertRefused(
                after(
                        THREE,
                        edit(conf -> conf.root().sections("totem").getFirst().set("secauth", "off"))),
                rotateAuthkey("a"),
                "turns encryption off");
    }

    @Test
    void theCaRotationLeavesNoOldPrivateKeyEvenWhileANodeIsDown() {
        FakeCluster start = switchedOff(THREE, "c");
        FakeCluster rotated = after(start, rotateCa());
        Map<String, String> facts =
                ClusterState.of(rotated, ClusterState.contents(start)).facts();
        List<String> keys = facts.keySet().stream()
                .filter(name -> name.startsWith("b tree") && name.endsWith(".key"))
                .toList();
        assertThat(keys).hasSize(6).allSatisfy(name -> assertThat(facts).containsEntry(name, "new"));
        for (String node : List.of("a", "b", "c")) {
            assertThat(facts.get("b tree /etc/pve/nodes/" + node + "/pve-ssl.pem"))
                    .startsWith("new CN=" + node)
                    .endsWith("fits its key true, signed by the CA true");
        }
    }

    @Test
    void aNodeWithoutACertificateGetsANewKeyFromUpdatecerts() {
        Path certificate = EtcPve.NODES.resolve("b/pve-ssl.pem");
        FakeCluster start =
                after(THREE, on("a", (managedHost, _) -> managedHost.etcPve().write(certificate, "damaged")));
        FakeCluster rotated = after(start, rotateCa());
        assertThat(String.join("\n", rotated.transcript)).contains("run 'pvecm updatecerts' on b");
        assertThat(rotated.node("a").files.content(EtcPve.NODES.resolve("b/pve-ssl.key")))
                .isEmpty();
    }
}
