package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.pmxcfs.store.ConflictFile;

/** Follows the manual's recovery procedures on a cluster whose nodes have waited for newer files. */
@Tag("soak")
class FilesRecoveryTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String FILE = "storage.cfg";

    private List<PmxcfsNode> nodes = List.of();

    @Test
    void eachProcedureEndsWithTheExpectedFiles(@TempDir Path directory) throws IOException {
        requireMount();
        try (Cluster cluster = Cluster.of("files-recovery", RingSettings.quick(), QUORATE, QUORATE, QUORATE)) {
            cluster.form();
            nodes = cluster.nodes().stream().map(PmxcfsNode::new).toList();
            nodes.forEach(node -> node.start("totem {\n  cluster_name: soak\n  config_version: 1\n}\n"));
            awaitWritable(nodes);
            write(1, "saved");
            String backup = directory.resolve("tree.db").toString();
            node(1).fs("backup", backup);

            restartInTheWrongOrderAndAcceptStaleFiles();
            restoreWhileTheClusterRuns(backup);
            restoreOnOneNodeAndDiscardTheOthers(backup);
            lowerTheVotesOfAWaitingSurvivor(cluster);
        } finally {
            nodes.forEach(PmxcfsNode::close);
        }
    }

    private void restartInTheWrongOrderAndAcceptStaleFiles() throws IOException {
        makeNodes1And2Wait();
        assertThat(node(2).fs("accept-stale", "--yes")).contains("no longer wait for node 3");
        write(1, "accepted");
        node(3).start();
        awaitWritable(nodes);
        assertThat(ConflictFile.list(node(3).database())).hasSize(1);
        assertAllHave("accepted");
    }

    private void makeNodes1And2Wait() throws IOException {
        stop(nodes.subList(0, 2));
        write(3, "missed");
        stop(List.of(node(3)));
        nodes.subList(0, 2).forEach(PmxcfsNode::start);
        ExternalCommand verify =
                quorate("fs", "verify", "--socket", node(2).socket().toString());
        await("node 3 to be awaited", LIMIT, nodes, () -> verify.run().stdout().contains("wait for node 3 (node3)"));
    }

    private void restoreWhileTheClusterRuns(String backup) {
        stop(List.of(node(2)));
        quorate("fs", "restore", "--database", node(2).database().toString(), "--newer-than", "1000", backup)
                .output();
        node(2).start();
        assertAllHave("saved");
    }

    private void restoreOnOneNodeAndDiscardTheOthers(String backup) throws IOException {
        write(1, "wrong");
        stop(nodes);
        quorate("fs", "restore", "--database", node(1).database().toString(), backup)
                .output();
        nodes.subList(1, 3).forEach(PmxcfsNode::discard);
        nodes.forEach(PmxcfsNode::start);
        assertAllHave("saved");
    }

    private void lowerTheVotesOfAWaitingSurvivor(Cluster cluster) throws IOException {
        makeNodes1And2Wait();
        cluster.node(2).kill();
        cluster.node(3).kill();
        cluster.awaitRing(LIMIT, 1);
        cluster.node(1).setExpectedVotes(1);
        awaitWritable(List.of(node(1)));
        assertThat(node(1).path(FILE)).hasContent("saved");
        node(1).fs("rm", FILE);
        assertThat(node(1).fs("ls")).doesNotContain(FILE);
    }

    private PmxcfsNode node(int id) {
        return nodes.get(id - 1);
    }

    private void write(int id, String content) throws IOException {
        Files.writeString(node(id).path(FILE), content);
    }

    private static void stop(List<PmxcfsNode> stopped) {
        stopped.forEach(node -> assertThat(node.stop()).isZero());
    }

    private void awaitWritable(List<PmxcfsNode> running) {
        running.forEach(node -> await(node + " to be writable", LIMIT, nodes, node::isWritable));
    }

    private void assertAllHave(String content) {
        awaitWritable(nodes);
        nodes.forEach(node ->
                await(node + " to have '" + content + "'", LIMIT, nodes, () -> holds(node.path(FILE), content)));
    }

    private static ExternalCommand quorate(String... arguments) {
        return new ExternalCommand(JavaCommand.quorate(arguments));
    }
}
