package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.firstMachine;
import static org.quorate.management.simulation.OperationScenarios.inviteDevice;
import static org.quorate.management.simulation.OperationScenarios.on;
import static org.quorate.management.simulation.OperationScenarios.removeDevice;
import static org.quorate.management.simulation.OperationScenarios.replace;
import static org.quorate.management.simulation.OperationScenarios.switchedOff;
import static org.quorate.management.simulation.OperationScenarios.updatecerts;
import static org.quorate.management.simulation.OperationScenarios.withHaGuest;
import static org.quorate.management.simulation.OperationScenarios.withMachine;
import static org.quorate.management.simulation.OperationScenarios.write;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.change.ExpectedVotesOverride;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.simulation.OperationScenario.Operation;
import org.quorate.management.spi.PmxcfsControl.AwaitedNode;

/** Tests how operations sync, repair what a power loss has emptied, and report a wait for newer files. */
class DurabilityTest {
    private static final FakeCluster ONE = after(firstMachine(), OperationScenarios.create());
    private static final FakeCluster TWO = after(withMachine(ONE, "b", "b", 2), add("b"));
    private static final List<AwaitedNode> NODE_B = List.of(new AwaitedNode(2, "b"));
    private static final String TOKEN = "/access/users/root@pam/token/monitor";
    private static final String KEY = "/root/.ssh/id_rsa";

    private static Operation request(String line, Map<String, String> parameters) {
        String[] words = line.split(" ", 2);
        return on(
                "a",
                (host, log) -> new ClusterApi(host, log).answer(LoginTickets.ROOT, words[0], words[1], parameters));
    }

