package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.on;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.management.change.ClusterLeave;
import org.quorate.management.change.NodeRename;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.simulation.OperationScenario.Operation;

/** A machine that comes back, or takes another name, brings nothing outdated into force. */
class RejoinTest {
    private static final Operation LEAVE = on("b", (host, operator) -> new ClusterLeave(host).run(true, operator));

    private final FakeCluster two = after(
            OperationScenarios.withMachine(
                    after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2),
            add("b"));

    private static Operation edit(String label, Path file, UnaryOperator<String> change) {
        return on(
                label,
                (host, _) -> host.etcPve().write(file, change.apply(host.files().text(file))));
    }

    @Test
    void aKeyThatWasRevokedMeanwhileStaysRevoked() {
        FakeCluster rejoined = after(
                two,
                edit("a", SshKeys.SHARED, keys -> keys + "ssh-rsa AAAA1 alice\nssh-rsa AAAA2 bob\n"),
                LEAVE,
                edit("a", SshKeys.SHARED, keys -> keys.replace("ssh-rsa AAAA1 alice\n", "")),
                edit("b", SshKeys.SHARED, keys -> keys + "ssh-rsa AAAA3 carol\n"),
                add("b"));

        assertThat(rejoined.node("a").files.content(SshKeys.SHARED))
                .contains("bob", "carol", "root@a", "root@b")
                .doesNotContain("alice");
    }

    /** The real pmxcfs generates another ID when it starts standalone, and refuses to have it overwritten. */
    @Test
    void theClustersIdStaysWithTheCluster() throws IOException {
        Path id = EtcPve.ROOT.resolve("cluster-id");
        FakeCluster left = after(two, on("a", (host, _) -> host.etcPve().write(id, "abcdefghijklmnopq234\n")), LEAVE);

        assertThat(left.node("b").files.exists(id)).isFalse();
        assertThat(after(left, add("b")).node("b").files.content(id)).isEqualTo("abcdefghijklmnopq234\n");
    }

    @Test
    void aGuestKeepsTheConfigurationWithWhichItHasRun() {
        Path guest = EtcPve.NODES.resolve("b/lxc/300.conf");
        FakeCluster rejoined = after(
                two,
                edit("b", guest, _ -> "rootfs: old\n"),
                LEAVE,
                edit("b", guest, _ -> "rootfs: new\n"),
                add("b", "force", "1"));

        assertThat(rejoined.node("a").files.content(guest)).isEqualTo("rootfs: new\n");
        assertThat(rejoined.node("a").files.content(Path.of(guest + ".before-rejoin")))
                .isEqualTo("rootfs: old\n");
    }

    @Test
    void theHostKeyIsNotListedUnderAFormerName() {
        two.addName("second", two.node("b"));
        FakeCluster renamed = after(two, on("b", (host, operator) -> new NodeRename(host).run("second", operator)));

        assertThat(renamed.node("a")
                        .files
                        .content(EtcPve.PRIVATE.resolve("known_hosts"))
                        .lines())
                .anyMatch(line -> line.startsWith("second,"))
                .noneMatch(line -> line.startsWith("b,"));
    }
}
