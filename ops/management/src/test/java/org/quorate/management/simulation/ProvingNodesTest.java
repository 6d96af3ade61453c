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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.host.ProvingNodes;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.change.ClusterLeave;
import org.quorate.management.change.ConfigRolloutVerifier;
import org.quorate.management.join.JoinServer;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.ProvingNodeList;
import org.quorate.management.peer.PeerApiClient;

/** The list of nodes that prove themselves decides how a node is called, whatever answers there. */
class ProvingNodesTest {
    private static final Path ENTRY_OF_B = ProvingNodes.DIRECTORY.resolve("b");

    private final FakeCluster cluster = after(
            withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2), add("b"));
    private final FakeNode a = cluster.node("a");
    private final FakeNode b = cluster.node("b");

    private JsonNode callB() throws IOException {
        return new PeerApiClient(a.inspector()).ask("b", 1, ConfigRolloutVerifier.PATH, Map.of());
    }

    @Test
    void everyMemberListsItselfAndHasACopy() {
        assertThat(a.files.content(ProvingNodes.LOCAL_COPY)).isEqualTo("a\nb\n");
        assertThat(b.files.content(ProvingNodes.LOCAL_COPY)).isEqualTo("a\nb\n");
    }

    @Test
    void aListedNodeThatGivesNoProofIsSentNothing() throws IOException {
        assertThat(callB().has("config_version")).isTrue();
        b.givesProofs = false;
        assertThatThrownBy(this::callB).hasMessageContaining("has not proven", "delete " + ENTRY_OF_B);
    }

    @Test
    void aNodeThatWasDowngradedStaysOffTheListAndGetsATicket() throws IOException {
        b.givesProofs = false;
        b.inspector().files().createDirectories(Path.of("/run/quorate"));
        b.inspector().files().createFile(Path.of("/run/quorate/proof-withdrawn"));
        b.inspector().files().delete(ENTRY_OF_B);
        cluster.idle();
        assertThat(a.files.content(ProvingNodes.LOCAL_COPY)).isEqualTo("a\n");
        assertThat(callB().has("config_version")).isTrue();
    }

    @Test
    void aRenamedNodeIsListedUnderItsNewNameAlone() {
        cluster.addName("second", b);
        assertThat(after(cluster, OperationScenarios.rename("b", "second"))
                        .node("a")
                        .files
                        .content(ProvingNodes.LOCAL_COPY))
                .isEqualTo("a\nsecond\n");
    }

    @Test
    void theCopyDoesNotShrinkWhileNothingIsMounted() throws IOException {
        a.inspector().programs().output(new byte[0], "systemctl", "stop", "pve-cluster");
        new ProvingNodeList(a.inspector()).updateCopy();
        assertThat(a.files.content(ProvingNodes.LOCAL_COPY)).isEqualTo("a\nb\n");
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

    @ParameterizedTest
    @CsvSource({"0123abcd, false", "proving-0123abcd, true"})
    void onlyAReplacementThatCanProveItselfStaysListed(String attempt, boolean staysListed) throws IOException {
        FakeNode member = OperationScenarios.switchedOff(after(withMachine(cluster, "c", "c", 3), add("c")), "b")
                .node("a");
        ValidatedParameters request =
                JoinServer.PARAMETERS.check(Map.of("node", "b", "replace", "1", "attempt", attempt));
        assertThat(member.run((host, operator) -> new JoinServer(host, operator).admit(request, LoginTickets.ROOT)))
                .isTrue();
        assertThat(new ProvingNodeList(member.inspector()).lists("b")).isEqualTo(staysListed);
    }

    @Test
    void aRollbackToABackupWithoutTheListUnlistsNoNode() throws IOException {
        b.givesProofs = false;
        a.inspector().files().deleteTree(ProvingNodes.DIRECTORY);
        ProvingNodeList list = new ProvingNodeList(a.inspector());
        list.updateCopy();
        assertThatThrownBy(this::callB).hasMessageContaining("has not proven");
        list.addThisNode();
        assertThat(a.inspector().files().exists(ENTRY_OF_B)).isTrue();
    }

    @Test
    void aNodeThatLeavesForgetsTheOthers() {
        FakeCluster apart = after(
                cluster, OperationScenarios.on("b", (host, operator) -> new ClusterLeave(host).run(true, operator)));
        assertThat(apart.node("b").files.content(ProvingNodes.LOCAL_COPY)).isEqualTo("b\n");
    }
}
