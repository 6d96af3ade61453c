package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.caRotate;
import static org.quorate.management.simulation.OperationScenarios.on;
import static org.quorate.management.simulation.OperationScenarios.rotateCa;
import static org.quorate.management.simulation.OperationScenarios.switchedOff;
import static org.quorate.management.simulation.OperationScenarios.updatecerts;
import static org.quorate.management.simulation.OperationScenarios.withMachine;
import static org.quorate.management.simulation.OperationScenarios.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.host.StandardPaths;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.simulation.OperationScenario.Operation;
import org.quorate.management.x509.Pem;

/** The renewal, the rotation and the locks of the CA (spec 70 §1.9), beside programs that do the same. */
class ClusterCaTest {
    private static final String CA = "pve-root-ca.pem";
    private static final String KEY = "priv/pve-root-ca.key";
    private static final FakeCluster THREE = after(
            withMachine(
                    withMachine(after(OperationScenarios.firstMachine(), OperationScenarios.create()), "b", "b", 2),
                    "c",
                    "c",
                    3),
            add("b"),
            add("c"));
    private static final FakeCluster ROTATED = after(THREE, caRotate());

    private final Path directory;

    ClusterCaTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private static String file(FakeCluster cluster, String name) {
        return cluster.node("a").files.content(EtcPve.ROOT.resolve(name));
    }

    private static X509Certificate parse(String pem) {
        return Pem.certificates(pem.getBytes(UTF_8)).getFirst();
    }

