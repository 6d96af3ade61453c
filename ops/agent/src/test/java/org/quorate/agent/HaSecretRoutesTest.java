package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HaSecretRoutesTest {
    private static final String RESOURCE = "/cluster/ha/resources/ocf:db";
    private static final String MASKS = "check=(hidden)&params=(hidden)";

    private final FakeService service;
    private final String token;

    HaSecretRoutesTest(@TempDir Path root) throws Exception {
        service = new FakeService(root);
        JsonNode made = service.asRoot("POST /access/users/root@pam/token/ha", "role=QuorateHA")
                .data();
        token = "PVEAPIToken=root@pam!ha=" + made.path("value").asText();
        service.put("/etc/pve/.members", "{\"nodename\": \"n1\", \"version\": 0}");
        service.put("/etc/pve/.vmlist", "{\"version\": 1}");
        service.put(
                "/etc/pve/ha/quorate-resources.cfg",
                "ocf: db\n\tagent test:Db\n\tcheck exec:login hunter2\n\tparams word=hunter2\n");
    }

    private FakeExchange withToken(String request, String form) throws IOException {
        return service.send(FakeService.request(request, form).with("Authorization", token));
    }

    @Test
    void aMaskThatIsSentBackKeepsTheValue() throws IOException {
        assertThat(withToken("GET " + RESOURCE, "").responseText())
                .contains("(hidden)")
                .doesNotContain("hunter2");
        assertThat(withToken("PUT " + RESOURCE, MASKS + "&state=stopped").status())
                .isEqualTo(200);
        assertThat(service.asRoot("PUT " + RESOURCE, MASKS).status()).isEqualTo(200);
        assertThat(service.asRoot("GET " + RESOURCE, "").responseText())
                .contains("exec:login hunter2", "word=hunter2", "stopped");
    }

    @Test
    void aNewResourceTakesNeitherAMaskNorAReference() throws IOException {
        for (String check : new String[] {"(hidden)", "private:1"}) {
            assertThat(withToken("POST /cluster/ha/resources", "sid=systemd:a.service&check=" + check)
                            .status())
                    .isEqualTo(400);
        }
    }
}
