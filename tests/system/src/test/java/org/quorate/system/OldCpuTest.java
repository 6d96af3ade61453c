package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every program of the package works on a CPU that is much older than the one that recorded its AOT cache. The first machine runs each JVM
 * under {@code qemu-x86_64 -cpu kvm64}, in a ring with the second, which runs the package on the real CPU.
 */
@Tag("machines")
@Tag("soak")
class OldCpuTest extends InteropTest {
    private static final String JAVA = "/usr/lib/quorate/runtime/bin/java";
    private static final Pattern MAIN_CLASS = Pattern.compile("org\\.quorate[\\w.]+/org\\.quorate[\\w.]+");
    private static final Pattern AOT_CACHE = Pattern.compile("/usr/lib/quorate/\\S+\\.aot");

    /** The long token timeout allows for the emulator on a busy machine. */
    private static final String CONFIGURE = """
            mkdir -p /etc/corosync
            yes | head -c 256 >/etc/corosync/authkey
            cat >/etc/corosync/corosync.conf <<END
            totem {
              version: 2
              config_version: 1
              cluster_name: old
              token: 10000
              crypto_cipher: aes256
              crypto_hash: sha256
              interface {
                linknumber: 0
                knet_ping_interval: 200
                knet_ping_timeout: 5000
              }
            }
            logging {
              to_syslog: yes
            }
            quorum {
              provider: corosync_votequorum
              device {
                model: net
                votes: 1
                net {
                  host: 10.77.0.1
                  tls: off
                }
              }
            }
            nodelist {
              node {
                name: pvhp1
                nodeid: 1
                ring0_addr: 10.77.0.1
              }
              node {
                name: pvhp2
                nodeid: 2
                ring0_addr: 10.77.0.2
              }
            }
            END
            """;

    /** Command lines, and what each prints. The two certutil programs only call NSS's certutil, which is no part of the package. */
    private static final Map<String, String> TOOLS = Map.of(
            "pvecm nodes", "pvhp2",
            "corosync-cfgtool -s", "connected",
            "corosync-cmapctl -g totem.crypto_cipher", "aes256",
            "corosync-cpgtool", "pve_dcdb_v1",
            "corosync-keygen -k /root/key", "Writing corosync key",
            "corosync-blackbox", "Members[2]: 1 2",
            "corosync-qdevice-tool -s", "Connected",
            "corosync-qnetd-tool -l", "Cluster \"old\"",
            "corosync-qnetd-certutil -h", "Initialize QNetd CA",
            "corosync-qdevice-net-certutil -h", "Initialize node CA");

    private final Set<String> programsRun = ConcurrentHashMap.newKeySet();

    @BeforeAll
    static void requireEmulator() {
        String architecture = System.getProperty("os.arch");
        assumeTrue(architecture.equals("amd64"), "kvm64 is an x86 CPU, and the package is built for " + architecture);
        requireMount();
        requireProgram("systemd-nspawn");
        requireProgram("debootstrap");
        requireProgram("qemu-x86_64");
    }

    @Test
    void everyProgramRunsOnKvm64() throws IOException {
        try (MachinePool room = new MachinePool(2, MachinePool.plainImage("bookworm"))) {
            BootedMachine emulated = room.machine(1);
            provideEmulator(room.media());
            MachinePool.inParallel(room.all(), machine -> {
                machine.output(CONFIGURE);
                if (machine.equals(emulated)) {
                    installEmulated(machine);
                } else {
                    MachinePool.install(machine);
                    machine.output("systemctl start pve-cluster");
                }
            });
            // Both are reported, because a crash explains why a program has failed.
            assertAll(
                    () -> {
                        runServices(emulated, room.machine(2));
                        runTools(emulated);
                        runDaemonWithFileSystem(emulated);
                    },
                    () -> assertThat(emulated.output("find /dev/shm/jvms -name '*.crash' -exec head -n 12 {} +"))
                            .as("crash reports")
                            .isEmpty());
            assertEachJvmUsedItsCache(emulated);
            assertNothingWasLeftOut(emulated);
        }
    }

    /** The machines' image has no qemu, so they get this machine's, with its libraries. */
    private static void provideEmulator(Path media) throws IOException {
        ExternalCommand.of(
                        "sh",
                        "-ec",
                        "qemu=$(command -v qemu-x86_64); cp \"$qemu\" $(ldd \"$qemu\" | grep -o '/[^ ]*') \"$1\"",
                        "-",
                        Files.createDirectory(media.resolve("qemu")).toString())
                .output();
        Files.copy(Path.of("src/test/resources/packaging/emulated-java.sh"), media.resolve("java"));
    }

    /** No service starts before the emulator is in place. */
    private static void installEmulated(BootedMachine machine) {
        machine.output("printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d");
        MachinePool.install(machine);
        // On a busy machine, an emulated JVM needs longer to start than systemd allows by default.
        machine.output("mkdir -p /run/systemd/system/service.d && cd $_"
                + " && printf '[Service]\\nTimeoutStartSec=600\\n' >emulated.conf && systemctl daemon-reload");
        machine.output("mkdir -m 1777 /dev/shm/jvms && mv %1$s %1$s.real && install /media/java %1$s".formatted(JAVA));
    }

