package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Ansible role over SSH on machines without Quorate, which install it from a signed repository. */
@Tag("soak")
@SuppressWarnings("NullAway.Init") // The fields are set before each step.
class AnsibleRoleTest extends BootedMachinesTestBase {
    private static final String NOT_INSTALLED = "! dpkg-query --status quorate && test ! -e /usr/lib/quorate";
    private static final String NO_CLUSTER = "test ! -e /etc/corosync/corosync.conf -a ! -e /etc/corosync/authkey";

    /** Its output changes if a service is restarted, or if a file is written, even with the same content. */
    private static final String TRACES = """
            systemctl show -p Id -p InvocationID corosync pve-cluster quorate-api corosync-qdevice corosync-qnetd
            find /etc /root/.ssh /var/lib/apt /var/lib/dpkg/status -path /etc/pve -prune -o ! -type d -printf '%p %i %C@\\n' | sort
            find /etc/pve/corosync.conf /etc/pve/priv/{alerts.json,qdevice,invitations} -type f -printf '%p %T@\\n' | sort""";

    private AnsibleController ansible;
    private Path directory;

    @BeforeAll
    static void requireAnsible() {
        requireProgram(AnsibleController.PROGRAM);
        requireProgram("gpg-agent");
    }

    @BeforeEach
    void startController(@TempDir Path temporary) throws IOException {
        directory = temporary;
        ansible = room.attach(new AnsibleController(room, directory));
        ansible.publish("good", room.media().resolve("quorate.deb"));
    }

    @Test
    @MachineTestStep(from = "bare")
    void nothingIsInstalledFromARepositoryThatWasTamperedWith() throws IOException {
        ansible.inventory(room.all(), List.of(), "");
        ansible.publish("stranger", room.media().resolve("quorate.deb"));
        ansible.shell("""
                cp -r www/good www/package
                printf changed | dd of=www/package/quorate.deb bs=1 seek=1000000 conv=notrunc
                cp -r www/package www/index
                SOURCE_DATE_EPOCH=$(date +%s) "$PACKAGING/index" www/index
                cp -r www/index www/unsigned
                rm www/unsigned/InRelease""");

        assertNotInstalledFrom(ansible.url("stranger"), "NO_PUBKEY");
        assertNotInstalledFrom(ansible.url("unsigned"), "is not signed");
        assertThat(assertNotInstalledFrom(ansible.url("index"), "Hash Sum mismatch"))
                .doesNotContain("quorate.deb");
        assertThat(assertNotInstalledFrom(ansible.url("package"), "Hash Sum mismatch"))
                .contains("quorate.deb");

        // apt has a verified index of this URL now, with which it would go on by default.
        ansible.shell("cp www/stranger/* www/package");
        assertThat(assertNotInstalledFrom(ansible.url("package"), "NO_PUBKEY")).doesNotContain("quorate.deb");
    }

    @Test
    @MachineTestStep(from = "bare")
    void aLocalIndexThatChangesAfterItsVerificationIsNotTrusted() throws IOException {
        ansible.inventory(room.all(), List.of(), "");
        Path local = room.media().resolve("local");
        ansible.shell("cp -r www/good " + local);
        emptyPackage("quorate", local.resolve("quorate.deb"));
        assertNotInstalledFrom("file:/media/local", "Hash Sum mismatch");

        ansible.shell("SOURCE_DATE_EPOCH=$(date +%s) \"$PACKAGING/index\" " + local);
        assertNotInstalledFrom("file:/media/local", "Hash Sum mismatch");
    }

    private String assertNotInstalledFrom(String url, String cause) {
        String output = ansible.refused("-e", "quorate_repository_url=" + url);
        assertThat(output).contains(cause);
        room.all().forEach(machine -> machine.output(NOT_INSTALLED));
        return output;
    }

