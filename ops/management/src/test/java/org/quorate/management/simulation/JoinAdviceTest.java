package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.management.change.ClusterCreation;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.LoginTickets;

/** The member chooses its advice by the code of a refusal, so words in a name or a message do not mislead it. */
class JoinAdviceTest {
    @ParameterizedTest
    @CsvSource({
        "a, 2, link0, 10.0.0.2, 0, give this machine another name",
        "uplink, 1, link0, 10.0.0.2, 0, omit --nodeid",
        "b, 2, link0, 10.0.0.1, 0, specify one unused address",
        "b, 2, link1, 10.0.1.2, 0, specify one unused address",
        "b, 2, link0, fd00::2, 0, specify one unused address",
        "uplink, 2, link0, 10.0.0.2, 1, use 'pvecm add' to join as a new node",
        "a, 1, link0, 10.0.0.1, 1, compare with /etc/pve/corosync.conf",
    })
    void aRefusedNodeGetsTheAdviceForItsMistake(
            String name, String id, String link, String address, String replaces, String advice) throws IOException {
        FakeNode member = member();

        JsonNode checks = member.service()
                .api()
                .answer(
                        LoginTickets.ROOT,
                        "POST",
                        "/quorate/join/check",
                        Map.of(
                                "node",
                                name,
                                "nodeid",
                                id,
                                link,
                                address,
                                "replace",
                                replaces,
                                "apiversion",
                                "1",
                                "attempt",
                                "first"))
                .path("checks");

        JsonNode last = checks.get(checks.size() - 1);
        assertThat(last.path("verdict").asText()).isEqualTo("FAILED");
        assertThat(last.path("remedy").asText()).startsWith(advice);
    }

    private static FakeNode member() throws IOException {
        FakeNode member = new FakeCluster().addMachine("a", "a", 1);
        new ClusterCreation(member.inspector())
                .run(OperationScenarios.given("clustername", "lab"), member.console(false));
        return member;
    }

    @Test
    void anInvitationCannotChangeAMember() throws IOException {
        FakeNode member = member();
        String guest = JoinToken.userOf(
                JoinToken.issue(member.inspector(), Duration.ofMinutes(5)).secret());
        String before = member.files.content(EtcPve.COROSYNC_CONF);
        Map<String, String> forced = Map.of("node", "a", "force", "1", "link0", "10.0.0.9", "attempt", "first");

        assertThatThrownBy(() -> member.service().api().answer(guest, "POST", "/quorate/join", forced))
                .hasMessage("can't add existing node 'a'");
        assertThat(member.files.content(EtcPve.COROSYNC_CONF)).isEqualTo(before);
    }

    @Test
    void aNodeThatRejoinsKeepsTheIdsOfItsOwnGuests() throws IOException {
        FakeNode member = member();
        member.inspector().etcPve().write(EtcPve.NODES.resolve("b/lxc/100.conf"), "");
        member.inspector().etcPve().write(EtcPve.NODES.resolve("a/lxc/101.conf"), "");
        Map<String, String> request = Map.of("node", "b", "link0", "10.0.0.2", "guests", "100,101", "attempt", "first");

        assertThat(member.service()
                        .api()
                        .answer(LoginTickets.ROOT, "POST", "/quorate/join/check", request)
                        .toString())
                .contains("guests with the same ids: 101\"");
    }
}
