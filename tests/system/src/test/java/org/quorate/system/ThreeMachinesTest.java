package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Builds a cluster from three bare machines, and tests the common operations on it. */
class ThreeMachinesTest extends BootedMachinesTestBase {
    private static final String CLASSIC = "PVECM_CLASSIC=1 ";

    @Test
    @MachineTestStep(from = "bare", to = "installed")
    @Order(1)
    void thePackageInstallsWhereNoJavaIs() throws IOException {
        assertThat(Files.size(MachinePool.debianPackage())).isLessThan(80_000_000);
        three.output("printf '127.0.0.1 localhost\\n127.0.1.1 pvhp3\\n' >/etc/hosts");
        MachinePool.inParallel(room.all(), MachinePool::install);
        followTheAdviceForALoopbackName();

        one.output(
                "! command -v java && grep -q pmxcfs.aot /proc/$(pidof pmxcfs)/maps && zgrep -q invite /usr/share/man/man8/pvecm.8.gz");
        one.output(
                "systemd-analyze security --threshold=30 corosync && systemd-analyze security --threshold=45 pve-cluster");
        String version = one.output("dpkg-query --show --showformat '${Version}' quorate");
        assertThat(one.output("quorate version")).isEqualTo("Quorate " + version + '\n');
        assertThat(one.output("corosync -v"))
                .startsWith("Corosync Cluster Engine, version '3.1.7'\nQuorate " + version + ',');
        one.await("curl -fsk https://10.77.0.1:8006/metrics | grep -F 'version=\"\"'");
        one.output("mkdir -p /etc/quorate && echo 'login: none' >/etc/quorate/api.conf");
        one.output("curl -fsk https://10.77.0.1:8006/metrics | grep -F 'version=\"" + version + "\"'");
        one.output("rm /etc/quorate/api.conf");
        assertThat(
                        one.output(
                                ". /usr/share/bash-completion/completions/pvecm; COMP_WORDS=(pvecm add --inv) COMP_CWORD=2; _pvecm; echo $COMPREPLY;"
                                        + "fish -c 'complete -C \"quorate fs bac\"'; zsh -c 'compadd() { echo $2; }; words=(pvecm address x); CURRENT=3; autoload _pvecm; _pvecm'"))
                .isEqualTo("--invite\nbackup\nadd\n");
        assertThat(refused(one, "setpriv --reuid nobody pvecm status")).isEqualTo("please run as root\n");
    }

    /** systemd keeps restarting pmxcfs meanwhile. The advice must also work while such an attempt is still failing. */
    private void followTheAdviceForALoopbackName() {
        String advice = refused(three, "pvecm create lab");
        assertThat(advice)
                .contains("In line 2 of /etc/hosts replace 127.0.1.1 with this machine's address, such as 10.77.0.3");
        String start = advice.replaceFirst("(?s).*Start it: ([^\n]*).*", "$1");
        addDropIn(three, "pve-cluster", "slow", "ExecStopPost=sleep 3");
        three.await("systemctl show --value -p SubState pve-cluster | grep -x stop-post");
        three.output("sed -i s/127.0.1.1/10.77.0.3/ /etc/hosts; " + start);
        three.output("systemctl revert pve-cluster");
    }

    @Test
    @MachineTestStep(from = "installed", to = "installed")
    @Order(2)
    void aMachineAloneAnswersAsRecorded() throws IOException {
        // The service holds the machine's lock while it creates the first keys, and a command prints a line if it has
        // to wait for it.
        one.await("test -e /etc/pve/local/pve-ssl.pem");
        assertThat(RecordedPvecmCommand.of("cli-standalone.txt"))
                .hasSize(32)
                .allSatisfy(command -> command.replay(room, ""));
    }

