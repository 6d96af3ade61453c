package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the preflight observes of ten of Debian's servers, with their data on a local disk and on shared storage. */
@Tag("soak")
class HaDataTest extends HaLeaseTestBase {
    private static final Map<String, String> DIRECTORIES = Map.of(
            "redis-server", "redis",
            "postgresql@15-main", "postgresql",
            "mariadb", "mysql",
            "mosquitto", "mosquitto",
            "etcd", "etcd",
            "influxdb", "influxdb",
            "prometheus", "prometheus",
            "slapd", "ldap",
            "beanstalkd", "beanstalkd",
            "radicale", "radicale");

    private static final List<String> SERVICES =
            DIRECTORIES.keySet().stream().map(HaDataTest::sidOf).sorted().toList();

    @Override
    Path image() {
        return MachinePool.dataImage();
    }

    private static String sidOf(String unit) {
        return "systemd:" + unit + ".service";
    }

    private static String call(String function) {
        return "bash -c '. /media/data-services.sh; " + function + "'";
    }

    void tenServers() throws IOException {
        threeNodes();
        Files.copy(
                Path.of("src/test/resources/packaging/data-services.sh"),
                room.media().resolve("data-services.sh"));
        nodes().forEach(node -> node.output(call("configure")));
        one.output("ha-manager options " + clusterOptions());
        DIRECTORIES.keySet().forEach(unit -> one.output("systemctl start " + unit));
        one.await(call("store"));
        DIRECTORIES.forEach((unit, directory) -> {
            assertThat(two.output("! ha-manager add " + sidOf(unit) + " 2>&1"))
                    .contains("it keeps data in /var/lib/" + directory, "on a local disk of " + one);
            // This leaves the services as an earlier release has added them.
            one.output("cd /var/lib/%s && touch .quorate-local && ha-manager add %s && rm .quorate-local"
                    .formatted(directory, sidOf(unit)));
        });
        awaitStarted(SERVICES, List.of(one));
    }

    void sharedData() throws IOException {
        tenServers();
        moveToSharedStorage();
    }

    private void moveToSharedStorage() {
        SERVICES.forEach(sid -> one.output("ha-manager set " + sid + " --state stopped"));
        one.await("[ $(ha-manager status | grep -c ', stopped)') = 10 ]");
        one.output(call("copy_data"));
        nodes().forEach(node -> node.output(call("use_shared_data")));
        SERVICES.forEach(sid -> one.output("ha-manager set " + sid + " --state started"));
        awaitStarted(SERVICES, List.of(one));
        one.await(call("store"));
        one.await("ha-manager preflight");
    }

    /** Waits until the preflight objects with these words, and returns its output. */
    private String awaitObjection(String words) {
        two.await("{ ha-manager preflight >/tmp/forecast; cat /tmp/forecast; grep -F '" + words + "' /tmp/forecast; }");
        return two.output("cat /tmp/forecast");
    }

    @Test
    @MachineTestStep(from = "tenServers", to = "tenServers")
    @Order(0)
    void afterAPowerLossRedisWaitsForItsDisk() throws IOException {
        String sid = sidOf("redis-server");
        two.await("ha-manager preflight; [ $(grep -c '^local systemd:' /etc/pve/ha/objections) = 20 ]");
        awaitLeases(List.of(one));
        one.pullThePlug();
        awaitHa("the hold", () -> two.run("ha-manager status 2>&1").stdout().contains("accept-stale " + sid));
        note(two.output("ha-manager explain " + sid));
        assertThat(two.run("quorate doctor").stdout()).contains("QR-HA-006", "without the data on " + one);
        assertThat(List.of(two, three))
                .noneMatch(node -> node.run("systemctl is-active redis-server").succeeded());
        one.plug();
        one.bootAgain();
        awaitStarted(SERVICES, List.of(one));
        one.await("[ $(redis-cli get key) = value ]");
        // Radicale touches its files only for a client, and its data must stay known until then.
        Deadline.in(Duration.ofSeconds(35)).elapse();
        two.run("ha-manager preflight; sleep 20");
        two.output("[ $(grep -c '^local systemd:' /etc/pve/ha/objections) = 20 ]");
        one.await(call("store"));
    }

