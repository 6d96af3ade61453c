package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.TrustFacts;

class TrustProbeTest {
    @Test
    void eachBreakOfTheSshTrustIsNamed(@TempDir Path root) throws IOException {
        Path mount = Path.of("/etc/pve");
        Path home = Files.createDirectories(root.resolve("root/.ssh"));
        Files.writeString(
                Files.createDirectories(root.resolve("etc/ssh")).resolve("ssh_host_rsa_key.pub"), "ssh-rsa HOST x");
        Files.writeString(home.resolve("id_rsa.pub"), "ssh-rsa ROOT x");
        Path key = Files.writeString(home.resolve("id_rsa"), "-----END OPENSSH PRIVATE KEY-----\n");
        assertThat(TrustProbe.read(
                                Map.of(
                                        "priv/authorized_keys",
                                        "#ssh-rsa ROOT",
                                        "local/ssh_known_hosts",
                                        "a ssh-rsa OLD"),
                                mount,
                                root)
                        .sshFaults())
                .hasSize(3);
        Files.createSymbolicLink(home.resolve("authorized_keys"), mount.resolve("priv/authorized_keys"));
        assertThat(TrustProbe.read(
                                Map.of(
                                        "priv/authorized_keys",
                                        "ssh-rsa ROOT a",
                                        "local/ssh_known_hosts",
                                        "a ssh-rsa HOST"),
                                mount,
                                root)
                        .sshFaults())
                .isEmpty();

        Files.writeString(key, "-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl");
        Files.writeString(
                root.resolve("etc/ssh/sshd_config"), "#PermitRootLogin yes\nPermitRootLogin no\nPermitRootLogin yes\n");
        assertThat(TrustProbe.read(Map.of(), mount, root).sshFaults())
                .hasSize(2)
                .contains("root's private key /root/.ssh/id_rsa is damaged, so the node cannot log in on the others")
                .anyMatch(fault -> fault.contains("PermitRootLogin no"));
    }

    @Test
    void sshJudgesItsOwnConfiguration(@TempDir Path directory) throws IOException {
        assumeTrue(ProbeSubprocess.exists("ssh"), "ssh is not installed");
        TrustFacts sound = new TrustFacts(List.of());
        Path trace = directory.resolve("executed");
        Path file =
                Files.writeString(directory.resolve("config"), "Match exec \"touch " + trace + "\"\nForwardAgent no\n");
        ProbeDeadline deadline = ProbeDeadline.of(Duration.ofMinutes(1));
        assertThat(TrustProbe.withSshClient(sound, directory, deadline, "-F", file.toString()))
                .isEqualTo(sound);

        assertThat(trace).doesNotExist();

        Files.writeString(file, "ForwardAgent no\nPermitRootLogin yes\n");
        assertThat(TrustProbe.withSshClient(sound, directory, deadline, "-F", file.toString())
                        .sshFaults())
                .singleElement()
                .asString()
                .startsWith("ssh cannot read its configuration: ")
                .contains("line 2", "permitrootlogin");
    }

    @Test
    void sshdMustListenWhereSshConnects(@TempDir Path root) throws IOException {
        assumeTrue(ProbeSubprocess.exists("ssh"), "ssh is not installed");
        Files.writeString(
                Files.createDirectories(root.resolve("etc/ssh")).resolve("ssh_host_rsa_key.pub"), "ssh-rsa HOST x");
        // sshd listens on port 2222, and an earlier login on port 22 is still open.
        Files.writeString(Files.createDirectories(root.resolve("proc/self/net")).resolve("tcp"), """
                   0: 00000000:08AE 00000000:0000 0A 00000000:00000000
                   1: 01004D0A:0016 02004D0A:9C40 01 00000000:00000000
                """);
        TrustFacts sound = new TrustFacts(List.of());
        ProbeDeadline deadline = ProbeDeadline.of(Duration.ofMinutes(1));

        assertThat(TrustProbe.withSshClient(sound, root, deadline, "-Fnone").sshFaults())
                .containsExactly("sshd does not listen on port 22, to which ssh connects");
        assertThat(TrustProbe.withSshClient(sound, root, deadline, "-Fnone", "-p2222"))
                .isEqualTo(sound);
    }

    @Test
    void aCertificateMustFitItsKeyAndTheCa(@TempDir Path root) throws IOException {
        Map<String, String> files = new HashMap<>(Map.of(
                TrustFacts.CA,
                sample("ca.pem"),
                "priv/pve-root-ca.key",
                sample("ca.key"),
                TrustFacts.NODE,
                sample("node.pem"),
                "local/pve-ssl.key",
                sample("rsa.key")));
        assertThat(faults(files, root)).containsExactly("", "");
        files.put(TrustFacts.CA, sample("self-signed.pem"));

        assertThat(faults(files, root)).containsExactly("", "was not issued by the cluster's present CA");
        files.put("local/pve-ssl.key", sample("ca.key"));
        assertThat(faults(files, root)).containsExactly("", "does not match its key, local/pve-ssl.key");
    }

    private static String sample(String name) throws IOException {
        return Files.readString(Path.of("../management/src/test/resources/x509", name));
    }

    private static List<String> faults(Map<String, String> files, Path root) {
        return TrustProbe.read(files, root, root).certificates().stream()
                .map(TrustFacts.Certificate::fault)
                .toList();
    }

    @Test
    void aMissingCertificateIsToldFromADamagedOne(@TempDir Path root) {
        assertThat(TrustProbe.read(Map.of(TrustFacts.NODE, "junk"), root, root).certificates())
                .extracting(TrustFacts.Certificate::fault)
                .containsExactly("is missing", "is damaged");
    }
}
