package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real dpkg and apt below a temporary root, with the scripts and relations that notice a newer Proxmox VE. */
class NewerProxmoxScriptsTest {
    private static final Path PACKAGING = Path.of("../../packaging").toAbsolutePath();
    private static final Path TABLE = Path.of(
                    "../../platform/host/src/main/resources/org/quorate/host/followed-versions")
            .toAbsolutePath();
    private static final String BIN = "usr/lib/quorate/bin/";
    private static final String DPKG =
            "dpkg --force-not-root --force-bad-path --force-script-chrootless --root=$PWD --log=log ";
    private static final Map<String, String> PROGRAMS = Map.of(
            "pve-cluster", "usr/bin/pmxcfs", "pve-ha-manager", "usr/sbin/pve-ha-lrm", "corosync", "usr/sbin/corosync");

    private final Path root;

    NewerProxmoxScriptsTest(@TempDir Path root) throws IOException {
        this.root = root;
        write("var/lib/dpkg/status", "");
        write("usr/share/quorate/followed-versions", Files.readString(TABLE));
        write(
                BIN + "rm",
                "#!/bin/sh\ncase $* in *quorate.conf) echo drop-ins are restored ;; *) exec /bin/rm \"$@\" ;; esac\n");
        write(BIN + "systemctl", "#!/bin/sh\necho not-found\n");
        copyScript("newer-packages", BIN);
        copyScript("proxmox-ha", BIN);
        copyScript("postinst", "quorate-proxmox/DEBIAN/");
        write("quorate-proxmox/DEBIAN/triggers", Files.readString(PACKAGING.resolve("proxmox/triggers")));
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.resolveSibling("."));
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void copyScript(String name, String directory) throws IOException {
        write(
                directory + name,
                Files.readString(PACKAGING.resolve("proxmox/" + name))
                        .replaceAll("(?<!\\w)/(etc|run|sys|usr|var)/", root + "$0"));
    }

