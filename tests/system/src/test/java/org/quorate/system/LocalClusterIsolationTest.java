package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code quorate up} on a machine that belongs to a cluster: while corosync and pmxcfs run, while only pmxcfs runs
 * and looks for corosync, and while neither runs.
 */
class LocalClusterIsolationTest extends LocalClusterTest {
    private static final String MACHINE = """
            set -e
            ip addr add 10.9.9.1/32 dev lo
            for directory in /run /etc/corosync /var/lib/corosync /var/lib/pve-cluster /var/log/corosync; do
                mkdir -p $directory
                mount -t tmpfs -o strictatime,mode=755 machine $directory
            done
            echo secret >/etc/corosync/authkey
            cat >/etc/corosync/corosync.conf <<END
            totem {
                version: 2
                cluster_name: real
                transport: knet
            }
            nodelist {
                node {
                    name: real
                    nodeid: 77
                    ring0_addr: 10.9.9.1
                }
            }
            quorum {
                provider: corosync_votequorum
            }
            system {
                sched_rr: no
                move_to_root_cgroup: no
            }
            logging {
                to_syslog: no
            }
            END
            """;

    private final List<Process> machine = new ArrayList<>();

    private Process started(Process process) {
        machine.add(process);
        return process;
    }

    @AfterEach
    void endMachine() {
        machine.forEach(Process::destroyForcibly);
    }

    private static void end(Process process) throws InterruptedException {
        process.destroyForcibly();
        assertThat(process.waitFor()).isNotZero();
    }

    /** Returns the access, modification and change times of the machine's authkey. */
    private String keyTimes() {
        return in("stat", "-c", "%X %Y %Z", "/etc/corosync/authkey").stdout();
    }

    private ExternalCommand.Outcome tree() {
        return in(launcher.toString(), "fs", "verify");
    }

    @Test
    void nothingOfTheMachineMeetsItByRoot() throws IOException, InterruptedException {
        nothingOfTheMachineMeetsIt();
    }

    @Test
    @Tag("soak")
    void nothingOfTheMachineMeetsItByAnotherUser() throws IOException, InterruptedException {
        becomeNobody();
        nothingOfTheMachineMeetsIt();
    }

    private void nothingOfTheMachineMeetsIt() throws IOException, InterruptedException {
        ExternalCommand.Outcome made = in("sh", "-c", MACHINE);
        assertThat(made.succeeded()).as("%s", made).isTrue();
        Process corosync = started(start(work.resolve("corosync"), "corosync", "-f"));
        Path log = work.resolve("pmxcfs");
        Process files = started(startMachines(
                log, "pmxcfs", "-f", "--no-mount", "--no-rrd", "--node-name", "real", "--node-ip", "10.9.9.1"));
        Deadline.seconds(LIMIT_SECONDS).await("the machine's cluster", () -> tree().succeeded(), () -> read(log));
        String before = tree().stdout();
        String times = keyTimes();

        succeed("up", "--nodes", "1", "--no-follow");
        assertThat(in("corosync-quorumtool", "-s").stdout()).containsPattern("Node ID: +77\n");
        assertThat(in("corosync-cpgtool").stdout()).contains("10.9.9.1").doesNotContain("127.0.0.1");
        assertThat(tree().stdout()).isEqualTo(before);
        assertThat(machines("exec", "--dir", cluster.toString(), "1", "corosync-quorumtool", "-s")
                        .stdout())
                .containsPattern("Node ID: +1\n");

        // pmxcfs has logged the same line at its start if it started faster than corosync.
        int logged = read(log).length();
        end(corosync);
        Deadline.seconds(LIMIT_SECONDS)
                .await(
                        "the file system to look for corosync",
                        () -> read(log).indexOf("waiting for corosync", logged) >= 0,
                        () -> read(log));
        assertThat(in("corosync-quorumtool", "-s").stdout()).isEmpty();
        assertThat(tree().exit()).isEqualTo(2);
        assertThat(tree().stdout().lines().skip(1).toList())
                .isEqualTo(before.lines().skip(1).toList());

        end(files);
        ExternalCommand.Outcome status = machines("status");
        assertThat(status.exit()).isEqualTo(1);
        assertThat(status.stderr()).contains("this machine belongs to a cluster");
        assertThat(keyTimes()).isEqualTo(times);
        succeed("down");
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException none) {
            return "";
        }
    }
}
