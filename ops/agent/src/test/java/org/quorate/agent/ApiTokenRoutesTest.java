package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.host.ApiSettings;

class ApiTokenRoutesTest {
    private static final String WATCH = "/access/users/root@pam/token/watch";
    private static final String OTHERS =
            "user:ann@pve:1:0::::::\ngroup:ops:ann@pve::\n\nacl:1:/vms/100:@ops:PVEVMUser:\n";

    private final FakeService service;

    ApiTokenRoutesTest(@TempDir Path root) throws Exception {
        service = new FakeService(root);
        service.put("/etc/pve/user.cfg", OTHERS);
    }

    private int status(String request, String token) throws IOException {
        return service.send(FakeService.request(request, "").with("Authorization", "PVEAPIToken=" + token))
                .status();
    }

    private String create(String form) throws IOException {
        JsonNode made = service.asRoot("POST " + WATCH, form).data();
        return made.path("full-tokenid").asText() + '=' + made.path("value").asText();
    }

    @Test
    void aTokenReadsUntilItIsRemovedAndLeavesTheOtherLinesAlone() throws IOException {
        String token = create("comment=a%3Ab%0A%C3%A9");
        assertThat(token).matches("root@pam!watch=[0-9a-f-]{36}");
        assertThat(service.text("/etc/pve/user.cfg"))
                .isEqualTo("user:root@pam:1:0::::::\n" + OTHERS
                        + "token:root@pam!watch:0:1:a%3Ab%0A%C3%A9:\nacl:1:/:root@pam!watch:PVEAuditor:\n");
        assertThat(service.asRoot("GET " + WATCH, "").data().path("comment").asText())
                .isEqualTo("a:b\né");
        assertThat(service.asRoot("GET /access/users/root@pam/token", "").responseText())
                .contains("watch")
                .doesNotContain(token.substring(20));
        assertThat(service.asRoot("POST " + WATCH, "").status()).isEqualTo(400);

        assertThat(status("GET /version", token)).isEqualTo(200);
        assertThat(status("GET /version", token + '0')).isEqualTo(401);
        assertThat(service.log.getLast())
                .startsWith("authentication failure; rhost=192.0.2.9 user=root@pam!watch msg=");
        assertThat(status("POST " + WATCH + '2', token)).isEqualTo(403);

        assertThat(service.asRoot("DELETE " + WATCH, "").status()).isEqualTo(200);
        assertThat(status("GET /version", token)).isEqualTo(401);
        assertThat(service.text("/etc/pve/user.cfg")).isEqualTo("user:root@pam:1:0::::::\n" + OTHERS);
        assertThat(service.text("/etc/pve/priv/token.cfg")).isEmpty();
    }

    @Test
    void aTokenStillReadsTheMetricsWhenTheFileSystemIsGone() throws IOException {
        String token = create("");
        service.put(ApiSettings.FILE.toString(), "login: metrics\n");
        assertThat(status("GET /version", token)).isEqualTo(200);
        Files.move(service.below(Path.of("/etc/pve")), service.below(Path.of("/away")));
        assertThat(service.send(new FakeExchange("GET /metrics", "", FakeService.STRANGER)
                                .with("Authorization", "Bearer " + token))
                        .status())
                .isEqualTo(200);
        assertThat(service.send(new FakeExchange("GET /metrics", "", FakeService.STRANGER))
                        .status())
                .isEqualTo(401);
        assertThat(status("GET /version", token)).isEqualTo(500);
    }

    @Test
    void anAuditorSeesNeitherTheLogOfOthersNorThePasswordOfTheProxy() throws IOException {
        String token = "Bearer " + create("");
        service.put("/etc/pve/datacenter.cfg", "http_proxy: http://me:hush@proxy:3128/\n");
        service.put("/etc/pve/.clusterlog", """
                {
                "data": [
                {"uid": 1, "time": 1, "pri": 6, "tag": "t", "pid": 1, "node": "n1", "user": "root@pam", "msg": "hush"}
                ]
                }
                """);
        assertThat(service.asRoot("GET /cluster/log", "").responseText()).contains("hush");
        for (String request : List.of("GET /cluster/log", "GET /cluster/options")) {
            assertThat(service.send(FakeService.request(request, "").with("Authorization", token))
                            .data()
                            .toString())
                    .matches("\\[]|.*proxy:3128.*")
                    .doesNotContain("hush");
        }
    }

    @Test
    void unknownLinesAndFieldsSurviveTheCreationAndTheRemovalOfAToken() throws IOException {
        String users =
                "user:root@pam:1:0:::::::more:\ntoken:root@pam!old:0:1::more:\npool:web::100:nas:net1:\nfuture:x:\n# note\n";
        String secrets = "root@pam!old 1234 more\n";
        service.put("/etc/pve/user.cfg", users);
        service.put("/etc/pve/priv/token.cfg", secrets);
        String _ = create("");
        service.put("/etc/pve/user.cfg", service.text("/etc/pve/user.cfg") + "acl:1:/x:root@pam!watch,@ops:R:more:\n");
        assertThat(service.asRoot("DELETE " + WATCH, "").status()).isEqualTo(200);
        assertThat(service.text("/etc/pve/user.cfg")).isEqualTo(users + "acl:1:/x:@ops:R:more:\n");
        assertThat(service.text("/etc/pve/priv/token.cfg")).isEqualTo(secrets);
    }

