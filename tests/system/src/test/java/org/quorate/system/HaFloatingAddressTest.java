package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two floating addresses, an OCF resource and nginx start in this order on one node, and a client outside the cluster keeps asking. */
@Tag("soak")
@SuppressWarnings("NullAway.Init") // The fields are set when the web server is added.
class HaFloatingAddressTest extends HaLeaseTestBase {
    private static final String IPV4 = "10.77.0.100";
    private static final String IPV6 = "fd77::100";
    private static final String NGINX = "systemd:nginx.service";
    private static final List<String> GROUP = List.of("ip:" + IPV4, "ip:" + IPV6, "ocf:state", NGINX);
    private static final String STATE_FILE = "/run/dummy.state";

    /** Longer than the failover time, so that the first two nodes have quorum and could take over before the last one is back. */
    private static final Duration BOOT_DELAY = Duration.ofSeconds(30);

    private AddressMonitor addresses;
    private List<PollingWebClient> clients;

    @Override
    Path image() {
        return MachinePool.serviceImage();
    }

    void webServer() throws IOException {
        addresses = room.attach(new AddressMonitor(room));
        fiveServices();
        for (BootedMachine machine : room.all()) {
            addIpv6(machine.network());
            // nginx cannot bind these addresses unless they are there, so it starts only in the right order.
            machine.output("echo 'server { listen 127.0.0.1:80; listen " + IPV4 + ":80; listen [" + IPV6
                    + "]:80; return 200 $hostname; }' >/etc/nginx/sites-available/default");
        }
        one.output("ha-manager add " + GROUP.get(0));
        one.output("ha-manager add " + GROUP.get(1) + " --interface eth0 --after " + GROUP.get(0));
        one.output("ha-manager add " + GROUP.get(2) + " --agent heartbeat:Dummy --params state=" + STATE_FILE
                + " --after " + GROUP.get(1));
        one.output("ha-manager add " + NGINX + " --after " + GROUP.get(2)
                + " --check http://127.0.0.1/ --check-timeout 2 --check-failures 2");

        TestNetworkNamespace host = room.addClient();
        addIpv6(host);
        clients = List.of(
                room.attach(new PollingWebClient(
                        host, "http://" + IPV4, room.shared().resolve("ipv4.answers"))),
                room.attach(new PollingWebClient(
                        host, "http://[" + IPV6 + ']', room.shared().resolve("ipv6.answers"))));
        awaitWebServer();
    }

    private static void addIpv6(TestNetworkNamespace host) {
        host.command("ip", "address", "add", "fd77::" + host.number() + "/64", "dev", "eth0", "nodad")
                .output();
    }

    @AfterEach
    void noAddressHasBeenOnTwoMachines() {
        if (addresses != null) {
            for (String address : List.of(IPV4, IPV6)) {
                assertThat(addresses.holders(address))
                        .as(address)
                        .isNotEmpty()
                        .allMatch(machines -> machines.size() <= 1);
            }
        }
    }

    @Test
    @MachineTestStep(from = "webServer", to = "webServer")
    @Order(1)
    void theAddressesMoveAfterAPowerLoss() throws IOException {
        BootedMachine victim = withAService(awaitWebServer());
        Instant began = Instant.now();
        victim.pullThePlug();
        // The network namespace outlives the container, but a machine loses its addresses with its power.
        for (String address : List.of(IPV4, IPV6)) {
            victim.network().command("ip", "address", "flush", "to", address).output();
        }
        assertThat(awaitWebServer()).isNotEqualTo(victim);
        noteOutage("power loss", began);
        awaitAllServices();
        rejoin(victim);
    }

    @Test
    @MachineTestStep(from = "webServer", to = "webServer")
    @Order(2)
    void theAddressesMoveAfterAnIsolation() throws IOException {
        BootedMachine victim = withAService(awaitWebServer());
        Instant began = Instant.now();
        victim.unplug();
        assertThat(awaitWebServer()).isNotEqualTo(victim);
        noteOutage("isolation", began);
        victim.output("! test -e " + STATE_FILE + " && ! pgrep -x nginx");
        awaitAllServices();
        rejoin(victim);
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "webServer", to = "webServer")
    @Order(3)
    void aHungServerIsRestarted() {
        BootedMachine node = awaitWebServer();
        String pid = node.output(mainPid("nginx")).strip();
        Instant began = Instant.now();
        node.output("systemctl kill -s STOP nginx");
        node.await("! test -e /proc/" + pid);
        assertThat(awaitWebServer()).isEqualTo(node);
        noteOutage("hung nginx", began);
    }

    @Test
    @MachineTestStep(from = "webServer")
    @Order(4)
    void everyServiceIsOnItsOldNodeAfterAShutdownOfTheCluster() throws IOException {
        BootedMachine webNode = awaitWebServer();
        // The last machine to boot has services, which the others must leave to it.
        List<BootedMachine> bootOrder = Stream.concat(
                        room.all().stream().filter(machine -> !machine.equals(webNode)), Stream.of(webNode))
                .toList();
        List<BootedMachine> placement = UNITS.stream().map(this::nodeOf).toList();
        int earlierRuns = log.runs().size();

        Instant began = Instant.now();
        // The command may be killed by the shutdown that it causes.
        one.output("systemd-run ha-manager shutdown --yes");
        Deadline.seconds(90)
                .await("all machines to power off", () -> room.all().stream().noneMatch(BootedMachine::isOn));
        note("  all machines are off after " + secondsBetween(began, Instant.now()) + " s");
        assertThat(room.all()).noneMatch(BootedMachine::wasReset);

        for (BootedMachine machine : bootOrder) {
            machine.bootAgain();
            if (!machine.equals(webNode)) {
                Deadline.in(BOOT_DELAY).elapse();
            }
        }
        awaitAllServices();
        assertThat(awaitWebServer()).isEqualTo(webNode);
        assertThat(UNITS.stream().map(this::nodeOf)).containsExactlyElementsOf(placement);
        assertThat(log.runs()).hasSize(earlierRuns + UNITS.size());
    }

    /** Waits until the whole group runs on one node and the clients get that node's answers, and returns the node. */
    private BootedMachine awaitWebServer() {
        Instant since = Instant.now();
        awaitHa("nginx to answer at both addresses", () -> {
            JsonNode services = managerStatus().path("service_status");
            String node = services.path(NGINX).path("node").asText();
            return GROUP.stream().allMatch(sid -> isStartedOn(node, services.path(sid)))
                    && running().contains(named(node))
                    && clients.stream()
                            .allMatch(client -> client.answersAfter(since).stream()
                                    .anyMatch(answer -> answer.server().equals(node)));
        });
        BootedMachine node = serverOf(NGINX);
        node.output("test -e " + STATE_FILE);
        return node;
    }

    private void noteOutage(String fault, Instant began) {
        clients.forEach(client -> note("  " + fault + ": " + client + " does not answer for "
                + client.longestOutageAfter(began).toMillis() + " ms"));
    }
}
