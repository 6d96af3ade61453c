package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.pmxcfs.store.ConflictFile;

/**
 * Lets a {@linkplain PmxcfsStandIn stand-in for Proxmox's pmxcfs} apply changes differently from Quorate's. In a layout such as {@code rqq},
 * {@code r} is the stand-in, and the lowest node comes first. The simulation's {@code DivergenceTest} checks the time limits.
 */
@SuppressWarnings("NullAway.Init") // The fields are set in start.
class MixedGroupDivergenceTest extends InteropTest {
    private static final String DEAD = "nodes/dead/qemu-server";
    private static final String ALIVE = "nodes/node1/qemu-server";

    @TempDir
    private Path standIn;

    private Cluster cluster;
    private List<PmxcfsNode> files = List.of();
    private PmxcfsNode proxmox;
    private PmxcfsNode quorate;
    private int barriers;

    @AfterEach
    void stop() {
        files.forEach(PmxcfsNode::close);
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aFileThatOnlyTheLoserHadCanBeRestored() throws IOException {
        start("rqq");
        Files.createFile(proxmox.path(PmxcfsStandIn.REDIRECTED));
        Files.createFile(standIn.resolve(PmxcfsStandIn.STAYS_OUT));

        Files.writeString(proxmox.path(PmxcfsStandIn.REDIRECTED), "a guest");

        await("the stand-in to leave", () -> proxmox.log().contains("leaving CPG group"));
        for (int change = 0; change < 3; change++) {
            await("a write", quorate::isWritable);
        }
        Files.delete(standIn.resolve(PmxcfsStandIn.STAYS_OUT));
        awaitAgreement();
        assertThat(proxmox.path(PmxcfsStandIn.IMPLICIT)).doesNotExist();
        assertThat(quorate.log()).contains("have diverged");
        assertThat(quorate.fs("conflicts")).contains(PmxcfsStandIn.IMPLICIT);
        quorate.fs("conflicts", "--restore", PmxcfsStandIn.IMPLICIT);
        assertThat(quorate.path(PmxcfsStandIn.IMPLICIT)).hasContent("a guest");
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"rqq", "qrr", "qqr"})
    void aMemberThatWritesOtherBytesIsFound(String layout) throws IOException {
        start(layout);
        long began = System.nanoTime();

        Files.writeString(quorate.path(PmxcfsStandIn.GARBLED), "usual");

        await("a wrong checksum", () -> proxmox.log().contains("wrong checksum"));
        note(layout + ": found after "
                + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
        await("the finding", () -> quorate.log().contains("have diverged"));
        awaitAgreement();
        String winner = layout.startsWith("r") ? "?????" : "usual";
        files.forEach(each -> assertThat(each.path(PmxcfsStandIn.GARBLED)).hasContent(winner));
        if (layout.startsWith("r")) {
            quorate.fs("conflicts", "--restore", PmxcfsStandIn.GARBLED);
            assertThat(quorate.path(PmxcfsStandIn.GARBLED)).hasContent("usual");
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource({"rqq,false", "qrr,false", "rqq,true", "qrr,true"})
    void aRefusedMoveOfADirectoryLosesNoGuest(String layout, boolean isOld) throws IOException {
        if (isOld) {
            Files.createFile(standIn.resolve(PmxcfsStandIn.IS_OLD));
        }
        start(layout);
        Files.createDirectories(proxmox.path(DEAD));
        Files.createDirectories(proxmox.path(ALIVE));
        Files.writeString(proxmox.path(DEAD + "/100.conf"), "old");

        assertThatIOException()
                .isThrownBy(() -> Files.move(proxmox.path(DEAD), proxmox.path(ALIVE), StandardCopyOption.ATOMIC_MOVE));

        await("an exchange", () -> quorate.log().contains("trigger resync"));
        awaitAgreement();
        assertThat(Files.exists(quorate.path(ALIVE))).isEqualTo(Files.exists(proxmox.path(ALIVE)));
        Files.createDirectories(proxmox.path(ALIVE));
        Files.move(proxmox.path(DEAD + "/100.conf"), proxmox.path(ALIVE + "/100.conf"));
        Files.writeString(proxmox.path(ALIVE + "/101.conf"), "new");
        awaitAgreement();
        Files.writeString(quorate.path(ALIVE + "/100.conf"), "edited");
        assertThat(files.getLast().stop()).isZero();
        files.getLast().start();
        awaitAgreement();
        for (PmxcfsNode each : files) {
            assertThat(each.path(ALIVE + "/100.conf")).hasContent("edited");
            assertThat(each.path(ALIVE + "/101.conf")).hasContent("new");
            assertThat(each.path(DEAD)).isEmptyDirectory();
            if (!isOld) {
                assertThat(each.log()).doesNotContain("wrong checksum", "have diverged");
                assertThat(ConflictFile.list(each.database())).isEmpty();
            }
        }
    }

    private void start(String layout) throws IOException {
        requireMount();
        QuorateBuild build = PmxcfsStandIn.buildIn(standIn);
        cluster = Cluster.of("diverged-member", RingSettings.steady(), QUORATE, QUORATE, QUORATE);
        files = cluster.nodes().stream().map(PmxcfsNode::new).toList();
        proxmox = files.get(layout.indexOf('r'));
        quorate = files.get(layout.indexOf('q'));
        for (int node = 0; node < files.size(); node++) {
            files.get(node).use(layout.charAt(node) == 'r' ? build : QuorateBuild.CURRENT);
        }
        cluster.form();
        PmxcfsNode.startAll(files, "totem {\n  cluster_name: diverged\n  config_version: 7\n}\n");
        // The stand-in generates none.
        await("the cluster ID", () -> layout.startsWith("r") || Files.exists(proxmox.path("cluster-id")));
        awaitAgreement();
    }

    /** Waits until every node has a new write of every other, and thus all earlier ones. */
    private void awaitAgreement() {
        for (PmxcfsNode writer : files) {
            String name = "barrier" + ++barriers;
            await("all nodes to have " + name, () -> {
                try {
                    Files.writeString(writer.path(name), name);
                } catch (IOException notYet) {
                    return false;
                }
                return Deadline.seconds(2).isMetBy(() -> files.stream().allMatch(each -> holds(each.path(name), name)));
            });
        }
    }

    private void await(String what, BooleanSupplier condition) {
        await(what, Duration.ofSeconds(60), files, condition);
    }
}
