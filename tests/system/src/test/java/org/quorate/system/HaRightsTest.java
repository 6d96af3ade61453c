package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In a cluster with passwords in its resources, tokens and www-data get no more than their roles. */
@Tag("soak")
class HaRightsTest extends HaLeaseTestBase {
    private static final String PASSWORD = "Tr0ub4dor";
    private static final Pattern HIDDEN_ERROR = Pattern.compile("\"errors\":\\[[^]]*the server refuses \\(hidden\\)");
    private static final String FILE = "/etc/pve/ha/quorate-resources.cfg";
    private static final String RESOURCES = "/cluster/ha/resources";
    private static final String CHECKED = "systemd:" + UNITS.getFirst();
    private static final String LOGIN = "ocf:login";

    /** It runs for most of the time, so that its command line would be seen. */
    private static final String CHECK = "exec:WORD=" + PASSWORD + " sleep 2 && true";

    /** The agent repeats its password when it fails, as some do. */
    private static final String AGENT = """
            #!/bin/sh
            case $1 in
            start)
                [ ! -e /run/refused ] || { echo "error: the server refuses $OCF_RESKEY_word"; exit 1; }
                echo "$OCF_RESKEY_word" >>/root/starts; touch /run/up ;;
            stop) rm -f /run/up ;;
            monitor)
                [ -e /run/up ] || exit 7
                [ ! -e /run/refused ] || { echo "error: login with $OCF_RESKEY_word"; sleep 1; } | logger -p daemon.err -t Login
                [ ! -e /run/refused ] || { echo "error: the server refuses $OCF_RESKEY_word"; exit 1; } ;;
            esac
            """;

    private String reader = "";
    private String operator = "";

    @Override
    String serviceOptions(String unit) {
        return CHECKED.endsWith(unit) ? "--check '" + CHECK + "' --check-interval 1 --check-timeout 60" : "";
    }

    void resourcesWithPasswords() throws IOException {
        Files.writeString(room.media().resolve("agent"), AGENT);
        fiveUnits();
        nodes().forEach(node ->
                node.output("touch /root/starts; install -D /media/agent /usr/lib/ocf/resource.d/test/Login"));
        addServices();
        one.output("ha-manager add " + LOGIN + " --agent test:Login --params word=" + PASSWORD + " --check-interval 1");
        awaitStarted(List.of(LOGIN), nodes());
        reader = token("reader");
        operator = token("operator --role QuorateHA");
    }

    private String token(String arguments) {
        return "root@pam!" + arguments.split(" ", 2)[0] + '='
                + one.output("pvesh create /access/users/root@pam/token/" + arguments + " | sed -n 's/^value *//p'")
                        .strip();
    }

    /** Sends a request to the first node, and returns the status line and the body. */
    private String request(String token, String method, String path, String... parameters) {
        StringBuilder line = new StringBuilder("curl -sSki -X " + method + " -H 'Authorization: PVEAPIToken=" + token
                + "' https://127.0.0.1:8006/api2/json" + path);
        for (String parameter : parameters) {
            line.append(" --data-urlencode '").append(parameter).append('\'');
        }
        return one.output(line.toString());
    }

    private String add(String... parameters) {
        return request(operator, "POST", RESOURCES, parameters);
    }

