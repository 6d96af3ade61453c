package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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

            Package: pve-ha-manager
            Status: deinstall ok config-files
            Version: 4.0.7

            Package: corosync
            Status: install ok unpacked
            Version: 3.2.0-pve1
            Config-Version: 3.1.10-pve3
            """;

    @Test
    void onlyAnInstalledPackageOfTheTableCounts(@TempDir Path directory) throws IOException {
        assertThat(ProxmoxVersion.read(Files.writeString(directory.resolve("status"), STATUS)))
                .isEqualTo(Map.of("pve-cluster", "8.1.3", "corosync", "3.2.0-pve1"));
    }
}
