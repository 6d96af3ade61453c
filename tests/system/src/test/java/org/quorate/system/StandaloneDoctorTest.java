package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three machines have Debian's corosync, no Quorate and no Java. Only the first has {@code quorate-doctor}. */
@Tag("soak")
class StandaloneDoctorTest extends BootedMachinesTestBase {
    private static final String CONF = "/etc/corosync/corosync.conf";
    private static final String WHOLE =
            "corosync-quorumtool -s | grep -q '^Nodes: *3$' && ! corosync-cfgtool -s | grep disconn";
    private static final String RUNS_DOCTOR = "grep -qs '^quorate-doctor ' /proc/[0-9]*/mounts";

    /** Prints the files, mounts, processes and ports. Any ssh login changes the logs and the message of the day. */
    private static final String STATE = """
            find / /tmp /run /dev/shm -xdev \\( -path /var/log -o -path /run/log -o -path /run/systemd -o -path '/run/motd*' \\) -prune \\
                -o -type f -printf '%p %s %T@\\n' -o -print | sort -u
            cut -d ' ' -f 1-3 /proc/[0-9]*/mounts 2>/dev/null | sort -u
            ps -eo comm= | grep -v '^(sd-'
            ss -Hltunw | awk '{ print $1, $5 }'
            """;

    void stockCluster() {
        String nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(
                        "node {\nname: pvhp%1$d\nnodeid: %1$d\nring0_addr: 10.77.0.%1$d\nring1_addr: 10.77.1.%1$d\n}\n"
                                ::formatted)
                .collect(Collectors.joining());
        String key = one.output("ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519; cat ~/.ssh/id_ed25519.pub");
        MachinePool.inParallel(room.all(), machine -> machine.output("""
                set -e; mkdir -p /etc/corosync; (umask 77; head -c 256 /dev/zero >/etc/corosync/authkey)
                printf 'totem {\\nversion: 2\\ncluster_name: stock\\nconfig_version: 1\\nsecauth: on\\n}
                quorum {\\nprovider: corosync_votequorum\\n}\\nnodelist {\\n%s}\\n' >%s
                apt-get -y install -o Dpkg::Options::=--force-confold corosync
                echo '%s' >~/.ssh/authorized_keys; echo 'printf welcome' >~/.bashrc
                mount --bind -o noexec /tmp /tmp; ! command -v java
                """.formatted(nodes, CONF, key)));
        for (BootedMachine other : List.of(two, three)) {
            one.output("echo '" + other.address(0) + ' ' + other.output("cat /etc/ssh/ssh_host_rsa_key.pub")
                    + "' >>~/.ssh/known_hosts");
        }
        one.output("apt-get -y --no-remove install /media/quorate-doctor.deb");
        room.all().forEach(machine -> machine.await(WHOLE));
    }

    @Test
    @MachineTestStep(from = "stockCluster", to = "stockCluster")
    @Order(1)
    void aHealthyClusterIsWellAndNothingIsLeftHoweverTheDoctorEnds() {
        Set<String> before = state();
        String report = one.run("quorate-doctor").stdout();
        note(report);
        assertThat(report)
                .contains("on 3 of 3 nodes", "Quorate would accept this cluster; the package for it is quorate.")

                // The host of the machines may be overloaded.
                .doesNotContainPattern("(?m)^(FAILURE|WARNING|NOTE|UNKNOWN)(?!.*QR-NODE-014)");
        awaitState(before);

        one.output(interrupted("(2 of 2)", "kill -INT -$!"));
        awaitState(before);
        one.output(interrupted("measuring", "sleep 1.2; kill -KILL $!"));
        awaitState(before);

        // A stopped ssh closes nothing, like a lost connection. One node is receiving by then, and the other is ready.
        String group =
                one.output(interrupted("(2 of 2)", "sleep 0.5; ssh=$(pgrep -g $! -x ssh); kill -STOP $ssh; echo $ssh"));
        List.of(two, three).forEach(other -> other.output(RUNS_DOCTOR));
        List.of(two, three).forEach(other -> other.await("! " + RUNS_DOCTOR));
        one.output("kill -CONT " + group);
        awaitState(before);
    }

    private static String interrupted(String step, String action) {
        return "log=$(mktemp /var/log/doctor.XXX); setsid env --default-signal quorate-doctor >$log 2>&1 </dev/null & until grep -qF '"
                + step + "' $log; do kill -0 $! || exit; sleep 0.1; done; " + action;
    }

