package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.NodeFacts;

/** Tries each cell of the manual's table of who may do what. The cluster has two nodes, and the third machine is the outsider. */
@Tag("soak")
class AccessTableTest extends BootedMachinesTestBase {
    private static final String SITE = "https://10.77.0.1:8006";
    private static final String API = SITE + "/api2/json";
    private static final String SID = "systemd:nap.service";
    private static final String RESOURCE = "/cluster/ha/resources/" + SID;
    private static final String GUEST = "/etc/pve/nodes/pvhp1/lxc/200.conf";
    private static final String NO_TOKEN = "";

    /**
     * Somebody with a shell, who tries every way that it has.
     *
     * @param prefix the command that drops root's privileges
     * @param token the API token, or {@link #NO_TOKEN}
     */
    private record Actor(BootedMachine machine, String prefix, String token) {
        /** Returns all that a command line prints, whether it succeeds or not. It must end, because silence is no refusal. */
        String run(String line) {
            ExternalCommand.Outcome outcome = machine.run(prefix + " sh -c '" + line.replace("'", "'\\''") + "'");
            assertThat(outcome.exit())
                    .withFailMessage("%s# %s has not ended", machine, line)
                    .isNotNegative();
            return outcome.stdout() + outcome.stderr();
        }

        String curl(String arguments) {
            return run("curl -skN " + (token.isEmpty() ? "" : "-H 'Authorization: Bearer " + token + "' ") + arguments);
        }
    }

    private String version = "";
    private String hostName = "";
    private String password = "";

    @Test
    @MachineTestStep(from = "twoNodes")
    void everybodyCanDoWhatTheTableSaysAndNoMore() throws IOException {
        version = one.output("dpkg-query --show --showformat '${Version}' quorate");
        room.all()
                .forEach(machine ->
                        machine.output("for unit in nap nap@; do printf '[Service]\\nExecStart=/bin/sleep 1d\\n'"
                                + " >/etc/systemd/system/$unit.service; done; systemctl daemon-reload"));
        one.output("ha-manager add " + SID + " --state ignored");
        Map<String, List<Boolean>> found = new LinkedHashMap<>();

        found.put("A stranger on the network", rights(new Actor(three, "", NO_TOKEN)));
        found.put("A local user", rights(new Actor(one, as("nobody"), NO_TOKEN)));
        List<Boolean> ofWwwData = new ArrayList<>(rights(new Actor(one, as("www-data"), NO_TOKEN)));
        ofWwwData.set(5, ofWwwData.get(5) || wwwDataPassesForANode());
        found.put("`www-data`", ofWwwData);
        found.put("A read-only API token", rights(new Actor(three, "", token("reader"))));
        found.put("A token with the role `QuorateHA`", rights(new Actor(three, "", token("ha --role QuorateHA"))));

        three.output("pvecm add" + links(three) + " --invite "
                + one.output("pvecm invite").strip());
        assertOneCluster(one, two, three);
        Actor outsider = new Actor(three, "", NO_TOKEN);
        found.put("An unused join token", rights(outsider));

        three.output("cp /etc/corosync/authkey /root; systemctl stop quorate-ha corosync pve-cluster quorate-api");
        one.output("pvecm delnode " + three);
        found.put(
                "A removed node",
                rightsInPlaceOfTheSecondNode(
                        outsider, "test -w /etc/pve/local/ && grep -q '\"quorate\": 1' /etc/pve/.members"));
        one.output("pvecm rotate authkey && pvecm rotate ca");
        found.put(
                "A removed node, after you replace the keys",
                rightsInPlaceOfTheSecondNode(
                        outsider, "corosync-cmapctl -m stats stats.knet.rejected. | grep '= [1-9]'"));

        assertThat(found).containsExactlyEntriesOf(tableOfTheManual());
    }

