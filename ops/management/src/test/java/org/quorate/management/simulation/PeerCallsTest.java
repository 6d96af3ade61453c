package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.withMachine;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.quorate.management.change.ConfigRolloutVerifier;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.peer.PeerApiClient;

/** A node is sent nothing before its proof, whatever answers there. */
class PeerCallsTest {
    private static final Path ENTRY_OF_B = QuorateNodes.entry("b");

    private final FakeCluster cluster = after(
            withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2), add("b"));
    private final FakeNode a = cluster.node("a");
    private final FakeNode b = cluster.node("b");

    private JsonNode callB() throws IOException {
        return new PeerApiClient(a.inspector()).ask("b", 1, ConfigRolloutVerifier.PATH, Map.of());
    }

    @Test
    void aRenamedNodeIsListedUnderItsNewNameAlone() throws IOException {
        cluster.addName("second", b);
        assertThat(after(cluster, OperationScenarios.rename("b", "second"))
                        .node("a")
                        .inspector()
                        .files()
                        .list(EtcPve.ROOT.resolve(QuorateNodes.PATH)))
                .containsExactlyInAnyOrder(QuorateNodes.entry("a"), QuorateNodes.entry("second"));
    }

    @Test
    void aNodeListsItselfAgain() throws IOException {
        a.inspector().files().delete(ENTRY_OF_B);
        cluster.idle();
        assertThat(a.inspector().files().exists(ENTRY_OF_B)).isTrue();
    }

    @Test
    void onlyANodeOfProxmoxWithoutQuorateGetsATicket() throws IOException {
        PeerApiClient client = new PeerApiClient(a.inspector());
        ThrowingCallable read = () -> client.read(client.entryOf("b"), ConfigRolloutVerifier.PATH, Map.of());
        b.givesProofs = false;
        cluster.proxmoxVersion = "9.3.0";
        assertThatThrownBy(read).hasMessageContaining("has not proven");
        a.inspector().files().delete(ENTRY_OF_B);
        assertThatThrownBy(read).as("the fake knows no real ticket").hasMessageContaining("invalid ticket");
        cluster.proxmoxVersion = "";
        assertThatThrownBy(read).hasMessageContaining("has not proven");
    }

    @Test
    void aNodeThatGivesNoProofIsSentNothing() throws IOException {
        assertThat(callB().has("config_version")).isTrue();
        b.givesProofs = false;
        assertThatThrownBy(this::callB).hasMessageContaining("has not proven");
    }

    @Test
    void aJoinTokenIsNotSentToAServerThatCannotProveIt() throws IOException {
        FakeCluster three = after(withMachine(cluster, "c", "c", 3));
        JoinToken token = JoinToken.issue(three.node("a").inspector(), Duration.ofDays(7));
        three.node("a").givesProofs = false;
        assertThat(add("c", "invite", token.text()).run(three)).isFalse();
        three.node("a").givesProofs = true;
        assertThat(add("c", "invite", token.text()).run(three)).isTrue();
    }
}
