package org.quorate.agent.alerts.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FakeExchange;
import org.quorate.agent.alerts.AlertStatus;
import org.quorate.host.ApiClient;

class AlertProtocolTest {
    private static final AlertStatus STATUS =
            new AlertStatus("n1", true, true, List.of(new AlertStatus.Target("t", 1, 2, true, 3, "ä")), "d", null);
    private static final AlertProtocol.Request REQUEST = new AlertProtocol.Request(STATUS, "t");

    private final AlertProtocol server = withKey("right");
    private final List<AlertProtocol.Request> served = new ArrayList<>();
    private final List<ApiClient.Response> responses = new ArrayList<>();

    private static AlertProtocol withKey(String key) {
        return new AlertProtocol(new AlertSettings(1, key, List.of()));
    }

    private ApiClient.Response post(Map<String, String> form, Map<String, String> headers) throws IOException {
        FakeExchange exchange = new FakeExchange("POST /", "message=" + form.get("message"), "192.0.2.1");
        headers.forEach(exchange::with);
        byte[] body = server.serve(exchange, request -> {
            served.add(request);
            return Optional.of(new AlertProtocol.Response(STATUS, ""));
        });
        responses.add(new ApiClient.Response(
                200, "", Map.of("Quorate-Proof", exchange.responseHeader("Quorate-Proof")), "", body));
        return responses.getLast();
    }

    @Test
    void aRepeatedRequestSendsNoSecondTest() {
        assertThatThrownBy(() -> withKey("right").send(REQUEST, (form, headers) -> {
                    var _ = post(form, headers);
                    return post(form, headers);
                }))
                .hasMessageContaining("already");
        assertThat(served).hasSize(1);
    }

    @Test
    void aResponseCountsOnlyForItsOwnRequest() throws IOException {
        assertThat(withKey("right").send(REQUEST, this::post).status()).isEqualTo(STATUS);
        assertThat(served).containsExactly(REQUEST);
        assertThatThrownBy(() -> withKey("right").send(REQUEST, (_, _) -> responses.getFirst()))
                .hasMessageContaining("not authenticated");
    }

    @Test
    void anotherKeyOrAChangedBodyIsRefused() {
        assertThatThrownBy(() -> withKey("wrong").send(REQUEST, this::post)).hasMessageContaining("with that key");
        assertThatThrownBy(() ->
                        withKey("right").send(REQUEST, (_, headers) -> post(Map.of("message", "e30"), headers)))
                .hasMessageContaining("with that key");
        assertThat(served).isEmpty();
    }
}
