package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the forecast of {@code ha-manager preflight} for nginx behind a floating address with what then happens. */
@Tag("soak")
class HaPreflightTest extends HaLeaseTestBase {
    private static final String ADDRESS = "10.77.0.50";
    private static final String NGINX = "systemd:nginx.service";
    private static final List<String> SERVICES = List.of("ip:" + ADDRESS, NGINX);
    private static final String BROKEN_FILE = "/etc/nginx/conf.d/broken.conf";
    private static final String ERROR = "unknown directive \"bogus\" in " + BROKEN_FILE + ":1";

    @Override
    Path image() {
        return MachinePool.serviceImage();
    }

    void webServer() throws IOException {
        threeNodes();
        nodes().forEach(node -> node.output("echo 'server { listen " + ADDRESS
                + ":81; access_log /srv/shared/'$(hostname)'.log; }' >/etc/nginx/conf.d/site.conf"));
        one.output("ha-manager options " + DEFAULT_TIMES + " && ha-manager add ip:" + ADDRESS + " && ha-manager add "
                + NGINX + " --after ip:" + ADDRESS);
        awaitStarted(SERVICES, nodes());
        one.await("ha-manager preflight");
    }

    private BootedMachine home() {
        return serverOf(NGINX);
    }

    private List<BootedMachine> standbys() {
        BootedMachine home = home();
        return nodes().stream().filter(node -> !node.equals(home)).toList();
    }

    private String awaitRisk(String condition) {
        one.await("{ ha-manager preflight >/tmp/forecast; status=$?; cat /tmp/forecast; [ $status = 2 ] && " + condition
                + "; }");
        return one.output("cat /tmp/forecast");
    }

    @Test
    @MachineTestStep(from = "webServer", to = "webServer")
    @Order(1)
    void brokenStandbysAreNamedBeforeAnyFailoverUntilTheyAreRepaired() {
        standbys().forEach(node -> node.output("echo 'bogus;' >" + BROKEN_FILE));
        note(awaitRisk("[ $(grep -c bogus /tmp/forecast) = 2 ]"));
        assertThat(one.run("quorate doctor").stdout()).contains("QR-HA-040", ERROR);

        standbys().forEach(node -> node.output("rm " + BROKEN_FILE));
        one.await("ha-manager preflight");
        assertThat(one.run("quorate doctor").stdout()).doesNotContain("QR-HA-");
        assertThat(standbys())
                .as("the test of nginx has created no log")
                .allSatisfy(
                        node -> assertThat(room.shared().resolve(node + ".log")).doesNotExist());
    }

    @Test
    @MachineTestStep(from = "webServer", to = "webServer")
    @Order(2)
    void aFailedStartCountsUntilTheCleanup() {
        BootedMachine standby = standbys().getFirst();
        standby.output("echo 'bogus;' >" + BROKEN_FILE + " && ha-manager relocate " + NGINX + ' ' + standby);
        standby.await("grep -rq service-given-up /var/lib/quorate/ha");
        awaitStarted(
                SERVICES, nodes().stream().filter(node -> !node.equals(standby)).toList());
        standby.output("rm " + BROKEN_FILE);
        String forecast = awaitRisk("! grep -q 'configuration test of' /tmp/forecast");
        note(forecast);
        assertThat(forecast).contains("on " + standby + ", it failed ", ERROR);

        one.output("ha-manager cleanup " + NGINX);
        one.await("ha-manager preflight");
    }

    @Test
    @MachineTestStep(from = "webServer")
    @Order(3)
    void theTargetAndTheTimeMatchAPowerLoss() throws IOException {
        BootedMachine victim = home();
        List<BootedMachine> others = standbys();
        victim.await(HaTestService.isLeased(victim));
        JsonNode forecast = new ObjectMapper()
                .readTree(one.output("ha-manager preflight --json " + victim))
                .at("/losses/0/services/1");
        assertThat(forecast.path("sid").asText()).isEqualTo(NGINX);

        Instant began = Instant.now();
        victim.pullThePlug();
        awaitStarted(SERVICES, others);
        long seconds = secondsBetween(began, Instant.now());
        note("  forecast: " + forecast + "; nginx runs on " + home() + " after " + seconds + " s");
        assertThat(home()).isEqualTo(named(forecast.path("target").asText()));
        assertThat(seconds - forecast.path("seconds").asLong()).isBetween(-10L, 20L);
    }
}
