package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.transport.FactsResponse;
import org.quorate.host.ApiSettings;
import org.quorate.host.PeerProof;

/** What the facts and the metrics show without a login. The other node is n2. */
class AnonymousClientTest {
    private static final String FACTS = FakeService.API + FactsResponse.PATH;
    private static final List<String> PAGES = List.of(FACTS, "/metrics");
    private static final String OTHER_NODE = "192.0.2.1";
    private static final String VERSION = "9.9.9";
    private static final String DIRECTORY = "/srv/data";
    private static final String SERVICE = "systemd:web.service";

    private final FakeService service;

    AnonymousClientTest(@TempDir Path root) throws Exception {
        service = new FakeService(
                root,
                NodeFacts.builder("n1", 0)
                        .version(VERSION)
                        .disks(List.of(new DiskFacts(DIRECTORY, "/", 1, 2, false, 3)))
                        .ha(new FakeHaFacts(0, "n").facts())
                        .build());
        service.put("/etc/pve/user.cfg", "token:root@pam!watch:0:0::\n");
        service.put("/etc/pve/priv/token.cfg", "root@pam!watch 1234\n");
    }

    private static FakeExchange get(String path, String from) {
        return new FakeExchange("GET " + path, "", from);
    }

    private void assertHealthOnly(FakeExchange request) throws IOException {
        int preflights = service.preflights.get();
        FakeExchange answered = service.send(request);
        assertThat(answered.status()).isEqualTo(200);
        assertThat(answered.responseText()).contains("n1").doesNotContain(VERSION, DIRECTORY);
        assertThat(service.preflights).hasValue(preflights);
    }

    private void assertEverything(FakeExchange request) throws IOException {
        assertThat(service.send(request).responseText()).contains(VERSION, DIRECTORY);
    }

    @Test
    void aStrangerAndALocalUserGetTheHealthAndStartNoPreflight() throws IOException {
        for (String page : PAGES) {
            assertHealthOnly(get(page, FakeService.STRANGER));
            assertHealthOnly(get(page, "127.0.0.1"));
            assertHealthOnly(get(page, FakeService.STRANGER).with("Authorization", "Bearer root@pam!watch=wrong"));
            assertEverything(get(page, FakeService.STRANGER).with("Authorization", "Bearer root@pam!watch=1234"));
        }
        assertThat(service.send(get(FACTS, FakeService.STRANGER)).responseText())
                .contains(SERVICE);
        assertThat(service.send(get("/metrics", FakeService.STRANGER)).responseText())
                .contains("quorate_exporter_details_hidden 1\n", "# TYPE quorate_disk_free_bytes gauge\n");
    }

    @Test
    void onlyAnExplicitNoneOpensTheDetails() throws IOException {
        service.put(ApiSettings.FILE.toString(), "login: openapi");
        for (String page : PAGES) {
            assertHealthOnly(get(page, FakeService.STRANGER));
        }
        service.put(ApiSettings.FILE.toString(), "login: none");
        for (String page : PAGES) {
            assertEverything(get(page, FakeService.STRANGER));
        }
        service.put(ApiSettings.FILE.toString(), "login: none, dashboard");
        assertEverything(get("/metrics", FakeService.STRANGER));
        assertThat(service.send(get(FACTS, FakeService.STRANGER)).status()).isEqualTo(401);
        assertHealthOnly(get(FACTS, "127.0.0.1"));
    }

    @Test
    void theAddressOfANodeGetsTheFactsOnlyWithAProof() throws IOException {
        assertHealthOnly(get(FACTS, OTHER_NODE));

        String authkey = "a".repeat(128);
        service.put("/etc/corosync/authkey", authkey);
        assertEverything(get(FACTS, OTHER_NODE)
                .with(PeerProof.KIND_HEADER, PeerProof.Kind.AUTHKEY.word())
                .with(
                        PeerProof.CLIENT_HEADER,
                        PeerProof.ofClient(authkey.getBytes(UTF_8), FakeExchange.CHANNEL_BINDING)));
    }

    @Test
    void aNodeThatAsksForAnAnonymousViewerStartsNoPreflightEither() throws IOException {
        String authkey = "a".repeat(128);
        service.put("/etc/corosync/authkey", authkey);
        FakeExchange request = get(FACTS, OTHER_NODE)
                .with(FactsResponse.HEALTH_HEADER, "true")
                .with(PeerProof.KIND_HEADER, PeerProof.Kind.AUTHKEY.word())
                .with(
                        PeerProof.CLIENT_HEADER,
                        PeerProof.ofClient(authkey.getBytes(UTF_8), FakeExchange.CHANNEL_BINDING));
        assertHealthOnly(request);
        assertThat(request.responseHeader(FactsResponse.HEALTH_HEADER)).isEqualTo("true");
    }
}