    @Test
    @MachineTestStep(from = "installed", to = "twoNodes")
    @Order(3)
    void theOriginalsWayIsAsRecorded() throws IOException {
        List<RecordedPvecmCommand> create = RecordedPvecmCommand.of("live-create.txt");
        assertInTheManual(one.output(create.getFirst().line()));
        // Proxmox's pvecm writes this file only later.
        one.output("mv /etc/pve/local/ssh_known_hosts /root && sshd -T | grep -x 'permitrootlogin without-password'");
        one.await("test -e /etc/pve/priv/proving-nodes/pvhp1");
        one.await("! find /etc/pve ! -name '.*' ! -name cluster-id ! -perm -u+w | grep .");
        String compared =
                "pvecm (status|nodes|addnode|delnode|qdevice remove).*|pvecm create \\w+|cmp .*|find .*|openssl x509 .*|cat .*(corosync.conf|known_hosts|cron)";
        create.stream()
                .filter(command -> command.line().matches(compared))
                .forEach(command -> command.replay(room, ""));

        List<RecordedPvecmCommand> join = RecordedPvecmCommand.of("live-join.txt");
        join.stream().takeWhile(command -> command.exit() != 0).forEach(command -> command.replay(room, ""));
        two.output(add(two) + " --classic");
        // This replays from the new node's first command up to where the recorded run stops a node.
        join.stream()
                .dropWhile(command -> command.machine() != 2)
                .takeWhile(command -> !command.line().contains("--force"))
                .filter(command -> command.line().matches(compared))
                .forEach(command -> command.replay(room, CLASSIC));
        List<RecordedPvecmCommand> rest = join.stream()
                .dropWhile(command -> !command.line().contains("--force"))
                .toList();
        rest.getFirst().replay(room, CLASSIC);
        assertOneCluster(one, two);
        two.output("systemctl stop corosync");
        one.await("ls -l /etc/pve/local | grep ^lr-");
        rest.stream()
                .skip(1)
                .takeWhile(command -> !command.line().contains("expected"))
                .filter(command -> command.line().matches(compared + "|touch .*|ls -ld .*|pvecm mtunnel"))
                .forEach(command -> command.replay(room, CLASSIC));
        two.output("systemctl start corosync");
        assertOneCluster(one, two);
    }

    @Test
    @MachineTestStep(from = "twoNodes", to = "oneNode")
    @Order(4)
    void aRemovedNodeKeepsNoKeysIsToldWhyAndIsCleanedByOneCommand() {
        two.output(
                "echo 'name: web' >/etc/pve/qemu-server/100.conf; mv /etc/pve/qemu-server/100.conf /etc/pve/nodes/pvhp1/qemu-server/");
        one.output(
                "pvecm del pvhp2 && ! grep pvhp2 /etc/pve/corosync.conf /etc/pve/priv/authorized_keys /root/.ssh/authorized_keys2 && ! test -e /etc/pve/nodes/pvhp2 && ls -d /etc/pve/priv/removed-nodes/pvhp2-*");
        assertOneCluster(one);
        assertThat(refused(two, "systemctl restart corosync; pvecm status"))
                .contains("node 'pvhp2' has been removed from cluster 'testcluster'");
        assertThat(refused(two, add(two))).contains("'pvecm leave'", "/etc/pve/nodes/pvhp1/qemu-server/100.conf");
        assertThat(two.output("pvecm leave --yes >&2; ls /etc/corosync /etc/pve/nodes"))
                .isEqualTo("/etc/corosync:\n\n/etc/pve/nodes:\npvhp2\n");
    }

    @Test
    @MachineTestStep(from = "oneNode", to = "oneNode")
    @Order(5)
    void aJoinThatMustFailNamesTheCauseAndChangesNothing() {
        assertRefused(two, typed("wrong") + "pvecm add 10.77.0.1" + links(two), "wrong root password");
        assertThat(one.journal()).contains("authentication failure; rhost=10.77.0.2 user=root@pam");
        two.network().filterInput(List.of("udp dport 5406 drop"));
        assertRefused(two, add(two), "link 1 from pvhp1: nothing arrives");
        two.network().filterInput(List.of());
        assertRolledBack(
                two,
                () -> assertThat(refused(two, signalled(add(two), "backup old", "KILL")))
                        .contains("backup old"));
    }

