package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.pmxcfs.cluster.ClusterIdentityFile.Relation;

/** Tests which cluster's corosync a file system accepts. */
class ClusterIdentityFileTest {
    private static final byte[] KEY = {1, 2, 3};
    private static final byte[] OTHER_KEY = {4, 5, 6};
    private static final byte[] NO_KEY = {};
    private static final ClusterInformation OURS = cluster("ours", "a", "b");
    private static final ClusterInformation OTHERS = cluster("others", "a", "b");

    @TempDir
    private Path directory;

    private String configured = "ours";

    private static ClusterInformation cluster(String name, String first, String second) {
        return new ClusterInformation(
                name, 1, List.of(new ClusterInformation.Node(first, 1, 1), new ClusterInformation.Node(second, 2, 1)));
    }

    private ClusterIdentityFile start(boolean isNewTree) {
        return new ClusterIdentityFile(
                directory.resolve("cluster"),
                isNewTree,
                () -> (configured.isEmpty() ? "" : "totem {\n  cluster_name: " + configured + "\n}\n").getBytes(UTF_8),
                LogSink.NONE);
    }

    @Test
    void aNewTreeBelongsToTheFirstClusterItMeetsAndToNoOther() {
        ClusterIdentityFile home = start(true);
        assertThat(home.relationTo(OURS, KEY)).isEqualTo(Relation.HOME);
        home.remember(OURS, KEY);
        assertThat(home.relationTo(OTHERS, KEY)).isEqualTo(Relation.FOREIGN);

        ClusterIdentityFile again = start(false);
        assertThat(again.relationTo(OURS, KEY)).isEqualTo(Relation.HOME);
        assertThat(again.relationTo(OTHERS, KEY)).isEqualTo(Relation.FOREIGN);
        assertThat(again.name()).isEqualTo("ours");
    }

    /** Two clusters may have the same name, and a cluster may get a new key or other nodes while a node is down. */
    @Test
    void whereTheKeyIsAnotherTheTreesHaveToTell() {
        start(true).remember(OURS, KEY);
        assertThat(start(false).relationTo(cluster("ours", "a", "c"), KEY)).isEqualTo(Relation.HOME);
        assertThat(start(false).relationTo(OURS, OTHER_KEY)).isEqualTo(Relation.DOUBTFUL);
        start(true).remember(OURS, NO_KEY);
        assertThat(start(false).relationTo(OURS, NO_KEY)).isEqualTo(Relation.HOME);
        assertThat(start(false).relationTo(cluster("ours", "a", "c"), NO_KEY)).isEqualTo(Relation.DOUBTFUL);
    }

    @Test
    void theTreeOfTheOriginalBelongsWhereItsConfigurationSays() {
        assertThat(start(false).relationTo(OURS, KEY)).isEqualTo(Relation.DOUBTFUL);
        assertThat(start(false).relationTo(OTHERS, KEY)).isEqualTo(Relation.FOREIGN);
    }

    @Test
    void aClusterMayBeRenamed() {
        start(true).remember(OURS, KEY);
        configured = "others";
        assertThat(start(false).relationTo(OURS, KEY))
                .as("before its services are restarted")
                .isEqualTo(Relation.HOME);
        assertThat(start(false).relationTo(OTHERS, KEY)).as("afterwards").isEqualTo(Relation.HOME);
    }

    /** The official procedures join a cluster without a database. */
    @Test
    void whoBeginsWithANewTreeMayGoToAnotherCluster() {
        start(true).remember(OURS, KEY);
        assertThat(start(true).relationTo(OTHERS, OTHER_KEY)).isEqualTo(Relation.HOME);
    }
}
