package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes between a package of version 3, whose previous release is 2, and others, with the real dpkg below a temporary root. */
class UpgradePathScriptTest {
    private static final Path PACKAGING = Path.of("../../packaging").toAbsolutePath();

    /** The scripts of the other versions allow everything. */
    private static final String FUNCTIONS = """
            install_version() {
                mkdir -p $1/DEBIAN && chmod 755 $1/DEBIAN
                printf 'Package: quorate\\nVersion: %s\\nArchitecture: all\\nMaintainer: Nobody\\nDescription: stand-in\\n' $1 >$1/DEBIAN/control
                for script in preinst prerm; do
                    if [ $1 = 3 ]; then cat upgrade-path; else echo '#!/bin/sh'; fi | install /dev/stdin $1/DEBIAN/$script
                done
                dpkg-deb -Znone --build $1
                dpkg --force-not-root --force-bad-path --force-script-chrootless --root=$PWD --log=log -i $1.deb
            }
            """;

    private final Path root;

    UpgradePathScriptTest(@TempDir Path root) throws IOException {
        this.root = root;
        Files.createFile(Files.createDirectories(root.resolve("var/lib/dpkg")).resolve("status"));
        Files.writeString(
                root.resolve("upgrade-path"),
                Files.readString(PACKAGING.resolve("upgrade-path"))
                        .replace("@VERSION@", "3")
                        .replace("@PREVIOUS@", "2")
                        .replace("/run/", root + "/run/"));
    }

    private String run(String line) throws Exception {
        requireProgram("dpkg-deb");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", FUNCTIONS + line).directory(root.toFile());
        builder.environment().put("PATH", root + ":/usr/bin:/bin");
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @ParameterizedTest(name = "from {0} to {1}, corosync runs: {2}")
    @CsvSource({
        "2, 3, true, 3",
        "3, 2, true, 2",
        "2~20270109+g1, 3, true, 3",
        "1, 3, true, 1",
        "3, 1, true, 3",
        "1, 3, false, 3",
        "3, 1, false, 3"
    })
    void onlyAStoppedNodeSkipsAReleaseAndOnlyAhead(String from, String to, boolean runs, String installed)
            throws Exception {
        String output = run("install /bin/%s systemctl; install_version %s; install_version %s; cat var/lib/dpkg/status"
                .formatted(runs, from, to));

        assertThat(output).contains("Status: install ok installed", "\nVersion: " + installed + '\n');
        assertThat(output.contains("Install 2 on all nodes first")).isEqualTo(!installed.equals(to));
    }

    @Test
    void thePreviousReleaseIsTheLastOtherOneWithACommit() throws Exception {
        Files.writeString(
                root.resolve("CHANGELOG.md"),
                "## 3.0 (2027-02-01)\n\nThis release is the commit `c`.\n\n## 2.1 (2027-01-01)\n\nThis release is the commit `b`.\n");
        String script = "echo '  <version>%s</version>' >pom.xml; install -D " + PACKAGING.resolve("previous-release")
                + " -t packaging; packaging/previous-release";

        assertThat(run(script.formatted("3.0"))).isEqualTo("2.1 b\n");
        assertThat(run(script.formatted("3.1-SNAPSHOT"))).isEqualTo("3.0 c\n");
    }

    /** The stages of the other packages have hard links, and tar fails if a file gets one while it is read. */
    @Test
    void noStageIsMadeWhileTheTarballIsPacked() throws IOException {
        assertThat(Files.readString(PACKAGING.resolve("make")).split("\n +tar -C \"\\$stage\"", -1))
                .satisfiesExactly(
                        before -> assertThat(before).contains("\"$here/proxmox/stage\"", "\"$here/doctor/stage\""),
                        after -> assertThat(after).doesNotContain("/stage\""));
    }
}
