package org.quorate.agent.acts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.status.Disarm;
import org.quorate.management.OperationException;
import org.quorate.management.rolling.state.RollingFile;

/** Tests the HA actions with the real operations and the real forecast. The files are those of Proxmox's managers. */
class HaActionTest {
    private static final String WHO = "root@pam from 10.0.0.9";

    private final FakeHaFiles files = new FakeHaFiles();
    private final List<String> clusterLog = new ArrayList<>();
    private final List<String> objections = new ArrayList<>();
    private final DashboardActionHandler acts = new DashboardActionHandler(
            HaAction.all(files.host()),
            moves -> objections.stream().map(each -> moves + each).toList(),
            () -> {
                throw new OperationException("the machine is locked");
            },
            _ -> {},
            clusterLog::add);

    /** Sends a request of the form {@code NAME KEY=VALUE ...}. */
    private JsonNode send(String request) throws IOException {
        List<String> words = List.of(request.split(" "));
        return acts.answer(
                WHO,
                words.getFirst(),
                words.stream()
                        .skip(1)
                        .map(word -> word.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    private void confirm(String request, JsonNode plan) throws IOException {
        assertThat(send(request + " yes=1 seal=" + plan.path("seal").asText()).toString())
                .contains("is stored");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ha-state sid=vm:100 state=stopped | vm:100: stop on n1         | resources.cfg | state stopped
            ha-move sid=100 node=n3           | vm:100: move from n1 to n3 | crm_commands  | migrate vm:100 n3
            ha-move sid=ct:101 node=n3        | ct:101: move from n2 to n3 | crm_commands  | relocate ct:101 n3
            ha-maintenance node=n2 verb=begin | ct:101: move from n2 to n3 | crm_commands  | enable-node-maintenance n2
            ha-disarm resource-mode=freeze    | ct:101: leave unmanaged on n2 | crm_commands  | disarm-ha freeze
            """)
    void thePreviewForecastsAndOnlyTheConfirmationWrites(String request, String effect, String file, String line)
            throws IOException {
        Map<String, String> before = Map.copyOf(files.texts);
        JsonNode plan = send(request);
        assertThat(plan.at("/effects/0").asText()).isEqualTo(effect);
        assertThat(plan.path("question").asText().isEmpty()).isEqualTo(!request.startsWith("ha-disarm"));
        assertThat(files.texts).isEqualTo(before);
        confirm(request, plan);
        assertThat(files.read("ha/" + file).orElseThrow()).contains(line);
        assertThat(clusterLog)
                .containsExactly("dashboard action by " + WHO + ": "
                        + plan.path("command").asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ha-move sid=ct:101 node=n3", "ha-maintenance node=n2 verb=begin"})
    void anObjectionOfThePreflightComesFirstAndRefusesNothing(String request) throws IOException {
        objections.add(" lacks 7 MiB");
        JsonNode plan = send(request);
        assertThat(plan.at("/effects/0").asText()).isEqualTo("WARNING: {ct:101=n3} lacks 7 MiB");
        objections.set(0, " lacks 8 MiB");
        assertThat(send(request + " seal=" + plan.path("seal").asText()).toString())
                .contains("is stored");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ha-move sid=vm:100 node=n1        | is already on n1
            ha-move sid=vm:100 node=n9        | n9 is not an online node
            ha-move sid=vm:7 node=n2          | is not HA managed
            ha-cleanup sid=vm:100             | is that of Proxmox VE
            ha-restart sid=vm:100             | is that of Proxmox VE
            ha-confirm-off node=n2            | is a member of the cluster at this moment
            ha-confirm-off node=n9            | no such cluster node
            ha-maintenance node=n9 verb=begin | no such cluster node
            ha-maintenance node=n1 verb=end   | is not in maintenance
            ha-state sid=vm:100 state=ignored | Parameter verification failed
            ha-arm                            | already armed
            """)
    void whatCannotWorkIsRefusedInThePreview(String request, String refusal) {
        assertThatThrownBy(() -> send(request)).hasMessageContaining(refusal);
    }

    @Test
    void rulesRefuseAMoveOrKeepAServiceOnItsNode() throws IOException {
        files.write("ha/rules.cfg", "resource-affinity: apart\n\tresources vm:100,ct:101\n\taffinity negative\n");
        assertThatThrownBy(() -> send("ha-move sid=vm:100 node=n2")).hasMessageContaining("in negative affinity");
        files.write("ha/rules.cfg", "node-affinity: home\n\tresources vm:100\n\tnodes n1\n\tstrict 1\n");
        assertThatThrownBy(() -> send("ha-move sid=vm:100 node=n2")).hasMessageContaining("not allowed on target node");
        assertThat(send("ha-maintenance node=n1 verb=begin").path("question").asText())
                .startsWith("No other node can take vm:100");
    }

    @Test
    void aNodeIsConfirmedOffOnlyAfterTheQuestionAndWhileItIsAbsent() throws IOException {
        String request = "ha-confirm-off node=n2";
        String present = files.read(".members").orElseThrow();
        String absent = present.replace("\"n2\": {\"online\": 1}", "\"n2\": {\"online\": 0}");
        files.write(".members", absent);
        JsonNode plan = send(request);
        assertThat(plan.at("/effects/0").asText()).isEqualTo("ct:101: move from n2 to n3");
        assertThat(plan.path("question").asText())
                .contains("its services will run twice", "Services of n2: ct:101")
                .endsWith("Have you checked that n2 is powered off?");
        assertThatThrownBy(() -> send(request + " seal=" + plan.path("seal").asText()))
                .hasMessageContaining("not answered with yes");
        files.write(".members", present);
        assertThatThrownBy(() -> confirm(request, plan)).hasMessageContaining("so it is not powered off");
        files.write(".members", absent.replace("\"quorate\": 1", "\"quorate\": 0"));
        assertThatThrownBy(() -> confirm(request, plan)).hasMessageContaining("quorum");
        assertThat(files.read("ha/confirmed_off")).isEmpty();

        files.write(".members", absent);
        confirm(request, plan);
        assertThat(files.read("ha/confirmed_off").orElseThrow()).contains("n2");
    }

    @Test
    void aForecastThatHasChangedIsNotCarriedOut() throws IOException {
        String request = "ha-maintenance node=n1 verb=begin";
        JsonNode plan = send(request);
        files.write("ha/rules.cfg", "node-affinity: home\n\tresources vm:100\n\tnodes n1,n2\n");
        assertThatThrownBy(() -> confirm(request, plan)).hasMessageContaining("nothing was done");
        assertThat(files.read("ha/crm_commands")).isEmpty();
        assertThat(clusterLog).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ha-maintenance node=n1 verb=begin", "ha-move sid=vm:100 node=n3"})
    void aRepeatedRequestDoesNotClaimThatTheServiceCannotMove(String request) throws IOException {
        confirm(request, send(request));
        assertThatThrownBy(() -> send(request)).hasMessageStartingWith("an earlier request still waits");
        assertThat(send("ha-move sid=ct:101 node=n3").toString()).contains("ct:101: move from n2 to n3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ha-disarm resource-mode=freeze    | ha-arm                          | arm-ha
            ha-maintenance node=n1 verb=begin | ha-maintenance node=n1 verb=end | disable-node-maintenance n1
            """)
    void aRequestThatStillWaitsCanBeUndone(String request, String undo, String command) throws IOException {
        confirm(request, send(request));
        confirm(undo, send(undo));
        assertThat(files.read("ha/crm_commands").orElseThrow().lines()).endsWith(command);
    }

    @Test
    void aRollingOperationOfALaterReleaseNeedsAnAnswer() throws IOException {
        files.write(RollingFile.NAME, "{\"format\": 99}");
        assertThat(send("ha-move sid=vm:100 node=n3").path("question").asText()).contains("may interfere");
    }

    @Test
    void aRequestThatWouldTakeEffectLaterNeedsAnAnswer() throws IOException {
        files.setStatus(status -> status.disarm = new Disarm("freeze", true));
        assertThat(send("ha-state sid=vm:100 state=stopped").path("question").asText())
                .startsWith("HA is disarmed");
        assertThatThrownBy(() -> send("ha-maintenance node=n1 verb=begin"))
                .hasMessageContaining("HA stack is disarmed");
        files.setStatus(status -> status.timestamp = 1L);
        assertThat(send("ha-arm").path("question").asText()).startsWith("No HA master is active");
    }
}