    @Test
    @MachineTestStep(from = "oneNode", to = "threeNodes")
    @Order(6)
    void twoJoinAndTheFirstNeverLosesItsQuorum() throws IOException {
        String losses = "journalctl -u corosync | grep -c non-primary; true";
        String before = one.output(losses);
        assertInTheManual(two.output(add(two)));
        String invited = typed(one.output("pvecm invite").strip()) + "pvecm add --invite -" + links(three);
        three.output("echo 'name: mail' >/etc/pve/lxc/200.conf");
        assertThat(refused(three, invited)).contains("/etc/pve/nodes/pvhp3/lxc/200.conf");
        three.output(invited + " --force");
        assertOneCluster(one, two, three);
        assertThat(one.output(losses)).isEqualTo(before);
        assertThat(one.output("cat /etc/pve/nodes/pvhp3/lxc/200.conf")).isEqualTo("name: mail\n");
        assertThat(refused(three, invited + " --force")).contains("the join token has expired or has been used");
        assertInTheManual(one.output("pvecm status"));
        // No JVM starts with this option.
        one.await("JAVA_TOOL_OPTIONS=-Xnone corosync-quorumtool -s | grep -x 'Nodes: *3'");
        two.output("ssh -o BatchMode=yes 10.77.0.3 ssh -o BatchMode=yes 10.77.1.2 true");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(7)
    void theKeyIsForNobodyWithoutALogin() throws IOException {
        three.output("echo 'name: mail' >/etc/pve/lxc/200.conf");
        String curl = "curl -s --cacert /etc/pve/pve-root-ca.pem https://10.77.0.1:8006/api2/json";
        JsonNode login = new ObjectMapper()
                .readTree(two.output(curl + "/access/ticket -d username=root@pam --data-urlencode 'password="
                        + BootedMachine.PASSWORD + "'"))
                .get("data");
        String cookie = " -b PVEAuthCookie=" + login.get("ticket").asText();
        String addNode = curl + "/cluster/config/nodes/x -w '%{http_code}' -d votes=many";
        assertThat(two.output(addNode)).endsWith("401");
        assertThat(two.output(addNode + cookie)).contains("csrf").endsWith("401");
        assertThat(two.output(addNode + cookie + " -H 'CSRFPreventionToken: "
                        + login.get("CSRFPreventionToken").asText() + "'"))
                .contains("\"votes\":\"type check")
                .endsWith("400");
        String act = curl + "/quorate/acts/link -w '%{http_code}' -d verb=remove -d link=1";
        assertThat(two.output(act)).endsWith("401");
        assertThat(two.output(act + cookie)).contains("csrf").endsWith("401");
        assertThat(two.output(act + cookie + " -H 'CSRFPreventionToken: "
                        + login.get("CSRFPreventionToken").asText() + "'"))
                .contains("\"undo\":\"pvecm address add 1 pvhp1=10.77.1.1 ", "\"seal\":");
        one.output("mkdir -p /etc/quorate && touch /etc/quorate/dashboard-needs-login");
        String events = "curl -skI https://10.77.0.1:8006/events";
        assertThat(two.output(events)).startsWith("HTTP/1.1 401");
        assertThat(two.output(events + cookie)).startsWith("HTTP/1.1 200");
        assertThat(two.output(curl + "/quorate/facts")).contains("\"pvhp1\"", "\"log\":[]");
        one.output("rm /etc/quorate/dashboard-needs-login");
        assertThat(two.output(curl + "/quorate/corosync-conf -w '%{http_code}' -d word=a -d proof=b"))
                .endsWith("401");
        assertThat(two.output(curl + "/cluster/status" + cookie)).contains("\"nodes\":3,\"quorate\":1", "node/pvhp3");
        assertThat(two.output(curl + "/nodes" + cookie))
                .contains("\"node\":\"pvhp3\",\"level\":\"\",\"status\":\"online\"");
        assertThat(two.output(curl + "/cluster/resources -G -d type=vm" + cookie))
                .contains("\"id\":\"lxc/200\",\"type\":\"lxc\",\"vmid\":200,\"node\":\"pvhp3\"")
                .doesNotContain("node/");
        assertThat(two.output(curl + "/cluster/log -G -d max=1" + cookie)).containsOnlyOnce("\"msg\":");
        assertThat(two.output(curl + "/cluster/config/join" + cookie))
                .contains(
                        two.output(
                                        "openssl x509 -noout -sha256 -fingerprint -in /etc/pve/local/pve-ssl.pem | cut -d= -f2")
                                .strip(),
                        "\"1\":{\"knet_link_priority\":\"20\",\"linknumber\":\"1\"}");
        assertThat(one.output("ss -Hltn sport 8006 | grep -oE '([0-9]+[.]){3}[0-9]+' | grep -v ^0 | sort")
                        .lines())
                .containsExactly("10.77.0.1", "10.77.1.1", "127.0.0.1");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(8)
    void monitoringReadsEveryNodeWithATokenAndLoginsTakeTurns() throws IOException {
        String path = "/access/users/root@pam/token/watch";
        String secret = new ObjectMapper()
                .readTree(one.output("pvesh create " + path + " --output=json"))
                .get("value")
                .asText();
        String curl =
                "curl -s -w ' %{http_code}' --cacert /etc/pve/pve-root-ca.pem -H 'Authorization: PVEAPIToken=root@pam!watch="
                        + secret + "' https://10.77.1.2:8006/api2/json";
        for (String route : List.of("status", "network", "services", "time", "dns", "subscription", "qemu")) {
            assertThat(three.output(curl + "/nodes/pvhp3/" + route)).endsWith(" 200");
        }
        one.output("pvesh delete " + path);
        assertThat(three.output(curl + "/cluster/status")).endsWith(" 401");
        two.await("journalctl -t pvedaemon | grep 'authentication failure; rhost=10.77.1.3 user=root@pam!watch'");
        assertThat(two.output(
                        "for n in 1 2 3 4 5; do curl -sk -o /dev/null -w '%{http_code}' https://127.0.0.1:8006/api2/json/access/ticket"
                                + " -d username=root@pam --data-urlencode 'password=" + BootedMachine.PASSWORD
                                + "' & done; wait"))
                .isEqualTo("200".repeat(5));
    }

    /** The third node's service is off, and a user passes the queries on to the second node. */
    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(9)
    void anImpostorIsNotBelievedAndOnlyRootCausesSshLogins() {
        three.output("mkdir -p /etc/quorate; echo 'enabled: no' >/etc/quorate/api.conf");
        three.await("! ss -Hltn | grep 8006");
        String logins = "journalctl -u ssh | grep -c Accepted; true";
        String before = three.output(logins);
        three.output(
                "systemd-run -u relay -p DynamicUser=yes --socket-property=ListenStream=8006 /lib/systemd/systemd-socket-proxyd 10.77.0.2:8006");
        one.await("setpriv --reuid nobody quorate doctor | grep 'pvhp3 (node 3): its answer is not authenticated'");
        assertThat(three.output(logins)).isEqualTo(before);
        // On a busy machine the answer by ssh comes too late for the doctor, so only the login is checked.
        one.output("systemd-run -u doctors sh -c 'while :; do quorate doctor --cluster; done'");
        three.await("test $(journalctl -u ssh | grep -c Accepted) -gt " + before.strip());
        one.output("systemctl stop doctors");
        three.output("systemctl stop relay.socket relay.service; rm /etc/quorate/api.conf");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(10)
    void rootIsNotLockedOutWithoutTheFileSystem() {
        three.output("systemctl stop quorate-api");
        one.output("echo 'ssh-ed25519 AAAA revoked' >>/etc/pve/priv/authorized_keys");
        three.await("grep revoked /root/.ssh/authorized_keys2");
        one.output("sed -i /revoked/d /etc/pve/priv/authorized_keys");
        three.await("! grep revoked /root/.ssh/authorized_keys2");
        three.output("systemctl start quorate-api");
        three.await("curl -fsk https://10.77.0.3:8006/metrics");
        three.output("systemctl stop pve-cluster");
        assertThat(three.output(
                        "curl -sk https://10.77.0.3:8006/api2/json/version -b PVEAuthCookie=$(curl -fsk https://10.77.0.3:8006/api2/json/access/ticket"
                                + " -d username=root@pam --data-urlencode 'password=" + BootedMachine.PASSWORD
                                + "' | cut -d'\"' -f10)"))
                .contains("not mounted");
        one.output(
                "ssh -o BatchMode=yes -o HostKeyAlias=pvhp3 -o UserKnownHostsFile=/etc/pve/nodes/pvhp3/ssh_known_hosts 10.77.0.3 systemctl start pve-cluster");
    }

    /** The daemon's own watcher sends the notice, or ExecStopPost= if systemd has killed the watcher, too. */
    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(11)
    void aCrashIsAnnouncedAndSystemdRestartsTheDaemon() {
        // A busy machine can take longer than the usual token timeout to end a process and to start another one.
        editCorosyncConf("s/^totem \\{/$&\\n  token: 20000/");
        for (String kill : List.of("kill -9 $(pidof corosync)", "systemctl kill -s KILL corosync")) {
            assertOneCluster(one, two, three);
            String killed = two.output("date +%s.%N; " + kill).strip();
            String journal =
                    "journalctl -u corosync -o short-unix --since @" + killed.replaceFirst("(\\.\\d{6}).*", "$1");
            one.await(journal + " | grep -F ' Members[2]'");
            assertThat(one.output(journal) + three.output(journal))
                    .contains("node 2 has exited, as its machine reports")
                    .doesNotContain("token timed out", "non-primary");
            String quorum = one.output(journal + " | grep -m1 -F ' Members[2]' | cut -d' ' -f1");
            note("  new quorum %.0f ms after '%s'"
                    .formatted(1000 * (Double.parseDouble(quorum) - Double.parseDouble(killed)), kill));
        }
        assertOneCluster(one, two, three);
        editCorosyncConf("s/^  token: .*\\n//");
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(12)
    void theLastOneWritesWhenItIsToldAndTheOthersComeBackByThemselves() throws IOException {
        two.pullThePlug();
        three.pullThePlug();
        one.await("corosync-quorumtool -s | grep -q '^Nodes: *1$'");
        // pmxcfs learns of the loss of quorum later than corosync.
        one.await("grep -q '\"quorate\": 0' /etc/pve/.members");
        assertThat(refused(one, "touch /etc/pve/alone")).contains("Permission denied");
        assertThat(refused(one, "pvecm delnode pvhp3")).contains("run 'pvecm expected 1'");
        assertThat(refused(one, "pvecm expected 1")).contains("could cause a split brain");
        assertInTheManual(one.output("echo yes | pvecm expected 1 && touch /etc/pve/alone"));
        // The third machine misses this version, and its corosync would exit with the old one.
        one.output(
                "perl -pe 's/(config_version: )(\\d+)/$1.($2+1)/e' /etc/pve/corosync.conf >/etc/pve/corosync.conf.new");
        two.powerOn();
        two.awaitBoot();
        one.await("corosync-quorumtool -s | grep -q '^Expected votes: *3$'");
        // Only the third machine is to miss this change. ConfigurationChangeTest covers a missed reload.
        two.await("test -e /etc/pve/corosync.conf.new");
        one.output("mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf");
        three.powerOn();
        three.awaitBoot();
        assertOneCluster(one, two, three);
        three.output("test -e /etc/pve/alone && journalctl -u corosync | grep 'fetched version'");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "twoNodesWithADevice")
    @Order(13)
    void twoNodesWithAQuorumDeviceOutliveEitherOfThem() throws IOException {
        three.output("pvecm leave --yes && systemctl enable --now corosync-qnetd");
        String setup =
                typed(three.output("quorate qnetd invite testcluster").strip()) + "pvecm qdevice setup --invite -";
        assertThat(Files.readString(Path.of("../../docs/operating/qdevice.md")))
                .contains(one.output(setup).replace(": \n", ":\n"));
        assertThat(two.output("pvecm qdevice status")).contains("State:\t\t\tConnected");
        assertThat(three.output("corosync-qnetd-tool -lv | grep -c 'client certificate verified'"))
                .isEqualTo("2\n");
        assertGoesOnWithout(two, one);
        one.powerOn();
        one.awaitBoot();
        // pmxcfs tries to connect to corosync once per second.
        one.await("grep -q '\"quorate\": 1' /etc/pve/.members");
        assertGoesOnWithout(one, two);
        two.powerOn();
        two.awaitBoot();
        two.await(BOTH_VOTE);
    }

    @Test
    @MachineTestStep(from = "twoNodesWithADevice", to = "twoNodesAndAServer")
    @Order(14)
    void theQuorumDeviceIsRemoved() {
        two.await("touch /etc/pve/word");
        assertThat(two.output("pvecm qdevice remove")).endsWith("\nRemoved Qdevice.\n");
        assertOneCluster(one, two);
        one.await("! test -e /etc/corosync/qdevice && ! systemctl is-active corosync-qdevice");
    }

    /** This is the only real run of the HA manager outside of the long tests. It comes last, because it arms watchdogs. */
    @Test
    @MachineTestStep(from = "twoNodesAndAServer")
    @Order(15)
    void anHaServiceIsRelocatedAndThenRecoveredFromANodeThatIsCutOff() throws IOException {
        three.output("rm -f /etc/pve/lxc/200.conf; systemctl disable --now corosync-qnetd && " + add(three));
        assertOneCluster(one, two, three);
        ServiceLog log = HaTestService.install(room, List.of("app.service"));
        assertThat(room.all()).allMatch(machine -> !machine.watchdogEvents().contains("armed"));
        // The longest failover time keeps a busy host from ending a lease. That host may be a virtual machine.
        one.output("ha-manager options --failover-time 60 --lease-in-vms 1");
        one.output("! systemctl is-active quorate-ha watchdog-mux && ha-manager add systemd:app.service");
        Deadline.seconds(60).await("the service to start", () -> !log.runs().isEmpty(), one::journal);
        BootedMachine source = room.all().stream()
                .filter(machine ->
                        machine.toString().equals(log.runs().getFirst().node()))
                .findFirst()
                .orElseThrow();
        BootedMachine target = source.equals(one) ? two : one;
        assertThat(source.watchdogEvents()).containsExactly("armed");
        refused(target, "systemctl start app.service");

        one.output("ha-manager relocate systemd:app.service " + target);
        Deadline.seconds(60).await("the service to move", () -> log.runs().size() > 1, one::journal);
        source.output("! systemctl is-active app.service");
        target.await(HaTestService.isLeased(target));
        assertThat(log.runs()).extracting(ServiceLog.Run::node).containsExactly(source.toString(), target.toString());

        target.unplug();
        Deadline.seconds(90)
                .await("the service to be recovered", () -> log.runs().size() > 2, source::journal);
        assertThat(target.output("journalctl -q -b -u watchdog-mux")).contains("are contained");

        // An instance that was only paused must not continue when its node is back.
        target.plug();
        assertOneCluster(one, two, three);
        target.await("! systemctl is-active app.service");
        assertThat(log.runs()).hasSize(3);
        assertThat(log.runs().getLast().node()).isNotEqualTo(target.toString());
        assertThat(log.overlaps()).isEmpty();
        assertThat(room.all()).noneMatch(BootedMachine::wasReset);
    }

    /** Asserts that docs/reference/pvecm.md shows this output. */
    private static void assertInTheManual(String output) throws IOException {
        UnaryOperator<String> steady = text -> text.replaceAll(
                        "(?m)(?<=^Date:|^Ring ID:|^Config Version:|fingerprint is|/backup/config-).*|(?<=: |\\? )yes$| +$",
                        "")
                .replaceAll("(?m) +$", "");
        assertThat(steady.apply(Files.readString(Path.of("../../docs/reference/pvecm.md"))))
                .contains(steady.apply(output));
    }
}