    private static void assertRun(FakeCluster cluster, Operation operation, boolean succeeds, String... output) {
        assertThat(operation.run(cluster)).as("%s", cluster.transcript).isEqualTo(succeeds);
        for (String text : output) {
            assertThat(cluster.transcript).anyMatch(line -> line.contains(text));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE " + TOKEN, "DELETE /cluster/ha/resources/vm:500"})
    void aRequestSucceedsOnlyWhenItsLastChangeIsSynced(String line) {
        FakeCluster healthy = withHaGuest(after(TWO, request("POST " + TOKEN, Map.of())), "a");
        FakeCluster sick = healthy.copy();
        FakeCluster stale = healthy.copy();
        Operation change = request(line, Map.of());

        assertRun(healthy, change, true);
        FakePmxcfs pmxcfs = healthy.node("a").pmxcfs;
        assertThat(pmxcfs.syncedVersion).isEqualTo(pmxcfs.tree().version());

        sick.node("a").pmxcfs.isDiskHanging = true;
        assertRun(sick, change, false, "the change is made, but it is not yet durable", "a disk hangs");

        stale.node("a").pmxcfs.awaited = NODE_B;
        assertRun(stale, change, false, "wait for node 2 (b)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTokensSecretIsShownWhetherOrNotItIsSynced(boolean isDiskHanging) {
        FakeCluster cluster = TWO.copy();
        FakePmxcfs pmxcfs = cluster.node("a").pmxcfs;
        pmxcfs.isDiskHanging = isDiskHanging;
        Operation creation = on("a", (host, log) -> {
            JsonNode answer = new ClusterApi(host, log).answer(LoginTickets.ROOT, "POST", TOKEN, Map.of());
            assertThat(host.files().text(EtcPve.PRIVATE.resolve("token.cfg")))
                    .contains(answer.required("value").asText());
            assertThat(answer.has("warning")).isEqualTo(isDiskHanging);
            assertThat(pmxcfs.syncedVersion < pmxcfs.tree().version()).isEqualTo(isDiskHanging);
        });
        assertRun(cluster, creation, true);
    }

    @Test
    void commandsNameTheWaitBeforeTheyTryToWrite() {
        for (Operation command : List.of(
                updatecerts(),
                OperationScenarios.delnode("b"),
                on("a", (host, log) -> new ExpectedVotesOverride(host).set(2, false, log)),
                on("a", (host, _) -> JoinToken.issue(host, Duration.ofMinutes(1))),
                request("POST " + TOKEN, Map.of()))) {
            FakeCluster cluster = TWO.copy();
            cluster.node("a").pmxcfs.awaited = NODE_B;
            Instant start = cluster.now();
            assertRun(cluster, command, false, "wait for node 2 (b)", "accept-stale");
            assertThat(cluster.now()).isBefore(start.plusSeconds(5));
        }
    }

    @Test
    void updatecertsAtBootOnlyWarnsOfTheWait() {
        FakeCluster cluster = TWO.copy();
        cluster.node("a").pmxcfs.awaited = NODE_B;
        assertRun(cluster, updatecerts("silent", "1"), true, "accept-stale");
    }

    @Test
    void updatecertsKeepsRootsOwnListUntilTheSharedOneIsDurable() {
        Path list = Path.of("/root/.ssh/authorized_keys");
        FakeCluster cluster = after(TWO, on("a", (host, _) -> {
            host.files().delete(list);
            host.files().write(list, "ssh-rsa AAAAmine me\n");
        }));
        cluster.node("a").pmxcfs.isDiskHanging = true;
        Instant start = cluster.now();
        assertRun(cluster, updatecerts(), true, "not yet linked");
        assertThat(cluster.now()).isBefore(start.plusSeconds(15));
        assertRun(
                cluster,
                on("a", (host, _) -> assertThat(host.files().isLink(list)).isFalse()),
                true);

        cluster.node("a").pmxcfs.isDiskHanging = false;
        assertRun(cluster, updatecerts(), true);
        assertRun(
                cluster,
                on("a", (host, _) -> assertThat(host.files().isLink(list)).isTrue()),
                true);
    }

    @Test
    void addingASecondVoteSucceedsAlthoughItEndsQuorum() {
        assertRun(
                ONE.copy(),
                request("POST /cluster/config/nodes/b", Map.of("link0", "10.0.0.2", "link1", "10.0.1.2")),
                true,
                "not yet durable");
    }

    @Test
    void aNodeIsRemovedQuicklyAlthoughADiskHangs() {
        FakeCluster cluster = TWO.copy();
        cluster.node("a").pmxcfs.isDiskHanging = true;
        Instant start = cluster.now();
        assertRun(cluster, request("DELETE /cluster/config/nodes/b", Map.of()), true, "not yet durable");
        assertThat(cluster.now()).isBefore(start.plusSeconds(30));
    }

    @Test
    void aWaitingNodeAdmitsNoReplacementButCanGiveUpItsPeer() {
        FakeCluster cluster = withMachine(switchedOff(after(TWO, inviteDevice()), "b"), "new-b", "b", 2);
        cluster.idle();
        cluster.node("a").pmxcfs.awaited = NODE_B;
        assertRun(cluster, replace("new-b"), false, "wait for node 2 (b)", "accept-stale");
        Instant start = cluster.now();
        assertRun(cluster, on("a", (host, log) -> new ExpectedVotesOverride(host).set(2, true, log)), false);
        assertThat(cluster.now()).isBefore(start.plusSeconds(5));
        assertRun(cluster, removeDevice("others-are-off", "1"), true, "going on without node 2 (b)");
    }

    @Test
    void aNodeThatHasLostItsPeerAndQnetdDoesNotWaitForTheWitness() {
        FakeCluster cluster = switchedOff(after(TWO, inviteDevice()), "b");
        cluster.isQnetdUp = false;
        cluster.formRings();
        cluster.idle();
        cluster.node("a").pmxcfs.awaitsWitness = true;
        assertRun(cluster, removeDevice("others-are-off", "1"), true, "going on without b, which", "Removed Qdevice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0", "private key of a, made earlier"})
    void updatecertsCompletesRootsKey(String privateKey) {
        FakeCluster cluster = ONE.copy();
        FakeNode node = cluster.node("a");
        node.put(KEY, privateKey);
        node.put(KEY + ".pub", "");
        assertRun(cluster, updatecerts(), true);
        assertThat(node.files.content(Path.of(KEY)))
                .isEqualTo(privateKey.contains("key") ? privateKey : "private key of a");
        assertThat(node.files.content(Path.of(KEY + ".pub"))).startsWith("ssh-rsa ");
    }

    @Test
    void updatecertsKeepsAKeyThatItCannotRead() {
        FakeCluster cluster = ONE.copy();
        cluster.node("a").put(KEY, "encrypted");
        cluster.node("a").put(KEY + ".pub", "");
        assertRun(cluster, updatecerts(), true, "ssh-keygen -y");
        assertThat(cluster.node("a").files.content(Path.of(KEY))).isEqualTo("encrypted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes/a/pve-ssl.pem", "nodes/a/pve-ssl.key", "pve-root-ca.pem", "authkey.pub"})
    void updatecertsReplacesAnEmptyFile(String file) {
        FakeCluster cluster = after(ONE, write("a", file, ""), updatecerts());
        assertThat(cluster.node("a").files.content(EtcPve.ROOT.resolve(file))).startsWith("-----BEGIN");
    }
}
