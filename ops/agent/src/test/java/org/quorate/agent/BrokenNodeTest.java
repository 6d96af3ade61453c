package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.IpAddress;
import org.quorate.host.ServiceProblemFile;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.linux.LinuxManagedHost;

/** Tests that the service can still answer on a node whose files are broken. */
class BrokenNodeTest {
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Path directory;

    BrokenNodeTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private static String shown(NodeCertificateSelector identity) {
        String alias = Objects.requireNonNull(identity.chooseEngineServerAlias("EC", null, null));
        return identity.getCertificateChain(alias)[0].getSubjectX500Principal().getName();
    }

    @Test
    void theCertificateFollowsTheTreeAndOutlastsItsSilence() throws Exception {
        Path served = directory.resolve("pve-ssl.pem");
        AtomicReference<CompletableFuture<Path>> tree = new AtomicReference<>(new CompletableFuture<>());
        NodeCertificateSelector identity = new NodeCertificateSelector(
                () -> Objects.requireNonNull(tree.get()).join(), log::add, ServiceProblemFile.none());
        identity.prepare(directory.resolve("own.pem"), "lonely");
        assertThat(shown(identity)).contains("CN=lonely");

        LinuxManagedHost.INSTANCE
                .programs()
                .must(
                        ("openssl req -x509 -batch -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=member -out "
                                        + served + " -keyout " + ClusterCertificates.keyOf(served))
                                .split(" "));
        Objects.requireNonNull(tree.get()).complete(served);
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!shown(identity).equals("CN=member")) {
            assertThat(end - System.nanoTime())
                    .as("time left; the log has %s", log)
                    .isPositive();
        }

        tree.set(new CompletableFuture<>());
        assertThat(shown(identity)).isEqualTo("CN=member");
    }

    @Test
    void theOwnCertificateIsKeptIfItCanBe() throws Exception {
        Path file = directory.resolve("state/own.pem");
        String first = SelfSignedCertificate.of(file, "a", log::add).fingerprint();
        assertThat(SelfSignedCertificate.of(file, "a", log::add).fingerprint()).isEqualTo(first);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Files.writeString(file, "damaged");
        assertThat(SelfSignedCertificate.of(file, "a", log::add).fingerprint()).isNotEqualTo(first);
        assertThat(log).isEmpty();

        assertThat(SelfSignedCertificate.of(file.resolve("below-a-file"), "a", log::add)
                        .chain())
                .hasSize(1);
        assertThat(log).singleElement().asString().contains("cannot be written");
    }

    @Test
    void aLoginNeedsNoTree() throws Exception {
        FakeService service = new FakeService(directory);
        Files.delete(service.below(ClusterCertificates.TICKET_KEY));
        LoginTickets tickets = new ClusterCredentials(service.host).current().tickets();
        String ticket = tickets.issue(LoginTickets.ROOT, service.instant());
        assertThat(tickets.user(ticket)).contains(LoginTickets.ROOT);
        assertThat(new ClusterCredentials(service.host).current().tickets().user(ticket))
                .isEmpty();
    }

    @Test
    void addressesAreReadFromABrokenFileAndForgottenOnlyByAWholeOne() throws IOException {
        Path file = directory.resolve("corosync.conf");
        NodeAddresses addresses = new NodeAddresses(file);
        Files.writeString(file, "nodelist {\n node {\n  ring0_addr: 10.0.0.1\n#  ring1_addr: 10.0.0.9\n");
        addresses.update();
        assertThat(addresses.all()).containsExactly(IpAddress.of("10.0.0.1"));
        Files.writeString(file, "nodelist {\n");
        addresses.update();
        assertThat(addresses.all()).containsExactly(IpAddress.of("10.0.0.1"));
        Files.writeString(file, "nodelist {\n node {\n  ring0_addr: 10.0.0.2\n }\n}\n");
        addresses.update();
        assertThat(addresses.all()).containsExactly(IpAddress.of("10.0.0.2"));
        assertThat(addresses.needsResolving()).isFalse();
    }
}
