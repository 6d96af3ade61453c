package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.command.ExitCode;

final class ConfigCommandTest {
    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    static String file(Path directory, String totem) throws IOException {
        String nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> "node {\nnodeid: %d\nring0_addr: a%d\nring2_addr: b%d\n}\n".formatted(id, id, id))
                .collect(Collectors.joining());
        return Files.writeString(
                        directory.resolve("corosync.conf"),
                        "totem {\nversion: 2\n" + totem + "\n}\nnodelist {\n" + nodes + "}\n")
                .toString();
    }

    @Test
    void eachValueIsShownWithItsOrigin(@TempDir Path directory) throws IOException {
        assertThat(Main.execute("config", "show", file(directory, "token: 1000\nsecauth: on\nkey: hush")))
                .isZero();
        assertThat(console.out().replaceAll("  +", " | ").lines())
                .contains(
                        "totem.token | 1650 ms | at once | file: 1000 + 650 for 3 nodes",
                        "totem.consensus | 1980 ms | at once | derived: 1.2 * token",
                        "totem.transport | knet | next start | default",
                        "totem.crypto_cipher | aes256 | at once | derived: none, with secauth aes256",
                        "totem.interface.2.knet_ping_timeout | 825 ms | at once | derived: token / knet_pong_count",
                        "totem.key | (secret) | at once | file");
        assertThat(console.out()).doesNotContain("hush", "interface.1.", "quorum.device");
    }

    @Test
    void aFileThatCannotWorkIsAnError(@TempDir Path directory) throws IOException {
        assertThat(Main.execute("config", "show", file(directory, "join: 5"))).isOne();
        assertThat(Main.execute("config", "show", file(directory, "join: soon")))
                .isOne();
        assertThat(Main.execute("config", "show", directory + "/none")).isOne();
        assertThat(console.err()).contains("join timeout parameter (5 ms)", "corosync.conf:3", "No such file");
        assertThat(Main.execute("config")).isEqualTo(ExitCode.USAGE);
    }
}
