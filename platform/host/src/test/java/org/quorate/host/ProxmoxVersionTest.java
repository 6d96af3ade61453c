package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProxmoxVersionTest {
    private static final String STATUS = """
            Package: pve-cluster-dbgsym
            Status: install ok installed
            Version: 1.0

            Package: pve-cluster
            Status: hold ok installed
            Version: 8.1.3

            Package: pve-manager
            Status: deinstall ok config-files
            Version: 8.4.21
            """;

    @Test
    void onlyAnInstalledPackageOfThatNameCounts(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("status");
        assertThat(ProxmoxVersion.read(Files.writeString(file, STATUS))).isEqualTo("8.1.3");
        assertThat(ProxmoxVersion.read(
                        Files.writeString(file, STATUS.replace("hold ok installed", "deinstall ok config-files"))))
                .isEmpty();
        assertThat(ProxmoxVersion.read(Files.writeString(file, STATUS.replace("pve-cluster\n", "other\n"))))
                .isEmpty();
    }
}