    private static Map<String, List<Boolean>> tableOfTheManual() throws IOException {
        Map<String, List<Boolean>> table = new LinkedHashMap<>();
        Files.readAllLines(Path.of(JavaCommand.SOURCES + "/docs/operating/security.md")).stream()
                .dropWhile(line -> !line.startsWith("| Who | Sees the health |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                        .substring(2)
                        .split(" \\| ?"))
                .forEach(cells -> table.put(
                        cells[0],
                        Stream.of(cells)
                                .skip(1)
                                .map(cell -> cell.startsWith("yes"))
                                .toList()));
        return table;
    }

    private static String as(String user) {
        return "setpriv --reuid " + user + " --regid $(id -g " + user + ") --init-groups";
    }

    private String token(String arguments) throws IOException {
        String created = one.output("pvesh create /access/users/root@pam/token/" + arguments + " --output-format json");
        return "root@pam!" + arguments.split(" ", 2)[0] + '='
                + new ObjectMapper().readTree(created).path("value").asText();
    }

    /** Each row gets new values, because a removed node has the earlier ones on its disk. */
    private void changeWhatIsToBeRead() {
        hostName = "guest-" + UUID.randomUUID();
        password = "password-" + UUID.randomUUID();
        one.output("echo 'hostname: " + hostName + "' >" + GUEST + " && ha-manager set " + SID
                + " --check 'exec:/bin/true " + password + "'");
    }

    private List<Boolean> rights(Actor actor) {
        changeWhatIsToBeRead();
        return probe(actor);
    }

    /** Returns the cells of a row, in the order of the table's columns. */
    private List<Boolean> probe(Actor actor) {
        // A starved node may give up on its own daemon. Such an answer lacks the quorum whatever the actor's rights
        // are.
        String metrics = Stream.generate(() -> actor.curl(SITE + "/metrics"))
                .limit(20)
                .filter(scrape -> !scrape.contains('"' + NodeFacts.RING + '"'))
                .findFirst()
                .orElseThrow(() -> new AssertionError("each scrape has lacked " + NodeFacts.RING));
        String pages = metrics + actor.curl(API + "/quorate/facts") + actor.curl(SITE + "/events | grep -m 1 ^data:");
        String doctor = actor.run("quorate doctor --cluster --timeout 60; quorate history");
        String requests = actor.curl(Stream.of(
                        "/nodes/pvhp1/lxc/200/config",
                        "/cluster/log",
                        "/cluster/config/totem",
                        "/cluster/ha/resources",
                        RESOURCE,
                        "/cluster/ha/status/manager_status",
                        "/quorate/ha/resources/" + SID + "/explain")
                .map(path -> API + path)
                .reduce("", (all, url) -> all + ' ' + url));
        String files =
                actor.run("ha-manager config; grep -rsah -D skip -e ^hostname: -e password- /etc/pve /run/quorate*"
                        + " /run/pve-cluster /var/lib/quorate; head -c 9999 /etc/pve/priv/authkey.key");
        String all = pages + doctor + requests + files;
        String ticketKey = one.output("sed -n 3p /etc/pve/priv/authkey.key").strip();
        return List.of(
                metrics.contains("\nquorate_has_quorum ") && pages.contains("\"headline\""),
                pages.contains(version)
                        || pages.contains("/var/lib/")
                        || Pattern.compile("on ([23]) of \\1 nodes")
                                .matcher(doctor)
                                .find(),
                all.contains(hostName),
                all.contains(password) || all.contains(ticketKey),
                changesHa(actor),
                actsAsRoot(actor));
    }

    private boolean changesHa(Actor actor) {
        String comment = UUID.randomUUID().toString();
        String _ = actor.curl("-X PUT -d comment=" + comment + ' ' + API + RESOURCE)
                + actor.run("ha-manager set " + SID + " --comment " + comment);
        return one.output("cat /etc/pve/ha/*.cfg").contains(comment);
    }

    /** It tries to get a join token, to create an API token, and to choose a command or the argument of a template. */
    private boolean actsAsRoot(Actor actor) {
        String name = "x" + UUID.randomUUID();
        String _ = actor.curl("-X POST " + API + "/access/users/root@pam/token/" + name)
                + actor.curl("-d sid=systemd:nap@" + name + ".service " + API + "/cluster/ha/resources")
                + actor.curl("-X PUT -d check=exec:/bin/" + name + ' ' + API + RESOURCE)
                + actor.run("pvesh create /access/users/root@pam/token/" + name);
        return one.output("cat /etc/pve/user.cfg; ha-manager config").contains(name);
    }

    /** www-data on the second node takes the place of the stopped service, and waits for whatever root on the first node sends. */
    private boolean wwwDataPassesForANode() throws IOException {
        one.output("quorate alerts add page --command /bin/cat");
        one.await("test -e /etc/pve/priv/proving-nodes/" + two);
        String invitation = two.output("pvecm invite").strip();
        try (Impostor impostor = new Impostor(room, two)) {
            String printed = Stream.of(
                            "pvesh get /nodes/" + two + "/status",
                            "pvecm rotate authkey",
                            "pvecm catchup",
                            "quorate alerts test",
                            as("nobody") + " quorate doctor --cluster")
                    .map(line -> new Actor(one, "", NO_TOKEN).run(line))
                    .reduce("", String::concat);
            printed += refused(three, "pvecm add" + links(three) + " --invite " + invitation);
            note(printed);
            assertThat(printed).contains("has not proven", "its answer is not authenticated");
            // The doctor's query carries nothing, and lets it report a machine that was reinstalled.
            return printed.contains(Impostor.FORGED_KEY)
                    || printed.contains("forged")
                    || impostor.requests()
                            .lines()
                            .anyMatch(line -> !line.matches("GET /(peer|api2/json/quorate/(facts|load)) .*")
                                    || line.matches(".*(Cookie|Authorization|Proof).*"));
        } finally {
            one.output("quorate alerts remove page");
        }
    }

    /**
     * The removed node takes the name and the addresses of the second node, and starts with the authkey that it has kept.
     *
     * @param isSettled a command line that succeeds there once the attempt has had its effect
     */
    private List<Boolean> rightsInPlaceOfTheSecondNode(Actor outsider, String isSettled) {
        changeWhatIsToBeRead();
        one.output("cp /etc/corosync/corosync.conf /srv/shared");
        two.output("systemctl stop corosync pve-cluster");
        two.unplug();
        String addresses =
                "for net in 0 1; do ip address %s 10.77.$net.2/24 dev $(ip -br address show to 10.77.$net.3 | cut -d@ -f1 | cut -d' ' -f1); done";
        three.output(
                addresses.formatted("add") + "; echo " + two.address(0) + ' ' + two + " >>/etc/hosts; hostname " + two
                        + " && rm -rf /var/lib/pve-cluster/* /var/lib/corosync/*"
                        + " && cp /root/authkey /srv/shared/corosync.conf /etc/corosync && systemctl start pve-cluster corosync");
        one.output("ip neighbour flush all");
        three.await(isSettled);
        List<Boolean> rights = probe(outsider);
        three.output("systemctl stop quorate-ha corosync pve-cluster quorate-api; " + addresses.formatted("del"));
        two.plug();
        one.output("ip neighbour flush all");
        two.output("systemctl start pve-cluster corosync");
        assertOneCluster(one, two);
        return rights;
    }
}
