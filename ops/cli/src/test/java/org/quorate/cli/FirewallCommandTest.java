package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.command.ExitCode;

/** Tests the behavior that needs no packet filter. The system tests cover the rest. */
final class FirewallCommandTest {
    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    private static int run(Path directory, String options) throws IOException {
        String file = ConfigCheckAndDiffTest.file(
                directory.resolve("c"), "quorum {~device {~model: net~net {~port: 5500~}~}~}");
        return Main.execute(Stream.concat(Stream.of("firewall", "--config", file), Stream.of(options.split(" ", -1)))
                .toArray(String[]::new));
    }

    @Test
    void onlyTheRingIsGuardedUnlessMoreIsAskedFor(@TempDir Path directory) throws IOException {
        assertThat(run(directory, "--format nftables")).isZero();
        assertThat(console.out())
                .contains("udp dport 5405 ip saddr { 127.0.0.1, 127.0.0.2, 127.0.0.3 } accept")
                .doesNotContain("tcp");

        console.clear();
        assertThat(run(directory, "--guard api,qnetd --allow api=10.1.0.0/16")).isZero();
        assertThat(console.out())
                .contains("tcp dport 8006 ip saddr 10.1.0.0/16 accept", "tcp dport 5500 counter drop")
                .doesNotContain("udp", "5500 ip saddr 10.");

        console.clear();
        assertThat(run(directory, "--guard ring,ha")).isZero();
        assertThat(console.out())
                .contains(
                        "udp dport 5413 ip saddr { 127.0.0.1, 127.0.0.2, 127.0.0.3 } accept",
                        "udp dport 5413 counter drop");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--format pf",
                "--guard ssh",
                "--allow pve4",
                "--allow 0.0.0.0/0",
                "--allow api=10.0.0.1",
                "--revert-after 0"
            })
    void wrongUseIsRefused(String options, @TempDir Path directory) throws IOException {
        assertThat(run(directory, options)).isEqualTo(ExitCode.USAGE);
        assertThat(console.out()).isEmpty();
    }
}
