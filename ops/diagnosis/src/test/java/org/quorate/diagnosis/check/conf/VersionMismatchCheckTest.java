package org.quorate.diagnosis.check.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.host.ProductVersion;

class VersionMismatchCheckTest {
    private final FakeClusterFacts fakeClusterFacts = new FakeClusterFacts(3);

    @Test
    void itIsOnlyANote() {
        Finding finding = fakeClusterFacts.set(2, "/version", "0.2.0").first(new VersionMismatchCheck(), Severity.NOTE);
        assertThat(finding.headline()).contains("different releases");
        assertThat(finding.command()).isEmpty();
    }

    @Test
    void twoCommitsOfOneMavenVersionAreToldApart(@TempDir Path node) {
        fakeClusterFacts
                .all("/version", gatheredVersion(node, "0.1.0~20270131120000+g1a2b3c4d5e"))
                .set(2, "/version", gatheredVersion(node, "0.1.0~20270201120000+g6f7a8b9c0d"));
        assertThat(fakeClusterFacts
                        .first(new VersionMismatchCheck(), Severity.NOTE)
                        .toString())
                .contains("pvhp2 has 0.1.0~20270201120000+g6f7a8b9c0d, pvhp1 has 0.1.0~20270131120000+g1a2b3c4d5e");
    }

    /** Returns the version in the facts of a node whose launcher has passed this one. */
    private static String gatheredVersion(Path node, String launchers) {
        NodePaths nodePaths = new NodePaths(
                node.resolve("corosync.conf"),
                node,
                node.resolve("config.db"),
                new NodePaths.LocalClusterNode("node", node, node, Map::of));
        System.setProperty(ProductVersion.PROPERTY, launchers);
        try {
            return new NodeFactsCollector(nodePaths)
                    .gather(NodeFactsCollector.USUAL_BUDGET)
                    .version();
        } finally {
            System.clearProperty(ProductVersion.PROPERTY);
        }
    }
}