    @Test
    @MachineTestStep(from = "bare")
    void hostsThatThePackageWouldDamageAreRefused() throws IOException {
        ansible.inventory(room.all(), List.of(), "");

        three.output("sed -i 's/.* pvhp3/127.0.1.1 pvhp3/' /etc/hosts");
        assertRefusedUntouched("On pvhp3, the name 'pvhp3' must resolve");

        three.output("dpkg -i /var/cache/apt/archives/corosync-qnetd_*.deb");
        assertRefusedUntouched("pvhp3 has Debian's corosync-qnetd");

        emptyPackage("pve-cluster", room.media().resolve("pve-cluster.deb"));
        two.output("dpkg -i /media/pve-cluster.deb");
        assertRefusedUntouched("pvhp2 runs Proxmox VE");
    }

    @Test
    @MachineTestStep(from = "bare")
    void twoNodesGetAQdeviceAndAlerts() throws IOException {
        ansible.inventory(List.of(one, two), List.of(three), webhook("hush-first", ""));
        assertThat(untouched(() -> ansible.play("--check", "--diff")))
                .contains("would create the cluster", "would join the cluster", "QDevice would be set up");

        // The first run fails halfway, and the second one finishes its work.
        three.output("nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; };"
                + " add rule inet wall in tcp dport 5403 reject with tcp reset'");
        String output = ansible.refused("-vvv");
        assertThat(output).contains("cannot get a certificate from qnetd");
        three.output("nft delete table inet wall");
        output += ansible.play("-vvv");

        assertOneClusterWithAQdevice();
        assertDelivered("/hush-first hush \"quoted\" \\ #1 {");
        assertThat(one.output("cat /etc/apt/sources.list.d/quorate.list"))
                .isEqualTo("deb [signed-by=/etc/apt/keyrings/quorate.asc] " + ansible.url("good") + " ./\n");
        for (BootedMachine machine : room.all()) {
            output += machine.output("journalctl");
        }
        assertThat(output).doesNotContain("hush", "quorate1.", "qnetd1/");
        assertNoChange();
        assertNoChange("--check");

        ansible.inventory(List.of(one, two), List.of(three), webhook("hush-second", "format: unknown"));
        assertThat(untouched(ansible::refused)).contains("cannot update the target 'hook'");

        ansible.inventory(
                List.of(one, two),
                List.of(three),
                webhook("hush-second", "heartbeat: 3600, template: !unsafe '{\"is\": \"{{kind}}\"}'")
                        .replace("command: /bin/true", "state: absent"));
        assertThat(untouched(() -> ansible.play("--check"))).contains("update hook", "remove program");
        ansible.play();
        assertDelivered("/hush-second hush \"quoted\" \\ #1 {\"is\": \"test\"}");
        assertThat(one.output("quorate alerts list")).doesNotContain("program");
        assertNoChange();

        ansible.inventory(room.all(), List.of(), "");
        three.output("systemctl enable --now pve-cluster");
        three.await("test -e /etc/pve/local/pve-ssl.pem");
        assertRefusedUntouched("pvhp3 cannot join while the cluster has a QDevice");
        one.output("pvecm qdevice remove");
        ansible.play();
        assertOneCluster(one, two, three);
    }

    private String webhook(String path, String more) {
        return """
                quorate_alerts:
                  - {name: program, command: /bin/true}
                  - {name: hook, webhook: '%s', headers: ['X-Token: hush "quoted" \\ #1'], %s}
                """.formatted(ansible.url(path), more);
    }

    private void assertOneClusterWithAQdevice() {
        for (BootedMachine node : List.of(one, two)) {
            node.output(BOTH_VOTE);
            assertThat(node.output("pvecm status")).containsPattern("Total votes: +3");
        }
    }

    private void assertDelivered(String post) {
        two.output("quorate alerts test hook");
        assertThat(ansible.shell("cat posts")).contains(post);
    }

