package org.quorate.management.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.management.keys.Secrets;
import org.quorate.management.peer.ApiJson;

class JoinChecksTest {
    @Test
    void aKeyComesWholeOrIsRefused() throws IOException {
        byte[] key = new byte[256];
        IntStream.range(0, key.length).forEach(i -> key[i] = (byte) i);
        ObjectNode welcome = ApiJson.object()
                .put("corosync_authkey", ApiJson.asText(key))
                .put("authkey_sha256", Secrets.sha256(key));
        assertThat(JoinChecks.key(ApiJson.parse(ApiJson.MAPPER.writeValueAsBytes(welcome))))
                .isEqualTo(key);
        assertThatThrownBy(() -> JoinChecks.key(
                        welcome.put("corosync_authkey", ApiJson.asText(key).substring(0, 200))))
                .hasMessageContaining("200 bytes arrived");
        assertThatThrownBy(() -> JoinChecks.key(ApiJson.object().put("corosync_authkey", "short")))
                .hasMessageContaining("damaged in transit");
    }
}
