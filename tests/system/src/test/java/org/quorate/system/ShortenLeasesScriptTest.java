package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script below a temporary root, on a machine that has been up for 1000 s. */
class ShortenLeasesScriptTest {
    private static final String BIN = "usr/lib/quorate/bin/";

    @TempDir
    Path root;

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }

    private void process(int pid, int ageSeconds) throws IOException {
        write("proc/" + pid + "/stat", pid + " (a) b) S" + " 0".repeat(18) + ' ' + 100 * (1000 - ageSeconds) + " 7\n");
    }

    /** The plain package has no manager to choose. A negative age is what a container with an uptime of its own sees. */
    @ParameterizedTest
    @CsvSource({
        "false, 900, proxmox, 800, 0",
        "false, 900, , , 0",
        "false, 11, , , 18",
        "false, -5000, , , 28",
        "true, 900, , 800, 28",
        "true, 900, quorate, 800, 28",
        "true, 900, proxmox, 800, 0",
        "true, 900, proxmox, 6, 23",
        "true, 900, proxmox, , 28"
    })
    void itWaitsOnlyWhileALongLeaseMayBeOutstanding(
            boolean hasGuardRun, int bootAge, String manager, Integer muxAge, int expected) throws Exception {
        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.createDirectories(root.resolve("var/lib/quorate/ha"));
        write("proc/uptime", "1000.42 7.00\n");
        process(1, bootAge);
        if (muxAge != null) {
            process(77, muxAge);
        }
        if (hasGuardRun) {
            write("run/quorate/guard/config", "");
        }
        if (manager != null) {
            write(BIN + "proxmox-ha", "#!/bin/sh\necho " + manager);
        }
        write(BIN + "systemctl", "#!/bin/sh\necho " + (muxAge == null ? 0 : 77));
        write(BIN + "dpkg-query", "#!/bin/sh\necho 1.1.0");
        write(BIN + "sleep", "#!/bin/sh\necho slept $1");
        Path script = write(
                BIN + "shorten-leases",
                Files.readString(Path.of("../../packaging/files", BIN, "shorten-leases"))
                        .replaceAll("(?<!\\w)/(proc|run|usr|var)/", root + "$0"));

        for (String action : List.of("remove", "upgrade")) {
            ProcessBuilder builder = new ProcessBuilder("sh", script.toString(), action, "1.0.0");
            builder.environment().put("PATH", root.resolve(BIN) + ":/usr/bin:/bin");
            builder.environment().put("DPKG_MAINTSCRIPT_PACKAGE", "quorate");
            Process process = builder.redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);

            assertThat(process.waitFor()).as(output).isZero();
            assertThat(output).matches(expected == 0 ? "" : "Waiting %1$d s.*\nslept %1$d\n".formatted(expected));
            assertThat(Files.deleteIfExists(root.resolve("run/quorate/guard/downgrading")))
                    .isTrue();
        }
    }
}