    /** Returns the text of all members of a report archive that root has written. */
    private static String report(BootedMachine node) throws IOException {
        String encoded = node.output("quorate report /root/report.zip >/dev/null; base64 -w0 /root/report.zip");
        StringBuilder text = new StringBuilder();
        try (ZipInputStream archive =
                new ZipInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(encoded.strip())))) {
            while (archive.getNextEntry() != null) {
                text.append(new String(archive.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return text.toString();
    }

    @Test
    @Order(1)
    @MachineTestStep(from = "resourcesWithPasswords", to = "resourcesWithPasswords")
    void onlyRootReadsThePassword() throws IOException {
        BootedMachine failing = serverOf(LOGIN);
        failing.output("touch /run/refused");
        awaitHa("the agent to start elsewhere", () -> !serverOf(LOGIN).equals(failing));
        serverOf(LOGIN).await("grep -x " + PASSWORD + " /root/starts");
        failing.output("rm /run/refused && journalctl -u quorate-ha | grep 'login with " + PASSWORD + "'");

        for (BootedMachine node : nodes()) {
            // The pattern keeps the search from finding its own command line.
            assertThat(node.output("runuser -u www-data -- sh -c 'grep -rlsa -D skip " + PASSWORD.replace("0", "[0]")
                            + " /etc /run /var/lib /var/log /tmp; true'"))
                    .isEmpty();
        }
        assertThat(serverOf(CHECKED)
                        .output(
                                "runuser -u www-data -- sh -c 'for i in $(seq 20); do cat /proc/[0-9]*/cmdline; sleep 0.2; done"
                                        + " 2>/dev/null | tr \"\\0\" \" \"'"))
                .contains("sleep 2")
                .doesNotContain(PASSWORD);
        assertThat(failing.output("cd /tmp; runuser -u www-data -- sh -c 'cat " + FILE
                        + "; quorate doctor --facts; quorate doctor --json; quorate history; true' 2>&1"))
                .contains("check private:", "the server refuses (hidden)")
                .doesNotContain(PASSWORD);
        assertThat(report(failing))
                .contains("the server refuses (hidden)", " quorate-ha[", "Started quorate-ha.service")
                .doesNotContain(PASSWORD);
        for (String path : List.of(
                RESOURCES,
                RESOURCES + '/' + CHECKED,
                RESOURCES + '/' + LOGIN,
                "/cluster/ha/status/current",
                "/cluster/ha/status/manager_status",
                "/quorate/ha/resources/" + CHECKED + "/explain",
                "/quorate/ha/resources/" + LOGIN + "/explain",
                "/cluster/log")) {
            assertThat(request(reader, "GET", path)).startsWith("HTTP/1.1 200").doesNotContain(PASSWORD);
        }

        assertThat(request(operator, "PUT", RESOURCES + '/' + CHECKED, "check=(hidden)", "comment=sent back"))
                .startsWith("HTTP/1.1 200");
        assertThat(two.output("pvesh get " + RESOURCES + '/' + CHECKED + " --output-format json"))
                .contains(CHECK, "sent back");

        setPassword("Corrected7");
        // An overloaded node answers without the facts that it could not collect in time.
        awaitHa("the facts to have the agent's error", () -> {
            String facts = failing.output("curl -fsk -H 'Authorization: Bearer " + reader
                    + "' https://127.0.0.1:8006/api2/json/quorate/facts");
            assertThat(facts).doesNotContain(PASSWORD);
            return HIDDEN_ERROR.matcher(facts).find();
        });
        setPassword(PASSWORD);
    }

    private void setPassword(String word) {
        String set = "ha-manager set " + LOGIN;
        one.output(set + " --state disabled");
        one.await(set + " --params word=" + word);
        one.output(set + " --state started");
        awaitStarted(List.of(LOGIN), nodes());
    }

    @Test
    @Order(2)
    @MachineTestStep(from = "resourcesWithPasswords", to = "resourcesWithPasswords")
    void aTokenAddsOnlyInstancesThatRootHasSetUp() {
        nodes().forEach(node -> node.output("printf '[Service]\\nExecStart=/bin/sleep %%i\\n[Install]\\n"
                + "WantedBy=multi-user.target\\n' >/etc/systemd/system/nap@.service"));
        nodes().forEach(node -> node.output("systemctl enable nap@1000.service"));
        three.output("mkdir /etc/systemd/system/nap@2000.service.d && printf '[Service]\\nNice=1\\n'"
                + " >/etc/systemd/system/nap@2000.service.d/nice.conf && systemctl daemon-reload");

        for (String state : List.of("started", "ignored")) {
            assertThat(add("sid=systemd:nap@4711.service", "state=" + state))
                    .startsWith("HTTP/1.1 403")
                    .contains("only root@pam can add 'systemd:nap@4711.service'");
        }
        assertThat(one.output("cat " + FILE)).doesNotContain("nap@");
        assertThat(add("sid=systemd:nap@1000.service")).startsWith("HTTP/1.1 200");
        assertThat(add("sid=systemd:nap@2000.service")).startsWith("HTTP/1.1 200");
        one.output("ha-manager add systemd:nap@4711.service");
        awaitStarted(
                List.of("systemd:nap@1000.service", "systemd:nap@2000.service", "systemd:nap@4711.service"), nodes());
    }

    @Test
    @Order(3)
    @MachineTestStep(from = "resourcesWithPasswords", to = "resourcesWithPasswords")
    void aTokenAddsOnlyAddressesThatNoMachineHas() {
        TestNetworkNamespace neighbor = room.addClient();
        for (TestNetworkNamespace host : List.of(one.network(), two.network(), three.network(), neighbor)) {
            host.command("ip", "address", "add", "fd77::" + host.number() + "/64", "dev", "eth0", "nodad")
                    .output();
        }
        two.output("ip address add 10.77.0.102/32 dev lo");

        for (String taken : List.of("10.77.0." + neighbor.number(), "fd77::" + neighbor.number(), "10.77.0.102")) {
            assertThat(add("sid=ip:" + taken, "interface=eth0"))
                    .startsWith("HTTP/1.1 403")
                    .containsPattern("(MAC address \\S+|node '\\S+') has it");
        }
        assertThat(add("sid=ip:10.77.0.255")).startsWith("HTTP/1.1 403");
        assertThat(add("sid=ip:192.0.2.1", "interface=eth0"))
                .startsWith("HTTP/1.1 403")
                .contains("in no subnet of eth0");
        assertThat(add("sid=ip:10.77.0.100")).startsWith("HTTP/1.1 200");
        assertThat(add("sid=ip:fd77::100", "interface=eth0")).startsWith("HTTP/1.1 200");
        awaitStarted(List.of("ip:10.77.0.100", "ip:fd77::100"), nodes());
    }
}