    private String openssl(String arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private void assertChainsVerify(FakeCluster cluster, String... nodes) throws Exception {
        Files.writeString(directory.resolve("trusted.pem"), file(cluster, CA));
        for (String node : nodes) {
            Files.writeString(directory.resolve("node.pem"), file(cluster, "nodes/" + node + "/pve-ssl.pem"));
            assertThat(openssl("verify -x509_strict -check_ss_sig -CAfile trusted.pem -attime "
                            + cluster.now().getEpochSecond() + " node.pem"))
                    .isEqualTo("node.pem: OK\n");
        }
    }

    /** Installs a CA of OpenSSL that has no keyUsage, and is valid for 100 years. */
    private Operation installCa(String options) throws Exception {
        Files.writeString(directory.resolve("settings"), "[req]\ndistinguished_name = name\n[name]\n");
        String request = "req -x509 -config settings -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 36500"
                + " -addext basicConstraints=CA:TRUE,pathlen:0 -addext subjectKeyIdentifier=0102 ";
        String _ = openssl(request + "-subj /CN=root -keyout root.key -out root.pem");
        String _ = openssl(request + "-subj /CN=own -keyout own.key -out own.pem " + options);
        String key = Files.readString(directory.resolve("own.key"));
        String bundle =
                Files.readString(directory.resolve("own.pem")) + Files.readString(directory.resolve("root.pem"));
        return cluster ->
                write("a", KEY, key).run(cluster) && write("a", CA, bundle).run(cluster);
    }

    @Test
    void aCaWithoutKeyUsageGetsOneAndKeepsItsRestrictionsAndTheRestOfItsFile() throws Exception {
        FakeCluster cluster = THREE.copy();
        assertThat(installCa("-addext nameConstraints=critical,excluded;DNS:example.org")
                        .run(cluster))
                .isTrue();
        X509Certificate old = parse(file(cluster, CA));
        assertThat(updatecerts().run(cluster)).as("%s", cluster.transcript).isTrue();

        X509Certificate renewed = parse(file(cluster, CA));
        assertThat(renewed.getKeyUsage()).isNotNull();
        assertThat(renewed.getBasicConstraints()).isZero();
        assertThat(renewed.getNotBefore()).isEqualTo(old.getNotBefore());
        assertThat(renewed.getNotAfter()).isEqualTo(old.getNotAfter());
        for (String extension : List.of("2.5.29.14", "2.5.29.30")) {
            assertThat(renewed.getExtensionValue(extension)).isNotNull().isEqualTo(old.getExtensionValue(extension));
        }
        assertThat(file(cluster, CA)).endsWith(Files.readString(directory.resolve("root.pem")));
        assertChainsVerify(cluster, "a");
        assertChainsVerify(after(cluster, caRotate()), "a", "b", "c");
    }

    @Test
    void aRotationAwayFromAnOperatorsCaCanBeRepeatedAfterAnyStep() throws Exception {
        FakeCluster start = after(THREE, installCa(""));
        for (String node : List.of("a", "b", "c")) {
            start = after(start, on(node, (host, operator) -> new ClusterCertificates(host).update(true, operator)));
        }
        for (int step = 0; ; step++) {
            FakeCluster cluster = start.copy();
            FaultPlan plan = new FaultPlan(step, InjectedFault.KILL, "");
            cluster.plan = plan;
            boolean _ = caRotate().run(cluster);
            if (!plan.hasStruck()) {
                assertThat(step).isGreaterThan(10);
                return;
            }
            cluster.plan = null;
            cluster.advance(Duration.ofMinutes(3));
            FakeCluster repeated = after(cluster, caRotate());
            for (String node : List.of("a", "b", "c")) {
                assertThat(parse(file(repeated, "nodes/" + node + "/pve-ssl.pem"))
                                .getIssuerX500Principal())
                        .as("%s after step %d", node, step)
                        .isEqualTo(parse(file(repeated, CA)).getSubjectX500Principal());
            }
        }
    }

    @Test
    void aCertificateThatTheOperatorHasSignedWithTheCaStaysWithItsKey() throws Exception {
        Operation installCa = installCa("");
        String _ = openssl("req -x509 -config settings -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=b"
                + " -CA own.pem -CAkey own.key -keyout b.key -out b.pem");
        String key = Files.readString(directory.resolve("b.key"));
        String certificate = Files.readString(directory.resolve("b.pem"));
        FakeCluster rotated = after(
                THREE,
                installCa,
                write("a", "nodes/b/pve-ssl.key", key),
                write("a", "nodes/b/pve-ssl.pem", certificate),
                rotateCa());
        assertThat(file(rotated, "nodes/b/pve-ssl.key")).isEqualTo(key);
        assertThat(file(rotated, "nodes/b/pve-ssl.pem")).isEqualTo(certificate);
    }

    @Test
    void aCaThatCannotSignStopsOnlyWhatNeedsACertificate() {
        FakeCluster cluster = after(THREE, write("b", KEY, file(ROTATED, KEY)));
        assertThat(updatecerts().run(cluster)).as("%s", cluster.transcript).isTrue();
        assertThat(cluster.transcript).anyMatch(line -> line.contains("does not match its key"));
        for (String name : List.of(CA, "nodes/a/pve-ssl.pem")) {
            assertThat(file(cluster, name)).isEqualTo(file(THREE, name));
        }
    }

    @Test
    void aCaThatCannotSignRefusesAJoinBeforeAnythingChanges() {
        FakeCluster cluster = withMachine(after(THREE, write("b", KEY, file(ROTATED, KEY))), "d", "d", 4);
        assertThat(add("d").run(cluster)).isFalse();
        assertThat(cluster.transcript).anyMatch(line -> line.contains("pvecm ca rotate"));
        assertThat(file(cluster, "corosync.conf")).isEqualTo(file(THREE, "corosync.conf"));
    }

    @Test
    void anIntermediateCaIsNotRenewed() throws Exception {
        FakeCluster cluster = after(THREE, installCa("-CA root.pem -CAkey root.key"), updatecerts());
        assertThat(file(cluster, CA)).startsWith(Files.readString(directory.resolve("own.pem")));
    }

    @Test
    void certificatesFromBeforeARenewalStillVerify() throws Exception {
        FakeCluster cluster = THREE.copy();
        cluster.idle();
        cluster.advance(Duration.ofDays(2900));
        String before = file(cluster, "nodes/b/pve-ssl.pem");
        cluster.advance(Duration.ofDays(30));
        assertThat(cluster.transcript)
                .filteredOn(line -> line.contains("renewed the cluster's CA"))
                .hasSize(1);
        assertThat(file(cluster, "nodes/b/pve-ssl.pem")).isEqualTo(before);
        assertChainsVerify(cluster, "a", "b", "c");
    }

    @Test
    void caRotateKeepsAllOtherKeysAndCoversANodeThatIsDown() throws Exception {
        FakeCluster rotated = after(switchedOff(THREE, "c"), caRotate());
        for (String key : List.of("priv/authkey.key", "pve-www.key", "nodes/a/pve-ssl.key", "nodes/c/pve-ssl.key")) {
            assertThat(file(rotated, key)).isNotEmpty().isEqualTo(file(THREE, key));
        }
        assertThat(file(rotated, KEY)).isNotEqualTo(file(THREE, KEY));
        assertThat(parse(file(rotated, "nodes/c/pve-ssl.pem")).getPublicKey())
                .isEqualTo(parse(file(THREE, "nodes/c/pve-ssl.pem")).getPublicKey());
        assertChainsVerify(rotated, "a", "b", "c");
    }

    @Test
    void aRotationReloadsPveproxyWhereItCan() {
        FakeCluster cluster = switchedOff(THREE, "c");
        cluster.node("a").put(StandardPaths.PVEPROXY.toString(), "");
        assertThat(caRotate().run(cluster)).isTrue();
        assertThat(cluster.transcript)
                .contains("a: [pveproxy is reloaded]", "b: [pveproxy is reloaded]")
                .anyMatch(line -> line.contains("cannot reload pveproxy on c"));
    }

    private static Operation lock(String id) {
        return on("b", (host, _) -> host.files().createDirectories(EtcPve.PRIVATE.resolve("lock", id)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"domain-pve-root-ca", "authkey"})
    void nothingIsSignedWhileAnotherNodeHoldsEitherLock(String id) {
        for (Operation operation : List.of(updatecerts("force", "1"), caRotate(), rotateCa())) {
            FakeCluster cluster = THREE.copy();
            assertThat(lock(id).run(cluster)).isTrue();
            assertThat(operation.run(cluster)).isFalse();
            assertThat(cluster.transcript)
                    .anyMatch(line -> line.contains("'" + id + "' error: got lock request timeout"));
            for (String name : List.of(CA, KEY, "nodes/a/pve-ssl.pem")) {
                assertThat(file(cluster, name)).isEqualTo(file(THREE, name));
            }
            assertThat(cluster.node("a").pmxcfs.tree().entries().keySet())
                    .filteredOn(path -> path.startsWith("/etc/pve/priv/lock/"))
                    .containsExactly("/etc/pve/priv/lock/" + id);
        }
    }

    @Test
    void updatecertsWaitsForARotationOfProxmoxAndFollowsIt() throws Exception {
        FakeCluster cluster = THREE.copy();
        assertThat(lock("domain-pve-root-ca").run(cluster)
                        && write("b", KEY, file(ROTATED, KEY)).run(cluster))
                .isTrue();
        cluster.after(
                Duration.ofSeconds(20),
                () -> assertThat(on("b", (host, _) -> {
                                    host.etcPve().write(EtcPve.ROOT.resolve(CA), file(ROTATED, CA));
                                    host.files().delete(EtcPve.PRIVATE.resolve("lock/domain-pve-root-ca"));
                                })
                                .run(cluster))
                        .isTrue());

        assertThat(updatecerts().run(cluster)).isTrue();
        assertThat(file(cluster, CA)).isEqualTo(file(ROTATED, CA));
        assertChainsVerify(cluster, "a");
    }

    @Test
    void halfARotationIsLeftToAnotherRotation() throws Exception {
        FakeCluster cluster = after(THREE, write("b", KEY, file(ROTATED, KEY)));
        assertThat(updatecerts("force", "1").run(cluster)).isFalse();
        assertThat(cluster.transcript.getLast()).contains("does not match its key", "pvecm ca rotate");
        assertThat(file(cluster, CA)).isEqualTo(file(THREE, CA));
        assertChainsVerify(after(cluster, caRotate()), "a", "b", "c");
    }

    @Test
    void aLockThatWasLostDuringTheWaitForTheOtherStopsTheRotation() {
        FakeCluster cluster = THREE.copy();
        assertThat(lock("authkey").run(cluster)).isTrue();
        cluster.after(
                Duration.ofSeconds(20),
                () -> assertThat(on("b", (host, _) -> {
                                    host.files().delete(EtcPve.PRIVATE.resolve("lock/domain-pve-root-ca"));
                                    host.files().delete(EtcPve.PRIVATE.resolve("lock/authkey"));
                                })
                                .run(cluster))
                        .isTrue());

        assertThat(caRotate().run(cluster)).isFalse();
        assertThat(cluster.transcript.getLast()).contains("the lock has expired");
        assertThat(file(cluster, KEY)).isEqualTo(file(THREE, KEY));
    }
}
