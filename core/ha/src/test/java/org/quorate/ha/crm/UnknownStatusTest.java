package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resources;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NotUnderstood;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** Status files that a later pve-ha-manager has written. */
final class UnknownStatusTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String VM = "vm:100";
    private static final String ENTRY = "/service_status/" + VM;
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final FakeCluster cluster = FakeCluster.safe(3);

    /** The first is a part of what pve-ha-manager 5.2.8 wrote. */
    @ParameterizedTest
    @ValueSource(strings = {"""
            {"imbalance":0,"master_node":"node3","node_status":{"node1":"unknown","node2":"online","node3":"online"},"service_status":{
            "vm:101":{"cmd":["migrate","node3",{"common":"2"}],"migrate-options":{"common":"1"},"node":"node1","state":"migrate",
            "target":"node2","uid":"2bG8dnNfKV+CWSI5hBuBbQ"},
            "vm:103":{"node":"node1","running":1,"state":"started","uid":"AEUlvcZGGed3Qb+H6B6BRQ"}},"timestamp":281}""", """
            {"imbalance":0.25,"new":{"a":[1,null,"\\""]},"node_status":{},"node_request":{"a":{"maintenance":1,"reboot":"now"}},
            "disarm":{"mode":"freeze","state":"disarmed","until":5},
            "service_status":{"vm:101":{"cmd":["migrate","b",{},7,"x"],"node":"a","state":"paused","uid":"u","since":null}}}"""})
    void aStatusIsWrittenAsItWasRead(String text) throws IOException {
        assertThat(JSON.readTree(
                        ManagerStatusJson.format(ManagerStatusJson.parse(text).copy())))
                .isEqualTo(JSON.readTree(text));
    }

    @Test
    void theEmptyTextThatRelease111LeavesInACommandIsNoOption() {
        ManagerStatus status = ManagerStatusJson.parse("""
                {"service_status":{"vm:100":{"cmd":["migrate","b",""],"node":"a","state":"started"}}}""");
        assertThat(requireNonNull(status.services.get(VM)).commandOptions()).isEqualTo(Map.of());
    }

    @Test
    void unknownMembersNeverMakeTheFileTooLarge() {
        String half = "x".repeat(Resources.MAX_STATUS_BYTES / 2);
        ManagerStatus status = ManagerStatusJson.parse("""
                {"a":"%s","service_status":{"vm:100":{"node":"a","state":"started","b":"%s"}}}""".formatted(half, half));
        assertThat(ManagerStatusJson.format(status)).contains(VM).hasSizeLessThan(1000);
    }

    private JsonNode read(String path) throws IOException {
        return JSON.readTree(cluster.read(path).orElseThrow());
    }

    private void edit(String path, Consumer<ObjectNode> change) throws IOException {
        ObjectNode json = (ObjectNode) read(path);
        change.accept(json);
        cluster.write(path, json.toString());
    }

    private void runGuestAndStopDaemons() {
        cluster.add(VM, "n2");
        cluster.run(60);
        for (String node : NODES.reversed()) {
            cluster.node(node).stop(ExitReason.RESTART);
            cluster.runUntil(() -> !cluster.node(node).hasDaemons());
        }
    }

    private void startDaemons() {
        NODES.forEach(node -> cluster.node(node).startDaemons());
        cluster.run(60);
    }

    @Test
    void theDaemonsKeepUnknownMembersAndThoseOfAnEntryEndWithItsState() throws IOException {
        runGuestAndStopDaemons();
        edit(PveStore.lrmStatusPath("n2"), json -> json.put("new", 1).put("mode", "active"));
        edit(PveStore.MANAGER_STATUS, json -> {
            json.put("new", 2).withObject("/node_request/n3").put("reboot", 1);
            json.withObject(ENTRY).put("state", "started").put("new", 3);
        });
        startDaemons();
        assertThat(read(PveStore.lrmStatusPath("n2")).path("new").asInt()).isEqualTo(1);
        JsonNode status = read(PveStore.MANAGER_STATUS);
        assertThat(status.path("new").asInt()).isEqualTo(2);
        assertThat(status.at(ENTRY + "/new").asInt()).isEqualTo(3);
        assertThat(status.at("/node_request/n3/reboot").asInt()).isEqualTo(1);
        assertThat(cluster.status().notUnderstood)
                .extracting(NotUnderstood::text)
                .containsExactly("the request 'reboot' for node n3");

        cluster.request(VM, RequestedState.STOPPED);
        cluster.runUntil(() -> cluster.stateOf(VM) == ServiceState.STOPPED);
        assertThat(read(PveStore.MANAGER_STATUS).at(ENTRY).has("new")).isFalse();
    }

    @Test
    void aServiceInAnUnknownStateIsReportedAndLeftRunningWhileTheOthersAreManaged() throws IOException {
        runGuestAndStopDaemons();
        edit(PveStore.MANAGER_STATUS, json -> json.withObject(ENTRY).put("state", "paused"));
        cluster.add("vm:101", "n3");
        startDaemons();
        assertThat(read(PveStore.MANAGER_STATUS).at(ENTRY + "/state").asText()).isEqualTo("error");
        assertThat(cluster.status().notUnderstood)
                .extracting(NotUnderstood::text)
                .containsExactly("the state 'paused' of vm:100");
        assertThat(cluster.runningOn(VM)).containsExactly("n2");
        assertThat(cluster.runningOn("vm:101")).containsExactly("n3");
    }

    @Test
    void anLrmKeepsProtectingAServiceInAnUnknownStateAndReportsNoSuccess() throws IOException {
        cluster.add(VM, "n2");
        cluster.run(60);
        NODES.forEach(node -> cluster.node(node).dropCrm());
        edit(
                PveStore.MANAGER_STATUS,
                json -> json.withObject(ENTRY).put("state", "paused").put("uid", "new"));
        cluster.run(30);
        assertThat(cluster.status().activeServicesOf("n2")).isEqualTo(1);
        assertThat(cluster.store().readLrmStatus("n2").results())
                .extractingByKey("new")
                .extracting(JobResult::exitCode)
                .isEqualTo(JobResult.UNKNOWN_COMMAND);
    }

    @Test
    void theWordOfAnUnknownStateIsShortAndPrintable() {
        ManagerStatus status = ManagerStatusJson.parse("""
                {"service_status":{"vm:100":{"node":"a","state":"a\\n\\u001b[2J\\u202e%s"}}}""".formatted("x".repeat(100_000)));
        assertThat(requireNonNull(status.services.get(VM)).stateWord())
                .startsWith("a??[2J?x")
                .hasSize(NotUnderstood.MAX_LENGTH);
    }

    @Test
    void anUnknownStateOfANodeIsReportedAndStopsNoManagement() throws IOException {
        runGuestAndStopDaemons();
        edit(PveStore.MANAGER_STATUS, json -> json.withObject("/node_status").put("n3", "draining"));
        cluster.add("vm:101", "n3");
        startDaemons();
        assertThat(cluster.runningOn("vm:101")).containsExactly("n3");
        assertThat(cluster.runningOn(VM)).containsExactly("n2");
        assertThat(cluster.status().notUnderstood)
                .extracting(NotUnderstood::text)
                .containsExactly("the state 'draining' of node n3");
    }

    @Test
    void anUnknownDisarmModeIsReportedAndCanBeEnded() throws IOException {
        runGuestAndStopDaemons();
        edit(
                PveStore.MANAGER_STATUS,
                json -> json.putObject("disarm").put("mode", "drain").put("state", "disarming"));
        startDaemons();
        assertThat(cluster.status().notUnderstood)
                .extracting(NotUnderstood::text)
                .containsExactly("the disarm mode 'drain'");
        cluster.write(PveStore.COMMANDS, "arm-ha\n");
        cluster.runUntil(() -> cluster.stateOf(VM) == ServiceState.STARTED);
    }
}