    private String run(int status, String line) throws Exception {
        requireProgram("dpkg-deb");
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", line).directory(root.toFile());
        builder.environment().put("PATH", root.resolve(BIN) + ":/usr/bin:/bin");
        builder.environment().put("DPKG_ADMINDIR", root.resolve("var/lib/dpkg").toString());
        builder.environment().put("LC_ALL", "C");
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    private static String control(String name, String version) {
        return "Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: Nobody\nDescription: stand-in\n"
                .formatted(name, version);
    }

    private String build(String name, String version) throws Exception {
        write(
                name + "/DEBIAN/control",
                control(name, version) + (PROGRAMS.containsKey(name) ? "" : "Depends: pve-cluster, corosync\n"));
        if (PROGRAMS.containsKey(name)) {
            write(name + '/' + PROGRAMS.get(name), version);
        }
        run(0, "chmod 755 " + name + "/DEBIAN; dpkg-deb -Znone --build " + name);
        return name + ".deb ";
    }

    private String install(String name, String version) throws Exception {
        return run(0, DPKG + "-i " + build(name, version));
    }

    private void installProxmoxVe92WithQuorate() throws Exception {
        run(
                0,
                DPKG + "-i " + build("pve-cluster", "9.1.6") + build("pve-ha-manager", "5.2.0")
                        + build("corosync", "3.1.10-pve3"));
        assertThat(install("quorate-proxmox", "1"))
                .contains("drop-ins are restored")
                .doesNotContain("quorate: ");
    }

    @ParameterizedTest
    @CsvSource({"pve-cluster, 9.1.17, 9.1.18", "pve-ha-manager, 5.2.8, 5.2.10", "corosync, 3.2.0-pve1, 3.2.0-pve2"})
    void theUpgradeOfOnePackageReportsANewerVersionAndDoesNothingElse(String name, String followed, String newer)
            throws Exception {
        installProxmoxVe92WithQuorate();
        assertThat(install(name, followed))
                .contains("triggers for quorate-proxmox")
                .doesNotContain("quorate: ");
        assertThat(install(name, newer))
                .containsOnlyOnce("is newer than")
                .contains("quorate: " + name + ' ' + newer + " is newer than " + followed, "'quorate doctor'")
                .doesNotContain("drop-ins are restored");
        assertThat(install("quorate-proxmox", "2")).contains(newer + " is newer", "drop-ins are restored");
    }

    @Test
    void anUpgradeInTheStepsOfAptReportsItToo() throws Exception {
        installProxmoxVe92WithQuorate();
        run(0, DPKG + "--no-triggers --unpack " + build("pve-cluster", "9.1.999"));
        assertThat(run(0, DPKG + "--configure --pending")).contains("pve-cluster 9.1.999 is newer");
    }

    @Test
    void theReportNeverFailsAnUpgrade() throws Exception {
        installProxmoxVe92WithQuorate();
        install("pve-cluster", "9.1.18");
        run(0, "quorate-proxmox/DEBIAN/postinst triggered /usr/bin/pmxcfs >/dev/full");
        Files.delete(root.resolve(BIN + "newer-packages"));
        install("pve-cluster", "9.1.19");
        assertThat(run(0, "dpkg-query --show --showformat '${db:Status-Status}' quorate-proxmox"))
                .isEqualTo("installed");
    }

    @Test
    void aPendingReportHindersNeitherAnUpgradeOfBothNorADowngradeNorARemoval() throws Exception {
        installProxmoxVe92WithQuorate();
        assertThat(run(0, DPKG + "-i " + build("quorate-proxmox", "2") + build("pve-cluster", "9.1.18")))
                .containsOnlyOnce("9.1.18 is newer");
        run(0, DPKG + "--no-triggers -i " + build("pve-cluster", "9.1.19"));
        Files.delete(root.resolve("quorate-proxmox/DEBIAN/triggers"));
        assertThat(install("quorate-proxmox", "1")).doesNotContain("triggers for");
        assertThat(install("pve-cluster", "9.1.20")).doesNotContain("triggers for");

        write("quorate-proxmox/DEBIAN/triggers", Files.readString(PACKAGING.resolve("proxmox/triggers")));
        install("quorate-proxmox", "2");
        run(0, DPKG + "--no-triggers -i " + build("pve-cluster", "9.1.21"));
        assertThat(run(0, DPKG + "--remove quorate-proxmox; " + DPKG + "--configure --pending; " + DPKG + "--audit"))
                .doesNotContain("quorate: ", "triggers");
    }

    @Test
    void aRemovedPackageIsNotReported() throws Exception {
        installProxmoxVe92WithQuorate();
        write("pve-ha-manager/DEBIAN/postrm", "#!/bin/sh\n");
        install("pve-ha-manager", "6.0.0");
        assertThat(run(0, DPKG + "--remove pve-ha-manager")).doesNotContain("quorate: ");
        assertThat(run(0, DPKG + "--purge pve-ha-manager; newer-packages")).doesNotContain("quorate: ");
    }

    /** No unit exists here, so a switch that is permitted ends at the next check. */
    @Test
    void onlyEnablingTheHaManagerAsksForAFlag() throws Exception {
        installProxmoxVe92WithQuorate();
        assertThat(run(1, "proxmox-ha enable")).contains("is missing or masked");
        install("pve-ha-manager", "5.2.9");
        assertThat(run(1, "proxmox-ha enable"))
                .contains("pve-ha-manager 5.2.9 is newer", "--allow-newer")
                .doesNotContain("masked");
        write(BIN + "systemctl", "#!/bin/sh\ntouch asked\n");
        run(1, "proxmox-ha enable 2>/dev/full");
        assertThat(root.resolve("asked")).doesNotExist();
        assertThat(run(1, "proxmox-ha enable --allow-newer")).contains("is missing or masked");
        assertThat(run(0, "proxmox-ha disable; proxmox-ha status")).isEqualTo("proxmox\n");
        for (String wrong : new String[] {"", "enable --force", "disable --allow-newer"}) {
            assertThat(run(64, "proxmox-ha " + wrong)).contains("usage:");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, other, true", "true, other, false", "false, $(hostname -s), false"})
    void aVirtualMachineNeedsAFenceDeviceOrTheOperatorsWord(boolean isNeverPaused, String fenced, boolean isRefused)
            throws Exception {
        write("etc/corosync/corosync.conf", "");
        write(BIN + "systemctl", "#!/bin/sh\necho loaded\n");
        write(BIN + "id", "#!/bin/sh\necho 0\n");
        write(BIN + "systemd-detect-virt", "#!/bin/sh\n[ $# = 1 ]\n");
        write(
                BIN + "quorate",
                "#!/bin/sh\necho \"{\\\"lease_in_vms\\\":%s,\\\"node\\\":\\\"%s\\\"}\"\n"
                        .formatted(isNeverPaused, fenced));
        assertThat(run(isRefused ? 1 : 0, "proxmox-ha enable --allow-newer").contains("--lease-in-vms 1"))
                .isEqualTo(isRefused);
        assertThat(run(0, "proxmox-ha status")).isEqualTo(isRefused ? "proxmox\n" : "quorate\n");
    }

    @ParameterizedTest
    @CsvSource({
        "3.1.7-1+deb12u2, 0",
        "3.1.9-2, 0",
        "3.2.1-1~bpo13+1, 0",
        "3.3.0-1~bpo13+1, 0",
        "5.0.0-1~bpo13+1, 0",
        "3.1.7-pve3, 100",
        "3.1.10-pve2~bpo12+1, 100",
        "3.1.12-pve1, 100",
        "3.2.0-pve1, 100",
        "3.2.9-pve4, 100",
        "3.3.0-pve1, 100",
        "4.0.0-pve1, 100"
    })
    void aptRefusesThePlainPackageOnlyBesideProxmoxsCorosync(String library, int status) throws Exception {
        requireProgram("apt-get");
        String installed = "Status: install ok installed\n\n";
        write(
                "var/lib/dpkg/status",
                control("base-files", "13.8") + installed + control("libcorosync-common4", library) + installed);
        write(
                "quorate/DEBIAN/control",
                control("quorate", "1") + "Depends: " + run(0, PACKAGING.resolve("debian/not-proxmox") + " " + TABLE));
        write("apt.conf", "Dir \"%1$s\";\nDir::State::status \"%1$s/var/lib/dpkg/status\";\n".formatted(root));
        run(
                0,
                "mkdir -p etc/apt/apt.conf.d var/lib/apt/lists var/cache/apt/archives; chmod 755 quorate/DEBIAN; dpkg-deb -Znone --build quorate");
        assertThat(run(status, "APT_CONFIG=apt.conf apt-get --simulate install ./quorate.deb"))
                .contains(status == 0 ? "Inst quorate" : "quorate-would-break-proxmox-ve--install-quorate-proxmox");
    }
}
