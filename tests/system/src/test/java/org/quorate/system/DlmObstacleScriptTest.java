package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packages' scripts below a temporary root, with programs that only print their command lines. */
class DlmObstacleScriptTest {
    private static final String BIN = "usr/lib/quorate/bin/";

    private final Path root;
    private final Path lockspace;

    DlmObstacleScriptTest(@TempDir Path root) throws IOException {
        this.root = root;
        lockspace = Files.createDirectories(root.resolve("sys/kernel/dlm/shared"));
        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.createDirectories(root.resolve(BIN));
        for (String program : List.of(
                "cp",
                "dpkg-divert",
                "systemd-sysusers",
                "systemd-tmpfiles",
                "deb-systemd-helper",
                "deb-systemd-invoke",
                "policy-rc.d",
                "proxmox-ha",
                "systemctl")) {
            write(program, "#!/bin/sh\n[ \"$1\" = --quiet ] || echo " + program + " \"$@\"\n");
        }
        write("newer-packages", "#!/bin/sh\n");
        write("id", "#!/bin/sh\necho 0\n");
        install("files/" + BIN + "dlm-obstacle");
        install("proxmox/restart-daemons");
    }

    private Path write(String name, String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(root.resolve(BIN + name), text), PosixFilePermissions.fromString("rwx------"));
    }

    private Path install(String script) throws IOException {
        Path source = Path.of("../../packaging", script);
        return write(
                String.valueOf(source.getFileName()),
                Files.readString(source).replaceAll("(?<!\\w)/(etc|lib|root|run|sys|usr|var)/", root + "$0"));
    }

    private String run(int status, String script, String argument) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sh", install(script).toString(), argument);
        builder.environment().put("PATH", root.resolve(BIN) + ":/usr/bin:/bin");
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    @Test
    void anUpgradeRestartsCorosyncOnlyWithoutLockspaces() throws Exception {
        assertThat(run(0, "debian/postinst", "configure"))
                .contains("lockspaces (shared)", "dpkg-reconfigure quorate", " restart pve-cluster.service\n");

        Files.delete(lockspace);
        assertThat(run(0, "debian/postinst", "configure"))
                .contains(" restart pve-cluster.service corosync.service\n")
                .doesNotContain("lockspaces");
    }

    @Test
    void aNodeThatRunsOnlyCorosyncRestartsNothing() throws Exception {
        Files.createFile(Files.createDirectories(root.resolve("etc/corosync")).resolve("corosync.conf"));
        assertThat(run(0, "debian/postinst", "configure")).doesNotContain("invoke restart", "failed");
    }

    @Test
    void aRemovalIsRefused() throws Exception {
        assertThat(run(1, "debian/prerm", "remove")).contains("not removed").doesNotContain("invoke stop");
        assertThat(run(0, "debian/postinst", "abort-remove")).isEmpty();
        assertThat(run(1, "proxmox/prerm", "remove")).contains("not removed").doesNotContain("proxmox-ha");
    }

    @Test
    void onProxmoxAQuorateMemberIsListedBeforeItsServiceStarts() throws Exception {
        write("uname", "#!/bin/sh\necho n1.example\n");
        Path entry = root.resolve("etc/pve/priv/proving-nodes/n1");
        Files.createDirectories(root.resolve("etc/pve/nodes/n1"));
        assertThat(run(0, "proxmox/postinst", "configure")).doesNotContain("not listed");
        assertThat(entry).doesNotExist();

        Files.writeString(root.resolve("etc/pve/.members"), "{\"quorate\": 1}");
        assertThat(run(0, "proxmox/postinst", "configure")).doesNotContain("not listed");
        assertThat(entry).exists();
    }

    @Test
    void onProxmoxTheRestartIsDeferred() throws Exception {
        assertThat(run(0, "proxmox/postinst", "configure"))
                .contains("lockspaces (shared)", "restart-daemons")
                .doesNotContain("systemctl stop");
        assertThat(run(1, "proxmox/restart-daemons", ""))
                .contains("lockspaces (shared)")
                .doesNotContain("systemctl stop");
    }
}
