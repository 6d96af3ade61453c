package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.host.ApiClient;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.RootPasswordChanges;

class LoginHandlerTest {
    private final FakeService service;

    LoginHandlerTest(@TempDir Path root) throws Exception {
        service = new FakeService(root);
    }

    private FakeExchange login(String user, String password) throws IOException {
        return service.send(FakeService.request(
                "POST /access/ticket",
                "username=" + URLEncoder.encode(user, UTF_8) + "&password=" + URLEncoder.encode(password, UTF_8)));
    }

    private String ticket(String password) throws IOException {
        return login(LoginTickets.ROOT, password).data().path("ticket").asText();
    }

    @Test
    void aTicketWorksAsACookieAndInTheAuthorizationHeader() throws IOException {
        JsonNode login = login(LoginTickets.ROOT, FakeService.PASSWORD).data();
        String ticket = login.path("ticket").asText();
        for (String form : List.of(ticket, URLEncoder.encode(ticket, UTF_8))) {
            for (String header : List.of("Cookie", "Authorization")) {
                FakeExchange write = FakeService.request("POST /none", "").with(header, "PVEAuthCookie=" + form);
                assertThat(service.send(write.with(
                                        ApiClient.CSRF_HEADER,
                                        login.path(ApiClient.CSRF_HEADER).asText()))
                                .status())
                        .isEqualTo(501);
            }
        }
    }

    @Test
    void aFailureTakesThePenaltyAndIsLoggedAsProxmoxLogsIt() throws IOException {
        assertThat(login("root@pam rhost=10.0.0.1\n", "x").status()).isEqualTo(401);
        assertThat(login(LoginTickets.ROOT, "wrong").reason()).isEqualTo("authentication failure");
        assertThat(service.nanoTime()).isEqualTo(2 * LoginQueue.PENALTY.toNanos());
        assertThat(service.log)
                .containsExactly(
                        "authentication failure; rhost=192.0.2.9 user=root@pam?rhost?10.0.0.1? msg=no such user",
                        "authentication failure; rhost=192.0.2.9 user=root@pam msg=Authentication failure");
    }

    @Test
    void aTicketIsNotRenewedAfterThePasswordHasChanged() throws IOException {
        String old = ticket(ticket(FakeService.PASSWORD));
        service.put("/etc/shadow", "root:$y$second:20001:0:99999:7:::\n");
        String fresh = ticket(FakeService.PASSWORD);
        assertThat(login(LoginTickets.ROOT, old).status()).isEqualTo(401);
        assertThat(service.log.getLast()).endsWith("has changed since the ticket was issued");
        assertThat(ticket(fresh)).isNotEmpty();
    }

    @Test
    void norIsItOnAnotherNode(@TempDir Path otherRoot) throws Exception {
        String old = ticket(FakeService.PASSWORD);
        FakeService other = new FakeService(otherRoot);
        new RootPasswordChanges(other.host).publish();
        other.put("/etc/shadow", "root:!$y$first:20000:0:99999:7:::\n");
        new RootPasswordChanges(other.host).publish();
        assertThat(ticket(old)).isNotEmpty();

        String shared = "/etc/pve/priv/root-password-changed";
        service.put(shared, other.text(shared));
        assertThat(login(LoginTickets.ROOT, old).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "priv/authkey.key"})
    void whereAChangeWouldNotArriveARenewalKeepsTheOldExpiry(String missing) throws IOException {
        String old = ticket(FakeService.PASSWORD);
        Files.delete(service.below(Path.of("/etc/pve", missing)));
        service.pause(Duration.ofMinutes(90));
        assertThat(ticket(old)).isEqualTo(old);
        assertThat(service.log).noneMatch(line -> line.contains("authentication failure"));
        service.pause(Duration.ofMinutes(31));
        assertThat(login(LoginTickets.ROOT, old).status()).isEqualTo(401);
        assertThat(ticket(FakeService.PASSWORD)).isNotEmpty();
    }

    @Test
    void aTicketIsNotRenewedAfterTheAccountHasExpired() throws IOException {
        String old = ticket(FakeService.PASSWORD);
        service.accountObjection = "User account has expired";
        assertThat(login(LoginTickets.ROOT, old).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "priv/tfa.cfg|{\"users\":{\"root@pam\":{\"totp\":[{\"id\":\"a\"}]}}}|401",
                "priv/tfa.cfg|{\"users\":{\"root@pam\":{},\"ann@pve\":{\"totp\":[{}]}}}|200",
                "priv/tfa.cfg|root@pam:oath:e30=|401",
                "user.cfg|user:root@pam:1:0:::::x:|401",
                "user.cfg|user:root@pam:0:0::::::|401",
                "user.cfg|user:root@pam:1:0:::root@example.org:::|200",
                "domains.cfg|pam: pam~\ttfa type=oath|401"
            })
    void thePasswordDoesNotBypassWhatProxmoxDemands(String file, String content, int status) throws IOException {
        service.put("/etc/pve/" + file, content.replace('~', '\n'));
        assertThat(login(LoginTickets.ROOT, FakeService.PASSWORD).status()).isEqualTo(status);
    }

    @Test
    void aScriptThatDoesNotEscapeTheTicketRenewsIt() throws IOException {
        String old;
        do {
            old = ticket(FakeService.PASSWORD);
            service.pause(Duration.ofMinutes(1));
        } while (!old.contains("+"));
        FakeExchange renewal =
                service.send(FakeService.request("POST /access/ticket", "username=root@pam&password=" + old));
        assertThat(renewal.data().path("ticket").asText()).startsWith("PVE:").isNotEqualTo(old);
    }

    @Test
    void onlyValidCredentialsProtectTheConnectionsOfAClient() throws IOException {
        assertThat(login(LoginTickets.ROOT, "wrong").isAuthenticated()).isFalse();
        assertThat(service.send(FakeService.request("GET /version", "")).isAuthenticated())
                .isFalse();
        assertThat(login(LoginTickets.ROOT, FakeService.PASSWORD).isAuthenticated())
                .isTrue();
        assertThat(service.asRoot("GET /version", "").isAuthenticated()).isTrue();
    }
}