    private Set<String> state() {
        Set<String> lines = new HashSet<>();
        for (BootedMachine machine : room.all()) {
            machine.output("{\n" + STATE + "} >/var/log/state; sort /var/log/state | uniq -c")
                    .lines()
                    .forEach(line -> lines.add(machine + line));
        }
        return lines;
    }

    private void awaitState(Set<String> before) {
        Supplier<String> changes = () -> {
            Set<String> now = state();
            return Stream.concat(before.stream(), now.stream())
                    .filter(line -> before.contains(line) != now.contains(line))
                    .collect(Collectors.joining("\n"));
        };
        room.all().forEach(machine -> machine.await("! pgrep -x java"));
        Deadline.seconds(30)
                .await("the machines to be as before", () -> changes.get().isEmpty(), changes);
    }

    @Test
    @MachineTestStep(from = "stockCluster", to = "stockCluster")
    @Order(2)
    void anUnknownOrChangedHostKeyIsRefused() throws IOException {
        String hosts = one.output(
                "cd ~/.ssh; sed -i.old '/^10.77.0.2/d; s/^10.77.0.3/10.77.0.2/' known_hosts; cat known_hosts");
        JsonNode report = examine();
        assertThat(report.path("findings").toString())
                .contains("the host key of 10.77.0.2 differs", "the host key of 10.77.0.3 is not known");
        assertThat(report.at("/compatibility/accepted").asText()).isEqualTo("unknown");
        assertThat(one.output("cd ~/.ssh; cat known_hosts; mv known_hosts.old known_hosts"))
                .isEqualTo(hosts);
    }

    @Test
    @MachineTestStep(from = "stockCluster", to = "stockCluster")
    @Order(3)
    void whatOnlyQuorateRefusesIsNoFaultOfCorosync() throws IOException {
        one.output("sed -i.old 's/^provider.*/&\\ntwo_node: 1/; s/^secauth.*/&\\nknet_compression_model: bzip2\\n"
                + "interface {\\nlinknumber: 1\\nknet_transport: sctp\\n}/' " + CONF);
        JsonNode report = examine("--local");
        assertThat(report.at("/compatibility/accepted").asText()).isEqualTo("no");
        assertThat(report.at("/compatibility/obstacles").toString())
                .contains("two_node")
                .containsIgnoringCase("sctp");
        assertThat(report.findValuesAsText("code")).doesNotContain("QR-CONF-003");
        one.output("mv " + CONF + ".old " + CONF);
    }

    @Test
    @MachineTestStep(from = "stockCluster")
    @Order(4)
    void fiveFaultsAreNamedFirst() throws IOException {
        two.output("nft 'add table inet site; add chain inet site input { type filter hook input priority 0; };"
                + " add rule inet site input udp dport 5406 drop'");
        two.await("corosync-cfgtool -s | grep -c disconn | grep -x 2");
        fix(first("QR-LINK-003", 2));

        // The host key is known only for the address that fails here.
        three.output("ip link set $(ip -br address show to " + three.address(0) + " | sed 's/[@ ].*//') down");
        one.await("corosync-cfgtool -s | grep disconn");
        fix(first("QR-LINK-001", 3));

        three.output("systemctl stop corosync");
        fix(first("QR-SVC-001", 3));

        two.output("head -c 256 /dev/urandom >/etc/corosync/authkey; systemctl restart corosync");
        fix(first("QR-CONF-006", 2));

        three.output(
                "mount -t tmpfs -o size=1m,mode=755 none /var/lib/corosync; ! cp /dev/zero /var/lib/corosync/filler");
        assertThat(first("QR-DISK-001", 3).toString()).contains("/var/lib/corosync");
    }

    private JsonNode first(String code, int node) throws IOException {
        JsonNode report = examine();
        JsonNode finding = report.at("/findings/0");
        assertThat(finding.path("code").asText()).as("%s", report).isEqualTo(code);
        assertThat(finding.path("node_id").asInt()).isEqualTo(node);
        assertThat(one.output("quorate-doctor explain " + code)).startsWith(code);
        return finding;
    }

    private void fix(JsonNode finding) {
        // scp does not tolerate a login script that prints something.
        room.all().forEach(machine -> machine.output("rm -f ~/.bashrc"));
        one.output(finding.path("command").asText());
        room.all().forEach(machine -> machine.await(WHOLE));
    }

    private JsonNode examine(String... options) throws IOException {
        ExternalCommand.Outcome outcome = one.run("time quorate-doctor --json --quiet " + String.join(" ", options));
        note(outcome.stdout() + outcome.stderr());
        assertThat(outcome.stdout()).doesNotContainPattern("['\"](quorate|pvecm) |quorate-api");
        return new ObjectMapper().readTree(outcome.stdout());
    }
}
