package org.quorate.management.x509;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.management.OperationException;
import org.quorate.management.keys.LoginTickets;

/** OpenSSL has signed the tickets, at the time {@link #ISSUED}. Perl's Digest::SHA has computed the CSRF token. */
class PortableTicketsTest {
    private static final Instant ISSUED = Instant.ofEpochSecond(1_800_000_000);
    private static final String CSRF = "6B49D200:nLIEihHJJLCLEhrDlAPMzv745F834MWFXFmARym7gi8";

    private final List<String> signed = text("tickets.txt").lines().toList();

    private static String text(String name) {
        return new String(OpensslFiles.bytes(name), UTF_8);
    }

    private static LoginTickets tickets(Instant rotated, Instant now) {
        return new LoginTickets(new LoginTickets.Keys(text("rsa.key"), text("pkcs1.pub"), rotated, "www"), () -> now);
    }

    @Test
    void whatIsIssuedIsWhatOpensslAndPerlCompute() throws OperationException {
        LoginTickets tickets = tickets(Instant.EPOCH, ISSUED);
        assertThat(tickets.issue(LoginTickets.ROOT, ISSUED)).isEqualTo(signed.getFirst());
        assertThat(tickets.csrfToken(signed.getFirst())).isEqualTo(CSRF);
        assertThat(tickets.isCsrfToken(CSRF, signed.getFirst(), LoginTickets.ROOT))
                .isTrue();
        assertThat(tickets.isCsrfToken(CSRF, signed.getFirst(), "ann@pve")).isFalse();
    }

    @Test
    void eitherDigestIsAcceptedForTwoHoursAndOnlyForItsUser() throws OperationException {
        for (String ticket : signed.subList(0, 2)) {
            assertThat(tickets(Instant.EPOCH, ISSUED.plusSeconds(7199)).user(ticket))
                    .contains(LoginTickets.ROOT);
            assertThat(tickets(Instant.EPOCH, ISSUED.plusSeconds(7200)).user(ticket))
                    .isEmpty();
            assertThat(tickets(Instant.EPOCH, ISSUED).user(ticket.replace("root@pam", "ann@pve")))
                    .isEmpty();
        }
    }

    @Test
    void thePreviousKeyCountsOnlyForTicketsFromBeforeItsRotation() throws OperationException {
        assertThat(tickets(ISSUED.plusSeconds(60), ISSUED.plusSeconds(90)).user(signed.getLast()))
                .contains(LoginTickets.ROOT);
        assertThat(tickets(ISSUED.minusSeconds(600), ISSUED).user(signed.getLast()))
                .isEmpty();
    }
}
