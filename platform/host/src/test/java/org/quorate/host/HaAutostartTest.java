package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HaAutostartTest {
    @Test
    void theManagerIsNeededForAResourceOfEitherFileOrABlockedUnit(@TempDir Path root) throws IOException {
        Path units = root.resolve("units");
        assertThat(HaAutostart.isNeeded(root, units)).isFalse();

        Files.createDirectories(root.resolve("ha"));
        for (String name : new String[] {"ha/resources.cfg", "ha/quorate-resources.cfg"}) {
            Files.writeString(root.resolve(name), "vm: 100\n");
            assertThat(HaAutostart.isNeeded(root, units)).isTrue();
            Files.writeString(root.resolve(name), "\tvm 100 # a damaged header");
            assertThat(HaAutostart.isNeeded(root, units)).isTrue();
            Files.writeString(root.resolve(name), "\n# vm: 100\n");
            assertThat(HaAutostart.isNeeded(root, units)).isFalse();
        }

        Files.createDirectories(units.resolve("web.service.d"));
        assertThat(HaAutostart.isNeeded(root, units)).isFalse();
        Files.createFile(BlockedUnits.dropIn(units, "web.service"));
        assertThat(HaAutostart.isNeeded(root, units)).isTrue();
    }
}