    private void runServices(BootedMachine machine, BootedMachine peer) {
        machine.output(
                "systemd-run -u qnetd -p Type=notify -p RuntimeDirectory=corosync-qnetd corosync-qnetd -f -s off");
        // Together, the emulated starts can exceed the time limit of one command.
        for (String unit : List.of("pve-cluster", "corosync", "corosync-qdevice", "corosync-notifyd", "quorate-api")) {
            machine.output("systemctl start " + unit);
        }
        programsRun.addAll(List.of("corosync-qnetd", "pmxcfs", "corosync", "corosync-qdevice", "corosync-notifyd"));
        peer.await("corosync-quorumtool -s | grep -q '^Nodes: *2$'");
        machine.await("echo emulated >/etc/pve/word");
        peer.await("grep -qx emulated /etc/pve/word");
        machine.await("sqlite3 /var/lib/pve-cluster/config.db 'select data from tree' | grep -q emulated");
        machine.await("curl -fsk https://10.77.0.1:8006/metrics | grep -q ^quorate_has_quorum");
        machine.await("journalctl -u corosync-notifyd | grep -q quorate");
        run(machine, "corosync-quorumtool -s", "A,V,NMW");
    }

    private void runTools(BootedMachine machine) {
        run(machine, "quorate links", "connected");
        run(machine, "pvesh get /cluster/status", "pvhp2");
        run(machine, "ha-manager status", "quorum OK");
        // These two have no cache. They only print their help, because an emulated daemon would be too slow for a
        // watchdog.
        run(machine, "quorate ha --help", "Usage");
        run(machine, "quorate watchdog-mux --help", "Usage");
        machine.output("/usr/lib/quorate/bin/qnetd-first-start && systemctl is-active pve-cluster");
        programsRun.add("qnetd-first-start");
        machine.output("/usr/lib/quorate/bin/ocf-agent absent stop");
        programsRun.add("ocf-agent");
        machine.output("/usr/lib/quorate/bin/spare-daemons /bin/true");
        programsRun.add("spare-daemons");
        for (String program : List.of("runuser", "su")) {
            machine.output("/usr/lib/quorate/ocf/" + program + " - root -c true");
            programsRun.add(program);
        }
        machine.output("/usr/lib/quorate/bin/dlm-obstacle");
        programsRun.add("dlm-obstacle");
        TOOLS.entrySet().parallelStream().forEach(tool -> run(machine, tool.getKey(), tool.getValue()));
    }

    private static void runDaemonWithFileSystem(BootedMachine machine) {
        machine.output("systemctl stop quorate-api corosync-notifyd corosync-qdevice qnetd corosync pve-cluster"
                + " && systemd-run -u both quorate daemon -f --clusterfs");
        machine.await("grep -qx emulated /etc/pve/word");
    }

    /** Repeats the line until it prints the text, because the emulator on a busy machine can miss a tool's timeout. */
    private void run(BootedMachine machine, String line, String expected) {
        machine.await("printed=$(" + line + ") && grep -qF '" + expected + "' <<<$printed");
        programsRun.add(line.split(" ", 2)[0]);
    }

    /** A JVM that rejects its cache runs without it and says nothing, which would hide the fault. */
    private static void assertEachJvmUsedItsCache(BootedMachine machine) {
        String records =
                machine.output("cd /dev/shm/jvms; for jvm in *.arguments; do cat $jvm ${jvm%.*}.log; echo ===; done");
        assertThat(records.split("===\n")).allSatisfy(record -> {
            assertThat(record).containsPattern("CPU: .* sse2").doesNotContainPattern("CPU: .* avx");
            if (record.contains("-XX:AOTCache=")) {
                assertThat(record).contains("Using AOT-linked classes: true");
            }
        });
    }

    /** Fails when the package gets a program, a main class or an AOT cache that this test does not run. */
    private void assertNothingWasLeftOut(BootedMachine machine) {
        String files = "find $(dpkg -L quorate) -maxdepth 0 ";
        assertThat(machine.output(files + "-xtype f -executable ! -path '/usr/lib/quorate/runtime/*'"
                                + " ! -path '/usr/share/doc/*' ! -lname '*/runtime/bin/java' -printf '%f\\n'")
                        .lines())
                .hasSameElementsAs(programsRun);
        String arguments = machine.output("cat /dev/shm/jvms/*.arguments");
        assertThat(matches(AOT_CACHE, arguments))
                .hasSameElementsAs(
                        machine.output(files + "-name '*.aot'").lines().toList());
        assertThat(matches(MAIN_CLASS, arguments))
                .hasSameElementsAs(matches(MAIN_CLASS, machine.output("cat /usr/lib/quorate/quorate")));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
