package org.quorate.posix.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.IpAddress;

class NameResolverTest {
    @Test
    void loopbackIsAnInterface() throws Exception {
        assertThat(NetworkInterfaces.addresses())
                .filteredOn(entry -> entry.address().equals(IpAddress.of("127.0.0.1")))
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.interfaceName()).isEqualTo("lo");
                    assertThat(entry.interfaceIndex()).isOne();
                    assertThat(entry.prefixLength()).isEqualTo(8);
                    assertThat(entry.mtuBytes()).isGreaterThanOrEqualTo(16_384);
                    assertThat(entry.isLoopback()).isTrue();
                });
    }

    @Test
    void numericAddressesResolveToThemselvesInTheirFamilyOnly() {
        assertThat(NameResolver.resolve("10.1.2.3", NameResolver.Family.IPV6_FIRST))
                .containsExactly(IpAddress.of("10.1.2.3"));
        assertThat(NameResolver.resolve("10.1.2.3", NameResolver.Family.IPV6_ONLY))
                .isEmpty();
        assertThat(NameResolver.resolve("fd00::1", NameResolver.Family.IPV4_FIRST))
                .containsExactly(IpAddress.of("fd00::1"));
        assertThat(NameResolver.resolve("no name..at all", NameResolver.Family.IPV4_FIRST))
                .isEmpty();
    }

    /** The JVM would cache answers for 30 s and failures for 10 s. */
    @Test
    void everyQuestionAsksTheSystem(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        Process process = new ProcessBuilder(
                        "unshare",
                        "--map-root-user",
                        "--mount",
                        "sh",
                        "-c",
                        "mount --bind \"$1\" /etc/hosts && shift && exec \"$@\"",
                        "sh",
                        hosts.toString(),
                        System.getProperty("java.home") + "/bin/java",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ChangingHosts.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0 && said.startsWith("unshare")) {
            Assumptions.abort("no right to have an /etc/hosts of one's own: " + said);
        }
        assertThat(said).isEqualTo("[] [10.77.0.2] [10.77.0.22, fd00::22] moved\n");
    }

    /** Resolves one name repeatedly while /etc/hosts changes. */
    static final class ChangingHosts {
        private ChangingHosts() {}

        public static void main(String[] arguments) throws IOException {
            Path hosts = Path.of("/etc/hosts");
            StringBuilder answers = new StringBuilder();
            answers.append(NameResolver.resolve("moved")).append(' ');
            Files.writeString(hosts, "10.77.0.2 moved\n");
            answers.append(NameResolver.resolve("moved")).append(' ');
            Files.writeString(hosts, "10.77.0.22 moved\nfd00::22 moved\n");
            answers.append(NameResolver.resolve("moved", NameResolver.Family.IPV4_FIRST))
                    .append(' ');
            System.out.println(answers + NameResolver.nameOf(IpAddress.of("10.77.0.22")));
        }
    }
}