    /** The time is 1800000000. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "token-policy: max-lifetime=3600,require-privilege-separation=1|expire=1800003600|1800003600",
                "token-policy: max-lifetime=3600, default-to-max-lifetime=yes,|''|1800003600",
                "token-policy: max-lifetime=3600,default-to-max-lifetime=1|expire=1800000060|1800000060",
                "token-policy: require-expiry=1|expire=9800000000&privsep=0|9800000000",
                "token-policy: require-expiry=0,default-to-max-lifetime=1|''|0",
                "token-policy: disallow-expiry-extension=1,allow-extension-on-regenerate=1|''|0",
                "#token-policy: require-expiry=1|''|0",
                "token-policy:|''|0"
            })
    void thePolicyAdmitsAToken(String line, String form, long expiry) throws IOException {
        service.put("/etc/pve/datacenter.cfg", "\r\n" + line + "\r\nfuture: 1");
        assertThat(service.asRoot("POST " + WATCH, form).status()).isEqualTo(200);
        assertThat(service.text("/etc/pve/user.cfg")).contains("token:root@pam!watch:" + expiry + ':');
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "token-policy: max-lifetime=3600,require-privilege-separation=1|''|within 3600 s",
                "token-policy: max-lifetime=3600,require-privilege-separation=1|expire=1800003601|within 3600 s",
                "token-policy: max-lifetime=3600,require-privilege-separation=1|expire=1800003600&privsep=0|privilege separation",
                "token-policy: max-lifetime=3600,default-to-max-lifetime=1|expire=0|within 3600 s",
                "token-policy: require-expiry=1|''|requires an expiry",
                "token-policy: future=1|''|future: property is not defined",
                "token-policy: require-expiry|''|require-expiry: type check",
                "token-policy: max-lifetime=1h|''|max-lifetime: type check",
                "token-policy: require-expiry=1,require-expiry=0|''|require-expiry: type check",
                "token-policy require-expiry=1|''|must begin with",
                "\u00a0token-policy: require-expiry=1|''|must begin with",
                "\uFEFFtoken-policy: require-expiry=1|''|requires an expiry",
                "Token_Policy: require-expiry=1|''|must begin with"
            })
    void aPolicyThatForbidsATokenOrIsNotUnderstoodRefusesIt(String line, String form, String reason)
            throws IOException {
        String _ = create("");
        service.put("/etc/pve/datacenter.cfg", line);
        assertThat(service.asRoot("POST " + WATCH + '2', form).responseText()).contains("token-policy", reason);
        assertThat(service.asRoot("DELETE " + WATCH, "").status()).isEqualTo(200);
        assertThat(service.text("/etc/pve/user.cfg") + service.text("/etc/pve/priv/token.cfg"))
                .doesNotContain("watch");
    }

    @Test
    void aTokenExpires() throws IOException {
        String token = create("privsep=0&expire=" + (service.instant().getEpochSecond() + 60));
        assertThat(status("GET /version", token)).isEqualTo(200);
        assertThat(status("DELETE /cluster/config/nodes/n2", token)).isEqualTo(403);
        service.pause(Duration.ofSeconds(60));
        assertThat(status("GET /version", token)).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "token:ann@pve!t:0:0:: acl:1:/:ann@pve:PVEAuditor:|200",
                "token:ann@pve!t:0:1:: acl:1:/:ann@pve,ann@pve!t:PVEAuditor:|200",
                "token:ann@pve!t:0:0:: group:g:bob@pve,ann@pve:: acl:1:/:@g:Administrator:|200",
                "token:ann@pve!t:0:1:: acl:1:/:ann@pve:PVEAuditor:|403",
                "token:ann@pve!t:0:1:: acl:1:/:ann@pve!t:PVEAuditor:|403",
                "token:ann@pve!t:0:0:: acl:0:/:ann@pve:PVEAuditor:|403",
                "token:ann@pve!t:0:0:: acl:1:/vms:ann@pve:PVEAuditor:|403",
                "token:ann@pve!t:0:0:: acl:1:/:ann@pve:PVEAuditor: acl:1:/vms/100:ann@pve:NoAccess:|403",
                "token:ann@pve!t:soon:0:: acl:1:/:ann@pve:PVEAuditor:|401",
                "acl:1:/:ann@pve:PVEAuditor:|401"
            })
    void aTokenOfProxmoxReadsOnlyIfItMayReadEverythingThere(String lines, int status) throws IOException {
        service.put("/etc/pve/user.cfg", "user:ann@pve:1:0::::::\n" + lines.replace(' ', '\n'));
        service.put("/etc/pve/priv/token.cfg", "ann@pve!t 1234\n");
        assertThat(status("GET /version", "ann@pve!t=1234")).isEqualTo(status);
    }

    @Test
    void aTokenWithTheRoleChangesHa() throws IOException {
        String token = create("role=QuorateHA");
        assertThat(service.text("/etc/pve/user.cfg"))
                .endsWith("role:QuorateHA:Sys.Console:\nacl:1:/:root@pam!watch:PVEAuditor,QuorateHA:\n");
        assertThat(service.asRoot("GET " + WATCH, "").data().path("role").asText())
                .isEqualTo("QuorateHA");
        service.put("/etc/pve/.members", "{\"nodename\": \"n1\", \"version\": 0}");
        service.put("/etc/pve/.vmlist", "{\"version\": 1}");
        service.put("/etc/pve/ha/quorate-resources.cfg", "ip: 192.0.2.10\n");
        // The id has no type, as with Ansible. The body is larger than a read-only token may send.
        FakeExchange change = service.send(FakeService.request(
                        "PUT /cluster/ha/resources/192.0.2.10",
                        "state=stopped&check=tcp:80&comment=" + "%41".repeat(4000))
                .with("Authorization", "PVEAPIToken=" + token));
        assertThat(change.status()).as(change.responseText()).isEqualTo(200);
        assertThat(service.text("/etc/pve/ha/quorate-resources.cfg")).contains("state stopped", "check tcp:80");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST /cluster/ha/resources?sid=ocf:x&agent=heartbeat:anything",
                "PUT /cluster/ha/resources/ocf:x?params=binfile%3Did",
                "PUT /cluster/ha/resources/ocf:x?delete=comment,params",
                "PUT /cluster/ha/resources/systemd:x.service?check=+exec:id",
                "PUT /cluster/ha/resources/systemd:x.service?disabled-on=n2",
                "PUT /cluster/ha/resources/systemd:x.service?storage-is-fenced=1",
                "PUT /cluster/ha/resources/systemd:x.service?on-isolation=freeze",
                "PUT /cluster/ha/resources/ct:100?on-isolation=kill",
                "PUT /quorate/ha/options?lease-in-vms=1"
            })
    void theRoleNeitherChoosesCommandsNorVouchesForFencing(String request) throws IOException {
        assertThat(status(request, create("role=QuorateHA"))).isEqualTo(403);
    }

    @Test
    void aRoleThatWouldHaveNoEffectIsRefused() throws IOException {
        assertThat(service.asRoot("POST " + WATCH, "role=QuorateHA&privsep=0").responseText())
                .contains("no role of its own");
        assertThat(service.asRoot("POST /access/users/ann@pve/token/ha", "role=QuorateHA")
                        .responseText())
                .contains("could not change HA");
        assertThat(service.text("/etc/pve/user.cfg")).isEqualTo(OTHERS);
    }

    /** The request lacks its parameter, so 400 means that the token was admitted. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "token:ann@pve!t:0:0:: acl:1:/:ann@pve:QuorateHA:|400",
                "token:ann@pve!t:0:1:: group:g:ann@pve:: acl:1:/:@g,ann@pve!t:QuorateHA:|400",
                "token:ann@pve!t:0:0:: group:g:ann@pve:: acl:1:/:@g:QuorateHA: acl:1:/:ann@pve:PVEAuditor:|403",
                "token:ann@pve!t:0:0:: acl:1:/:ann@pve:Administrator:|403",
                "token:ann@pve!t:0:1:: acl:1:/:ann@pve:QuorateHA:|403",
                "token:ann@pve!t:0:1:: acl:1:/:ann@pve!t:QuorateHA:|403",
                "token:ann@pve!t:0:0:: acl:1:/vms:ann@pve:QuorateHA:|403",
                "token:ann@pve!t:0:0:: acl:1:/:ann@pve:QuorateHA,NoAccess:|403",
                "token:ann@pve!t:1:0:: acl:1:/:ann@pve:QuorateHA:|401"
            })
    void aTokenOfProxmoxChangesHaOnlyIfItAndItsUserHaveTheRole(String lines, int status) throws IOException {
        service.put(
                "/etc/pve/user.cfg",
                "user:ann@pve:1:0::::::\nrole:QuorateHA:Sys.Console:\n" + lines.replace(' ', '\n'));
        service.put("/etc/pve/priv/token.cfg", "ann@pve!t 1234\n");
        assertThat(status("POST /cluster/ha/status/disarm-ha", "ann@pve!t=1234"))
                .isEqualTo(status);
    }

    @Test
    void onlyRootSeesAKeyInCorosyncConf() throws IOException {
        service.put("/etc/pve/corosync.conf", "totem {\n key: hush\n}\n");
        FakeExchange totem =
                FakeService.request("GET /cluster/config/totem", "").with("Authorization", "Bearer " + create(""));
        assertThat(service.send(totem).data().has("key")).isFalse();
        assertThat(service.asRoot("GET /cluster/config/totem", "").responseText())
                .contains("hush");
    }
}
