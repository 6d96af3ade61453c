package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script that prepares the guests' options for a downgrade, with a {@code quorate} that prints its arguments. */
class DeleteGuestChecksScriptTest {
    @Test
    void onlyTheKeysOfChecksAndOfTheOrderAreDeleted(@TempDir Path mount) throws IOException {
        Files.writeString(Files.createDirectory(mount.resolve("ha")).resolve("quorate.cfg"), """
                cluster: options
                    guest-order 300
                guest: 100
                    check private:1798265044000
                    on-isolation kill
                    ready-timeout 60

                guest: 101
                    on-isolation reset
                """);
        Files.createSymbolicLink(mount.resolve("quorate"), Path.of("/bin/echo"));

        String output = ExternalCommand.of(
                        "env",
                        "PATH=" + mount + ":/usr/bin:/bin",
                        "../../packaging/files/usr/lib/quorate/bin/delete-guest-checks",
                        mount.toString())
                .output();

        assertThat(output)
                .startsWith("ha-manager options --guest-order 0\n")
                .contains("ha-manager set 100 --delete check,ready-timeout\n")
                .hasLineCount(4);
    }
}