    @Test
    @MachineTestStep(from = "tenServers", to = "sharedData")
    @Order(1)
    void allTenGetAnObjectionOnALocalDiskAndNoneOnSharedStorage() {
        String forecast = awaitObjection("it keeps in /var/lib/radicale");
        note(forecast);
        DIRECTORIES
                .values()
                .forEach(directory -> assertThat(forecast)
                        .contains("on " + two + ", it would lack the data that it keeps in /var/lib/" + directory));
        assertThat(two.run("quorate doctor").stdout()).contains("QR-HA-047");
        for (String move :
                List.of("crm-command node-maintenance enable " + one, "relocate " + SERVICES.getFirst() + ' ' + two)) {
            assertThat(two.output("! ha-manager " + move + " 2>&1")).contains("cannot move service", ".quorate-local");
        }
        one.output("touch /var/lib/redis/.quorate-local");
        two.await(
                "{ ha-manager preflight >/tmp/forecast; grep /var/lib/mysql /tmp/forecast && ! grep /var/lib/redis /tmp/forecast; }");
        one.output("rm /var/lib/redis/.quorate-local");

        moveToSharedStorage();
        assertThat(two.run("quorate doctor").stdout()).doesNotContain("QR-HA-04");
        noteCpuTime("one preflight", () -> three.output("ha-manager preflight"));
        noteCpuTime("an idle minute", () -> Deadline.in(Duration.ofMinutes(1)).elapse());
    }

    /** Prints the CPU time of each quorate-api with its children. The pause lets earlier results and the master's inspection end. */
    private void noteCpuTime(String what, Runnable work) {
        String ticks = "awk '{print $14 + $15 + $16 + $17}' /proc/$(" + mainPid("quorate-api") + ")/stat";
        ToLongFunction<BootedMachine> millis =
                node -> 10 * Long.parseLong(node.output(ticks).strip());
        Deadline.in(Duration.ofSeconds(30)).elapse();
        Map<BootedMachine, Long> before = nodes().stream().collect(Collectors.toMap(node -> node, millis::applyAsLong));
        work.run();
        before.forEach(
                (node, earlier) -> note(what + " on " + node + ": " + (millis.applyAsLong(node) - earlier) + " ms"));
    }

    @Test
    @MachineTestStep(from = "sharedData", to = "sharedData")
    @Order(2)
    void aStandbyWhoseConfigurationOrMountsLeadElsewhereIsNamed() {
        three.output("mv /etc/default/etcd /root && umount /var/lib/redis && mv /var/lib/ldap /root");
        String forecast = awaitObjection("does not mention /srv/shared/etcd");
        note(forecast);
        assertThat(forecast)
                .contains("/var/lib/redis is not mounted", "does not mention /srv/shared/ldap")
                .doesNotContain("on " + two + ',');
        three.output(
                "mv /root/etcd /etc/default && mount --bind /srv/shared/redis /var/lib/redis && mv /root/ldap /var/lib");
        two.await("ha-manager preflight");
    }

    @Test
    @MachineTestStep(from = "sharedData", to = "sharedData")
    @Order(3)
    void aProgramThatNobodyKnowsIsObservedToo() {
        String sid = "systemd:counter.service";
        nodes().forEach(node -> node.output("""
                mkdir -p /opt/tally
                cat >/usr/local/bin/counter <<'END'
                #!/usr/bin/python3
                import os, socket, time
                server = socket.create_server(("10.77.0." + "60", 7000))
                os.chdir("/opt/" + "tally")
                while True:
                    with open("count", "w") as file:
                        file.write(str(time.time()))
                    time.sleep(600)
                END
                chmod +x /usr/local/bin/counter
                printf '[Service]\\nExecStart=/usr/local/bin/counter\\n' >/etc/systemd/system/counter.service
                systemctl daemon-reload"""));
        one.network().command("sysctl", "-w", "net.ipv4.ip_nonlocal_bind=1").output();
        one.output("systemctl start counter && cd /opt/tally && touch .quorate-local && ha-manager add " + sid
                + " && rm .quorate-local");
        String forecast = awaitObjection("it keeps in /opt/tally");
        note(forecast.lines().filter(line -> line.contains("!")).collect(Collectors.joining("\n")));
        assertThat(forecast).contains("it listens on 10.77.0.60", "net.ipv4.ip_nonlocal_bind = 1");
        one.output("ha-manager remove " + sid + " --wait && systemctl stop counter");
    }
}
