package org.quorate.management.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RandomSource;
import org.quorate.management.OperationException;
import org.quorate.management.conf.NodelistEntry;

class CredentialsTest {
    private static LoginTickets tickets(String key, long minutes) {
        return new LoginTickets(
                LoginTickets.Keys.of(key),
                Clock.fixed(Instant.ofEpochSecond(1_800_000_000 + 60 * minutes), ZoneOffset.UTC));
    }

    @Test
    void aTicketLastsTwoHoursWithOneKey() throws OperationException {
        String ticket = tickets("key", 0).issue(LoginTickets.ROOT);
        assertThat(tickets("key", 119).user(ticket)).contains(LoginTickets.ROOT);
        assertThat(tickets("key", -4).user(ticket)).contains(LoginTickets.ROOT);
        assertThat(tickets("key", 120).user(ticket)).isEmpty();
        assertThat(tickets("key", -6).user(ticket)).isEmpty();
        assertThat(tickets("other", 0).user(ticket)).isEmpty();
        assertThatThrownBy(() -> tickets("", 0).user(ticket)).isInstanceOf(OperationException.class);
    }

    @Test
    void noCharacterOfATicketCanBeChanged() throws OperationException {
        String ticket = tickets("key", 0).issue(LoginTickets.ROOT);
        for (int i = 0; i < ticket.length(); i++) {
            assertThat(tickets("key", 0)
                            .user(ticket.substring(0, i) + (char) (ticket.charAt(i) ^ 1) + ticket.substring(i + 1)))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "fd00::1"})
    void anInvitationIsReadOnlyAsAWhole(String host) throws OperationException {
        JoinToken joinToken = new JoinToken(host, "0B:".repeat(31) + "FF", Secrets.randomToken(RandomSource.seeded(1)));
        String text = joinToken.text();
        assertThat(JoinToken.parse(text)).isEqualTo(joinToken);
        assertThatThrownBy(() -> JoinToken.parse(text.substring(0, text.length() - 1)))
                .hasMessageContaining("invalid or incomplete");
    }

    @Test
    void onlyTheKeysOfTheRemovedNodeGo() {
        List<String> others =
                List.of("ssh-rsa AAAAb root@pve10", "ssh-rsa AAAAa root@clone", "ssh-ed25519 AAAAc me@pve1");
        List<String> all =
                new ArrayList<>(List.of("ssh-rsa AAAAa root@pve1.example.org", "ssh-rsa AAAAa another comment"));
        all.addAll(others);
        assertThat(SshKeys.withoutRootOf("pve1", all)).isEqualTo(others);
    }

    @Test
    void theHostKeyOfARemovedNodeGoesUnderEveryAddress() {
        NodelistEntry node = new NodelistEntry("pve1", 1, 1, new TreeMap<>(Map.of(0, "10.0.1.1")));
        List<String> others = List.of(
                "clone,10.0.1.2 ssh-rsa AAAAone pvecm", "@revoked * ssh-rsa AAAAone", "backup ssh-rsa AAAAother");
        List<String> all = new ArrayList<>(others);
        all.addAll(List.of("pve1 ssh-rsa AAAAone", "10.0.0.1 ssh-rsa AAAAone", "pve1,10.0.1.1 ssh-rsa AAAAone pvecm"));
        assertThat(SshKeys.withoutHost(node, all)).isEqualTo(others);
    }
}