    @Test
    @MachineTestStep(from = "bare")
    void aThirdNodeJoinsLater() throws IOException {
        ansible.inventory(List.of(one, two), List.of(), "");
        ansible.playHostByHost();
        assertOneCluster(one, two);
        assertNoChange();

        ansible.inventory(List.of(three, two, one), List.of(), "");
        ansible.play("--limit", "pvhp3");
        assertOneCluster(one, two, three);
        assertThat(one.output("cat /etc/pve/corosync.conf")).contains("ring1_addr: " + three.address(1));
        assertNoChange();

        ansible.publish("newer", emptyPackage("quorate", directory.resolve("newer.deb")));
        String running = "dpkg-query -W quorate; systemctl show -p InvocationID corosync pve-cluster";
        String before = one.output(running);
        for (int run = 0; run < 2; run++) {
            assertThat(ansible.refused("-e", "quorate_repository_url=" + ansible.url("newer")))
                    .as("a repository with another key")
                    .contains("NO_PUBKEY");
        }
        ansible.play(
                "-e",
                "quorate_repository_url=" + ansible.url("newer"),
                "-e",
                "quorate_repository_key=" + directory.resolve("www/newer/quorate.asc"));
        assertThat(one.output("apt-cache policy quorate")).contains("Candidate: 99");
        assertThat(one.output(running)).isEqualTo(before);
    }

    @Test
    @MachineTestStep(from = "bare")
    void noSecondClusterIsCreated() throws IOException {
        ansible.inventory(List.of(one, two), List.of(three), "");
        assertRefusedUntouched("only the first node, pvhp1, creates it", "--limit", "pvhp2");
        three.output("mkdir -p /etc/corosync/qnetd/nssdb && touch /etc/corosync/qnetd/nssdb/cluster-testcluster.crt");
        assertRefusedUntouched("pvhp3 already knows one named 'testcluster'");
        three.output("rm -r /etc/corosync");

        ansible.inventory(room.all(), List.of(), "");
        ansible.play();
        assertOneCluster(one, two, three);
        assertRefusedUntouched(
                "belongs to the cluster 'testcluster', not to 'other'", "-e", "quorate_cluster_name=other");

        // A member that is down does not hold up the others.
        one.close();
        assertThat(ansible.refused())
                .contains("pvhp1 could not be examined")
                .containsPattern("pvhp2 .* changed=0 .* failed=0")
                .contains("Start the service that this host needs first");
        one.powerOn();
        one.awaitBoot();
        ansible.admit(one);
        List.of(two, three).forEach(member -> member.output("systemctl stop ssh"));
        assertRefusedUntouched("No cluster is created, because pvhp2 and pvhp3 could not be examined");
        assertRefusedUntouched("No cluster is created, because pvhp2 and pvhp3", "--limit", "pvhp1");

        List.of(two, three).forEach(member -> member.output("systemctl start ssh"));
        assertThat(ansible.refused("--limit", "pvhp1")).contains("'pvecm replace --invite -' on pvhp1");
        one.output(NO_CLUSTER);

        one.output("pvecm create testcluster");
        assertThat(ansible.refused()).contains("belong to two clusters named 'testcluster'");

        one.output("pvecm leave --yes && pvecm replace --invite " + two.output("pvecm invite"));
        assertOneCluster(one, two, three);
        assertNoChange();
    }

    /** Builds a package of the version 99 that has no files. */
    private Path emptyPackage(String name, Path file) {
        ansible.shell("""
                mkdir -p %1$s/DEBIAN
                printf 'Package: %1$s\\nVersion: 99\\nArchitecture: all\\nMaintainer: test\\nDescription: empty\\n' >%1$s/DEBIAN/control
                dpkg-deb --build %1$s '%2$s'""".formatted(name, file));
        return file;
    }

    private void assertNoChange(String... options) {
        assertThat(untouched(() -> ansible.play(options))).contains("changed=0").doesNotContainPattern("changed=[1-9]");
    }

    private void assertRefusedUntouched(String message, String... options) {
        assertThat(untouched(() -> ansible.refused(options))).contains(message);
    }

    /** Asserts that a run restarts no service and writes no file on any machine, and returns its output. */
    private String untouched(Supplier<String> run) {
        List<String> before = traces();
        String output = run.get();
        List<String> after = traces();
        assertThat(after.stream().filter(line -> !before.contains(line)))
                .as(output)
                .isEmpty();
        assertThat(before.stream().filter(line -> !after.contains(line)))
                .as(output)
                .isEmpty();
        return output;
    }

    private List<String> traces() {
        return room.all().stream()
                .flatMap(machine -> machine.output(TRACES).lines().map(line -> machine + " " + line))
                .toList();
    }
}
