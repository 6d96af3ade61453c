package org.quorate.management.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RandomSource;
import org.quorate.management.OperationException;
import org.quorate.management.conf.NodelistEntry;

class CredentialsTest {
    private static final Instant ISSUED = Instant.ofEpochSecond(1_800_000_000);

    private Instant now = ISSUED;

    /** Its key is no RSA key, as on a node whose file is damaged. */
    private final LoginTickets tickets = new LoginTickets(LoginTickets.Keys.of("key"), () -> now);

    private Optional<String> userAfter(long minutes, String ticket) {
        now = ISSUED.plusSeconds(60 * minutes);
        return tickets.user(ticket);
    }

    @Test
    void withoutATicketKeyATicketLastsTwoHoursAndOnlyWithItsIssuer() throws OperationException {
        String ticket = tickets.issue(LoginTickets.ROOT, ISSUED);
        assertThat(new LoginTickets(tickets.keys(), () -> now).user(ticket)).isEmpty();
        assertThat(userAfter(119, ticket)).contains(LoginTickets.ROOT);
        assertThat(userAfter(-4, ticket)).contains(LoginTickets.ROOT);
        assertThat(userAfter(120, ticket)).isEmpty();
        assertThat(userAfter(-6, ticket)).isEmpty();
    }

    @Test
    void noCharacterOfATicketCanBeChanged() throws OperationException {
        String ticket = tickets.issue(LoginTickets.ROOT, ISSUED);
        // The last digit before the padding has bits that Base64 does not use.
        for (int i = 0; i < ticket.indexOf('=') - 1; i++) {
            assertThat(tickets.user(ticket.substring(0, i) + (char) (ticket.charAt(i) ^ 1) + ticket.substring(i + 1)))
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
