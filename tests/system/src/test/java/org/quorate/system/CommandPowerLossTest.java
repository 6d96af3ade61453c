package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.system.LoopDisk.PowerCut;

/**
 * Cuts the power right after a command has reported success. The machine is a set of namespaces with a real pmxcfs in
 * local mode. Its systemctl does nothing, so that no restart flushes what a command has forgotten to sync.
 */
@Tag("soak")
class CommandPowerLossTest extends InteropTest {
    private static final String ADDRESS = "192.0.2.1";

    /** The end of the script kills all its processes. The disk is in no overlay, whose unmount would sync it. */
    private static final String BOOT = """
            set -e
            ip address add $1/32 dev lo
            ip link set lo up
            mount -t tmpfs run /run
            mkdir -p /run/lock ssh layers/root/.ssh layers/root.work layers/bin layers/bin.work
            ln -s true layers/bin/systemctl
            mount -t overlay bin -o lowerdir=/usr/bin,upperdir=layers/bin,workdir=layers/bin.work /usr/bin
            mount -t overlay root -o lowerdir=/root,upperdir=layers/root,workdir=layers/root.work /root
            mount --bind ssh /root/.ssh
            pmxcfs -f -l --no-rrd >&2 &
            until [ -e /run/pve-cluster.pid ]; do kill -0 $!; sleep 0.1; done
            """;

    private static final String CHECKSUMS = """
            find /root/.ssh /etc/corosync /etc/pve/* -type f -exec sha256sum {} + -o -printf '%p %l\\n' | sort
            """;

    private static final String CHECK_KEY = """
            ssh-keygen -y -f /root/.ssh/id_rsa | cmp - /root/.ssh/id_rsa.pub
            grep -qFf /root/.ssh/id_rsa.pub /etc/pve/priv/authorized_keys
            """;

    @ParameterizedTest
    @EnumSource(PowerCut.class)
    void whatACommandHasReportedSurvives(PowerCut variant) {
        requireLoopDisk();
        List<String> commands = List.of(
                // The first HA resource would need a watchdog.
                "mkdir -p /etc/pve/ha; echo 'vm: 100' >/etc/pve/ha/resources.cfg;"
                        + " touch /etc/pve/qemu-server/101.conf; quorate ha-manager add vm:101",
                ": >/root/.ssh/id_rsa; : >/root/.ssh/id_rsa.pub; pvecm updatecerts",
                "quorate pvesh create /access/users/root@pam/token/monitor",
                "quorate fs mv qemu-server/101.conf moved",
                // Each boot checks what the previous one has done.
                "true");
        try (LoopDisk disk = LoopDisk.create()) {
            String reported = bootAndRun(disk, "pvecm create lab >&2\n" + CHECKSUMS);
            assertThat(reported).contains("/etc/corosync/authkey", "/etc/pve/corosync.conf");
            for (String command : commands) {
                disk.cutPower(variant);
                disk.powerOn();
                String[] output = bootAndRun(
                                disk, CHECKSUMS + CHECK_KEY + "echo NEXT; { " + command + "; } >&2\n" + CHECKSUMS)
                        .split("NEXT\n", 2);
                assertThat(output[0])
                        .as("the files of the command before: %s", command)
                        .isEqualTo(reported);
                reported = output[1];
            }
        }
    }

    private static String bootAndRun(LoopDisk disk, String script) {
        List<String> pvecm = JavaCommand.LAUNCHER.isPresent()
                ? JavaCommand.quorate("pvecm")
                : JavaCommand.of("org.quorate.cli.PvecmMain");
        String programs = function("pmxcfs", JavaCommand.pmxcfs())
                + function("quorate", JavaCommand.quorate())
                + function("pvecm", pvecm);
        List<String> words = new ArrayList<>(List.of("unshare", "--net", "--pid", "--kill-child", "--mount-proc"));
        words.addAll(ProxmoxPathSandbox.around(
                disk.root(), "node1", ADDRESS, List.of("sh", "-c", programs + BOOT + script, "sh", ADDRESS)));
        ExternalCommand.Outcome outcome = new ExternalCommand(words).run();
        assertThat(outcome.exit()).as("%s%s", script, outcome.stderr()).isZero();
        return outcome.stdout();
    }

    private static String function(String name, List<String> command) {
        return command.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", name + "() { ", " \"$@\"; }\n"));
    }
}
