package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.probe.ProbeDeadline;
import org.quorate.host.ApiClient;

class LoadQueryTest {
    private final ProbeDeadline deadline = ProbeDeadline.of(Duration.ZERO, Duration.ofMinutes(1));

    private boolean asksAgain(int status, String server, String data) throws IOException {
        return LoadQuery.apply(
                new ApiClient.Response(
                        status, "", Map.of("Server", server), "", ("{\"data\":" + data + '}').getBytes(UTF_8)),
                deadline);
    }

    @Test
    void onlyANodeThatIsOverloadedGetsMoreTime() throws IOException {
        assertThat(asksAgain(200, ApiClient.SERVER, "{\"overloaded\":false}")).isTrue();
        assertThat(deadline.isOver()).isTrue();
        assertThat(asksAgain(200, ApiClient.SERVER, "{\"overloaded\":true}")).isTrue();
        assertThat(deadline.isOver()).isFalse();
    }

    @Test
    void aRefusalGetsNoExtension() throws IOException {
        assertThat(asksAgain(401, ApiClient.SERVER, "null")).isFalse();
        assertThat(deadline.isOver()).isTrue();
    }
}
