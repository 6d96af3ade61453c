package org.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.selection.LocalClusterOption;
import picocli.CommandLine;

/** Tests the commands that users copy from the end of the output of {@code quorate up}. */
final class UpCommandHintsTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    private String hints(int nodes) throws IOException {
        Path folder = directory.resolve("c" + nodes);
        LocalClusterOption local = CommandLine.populateCommand(new LocalClusterOption(), "--dir", folder.toString());
        return new UpCommandHints(local, LocalClusterDirectory.create(folder, nodes, 1)).toString();
    }

    @Test
    void eachCommandFindsItsCluster() throws IOException {
        assertThat(hints(3).lines().filter(line -> line.contains("quorate ")))
                .hasSize(9)
                .allMatch(line -> line.contains(" --dir " + directory.resolve("c3")));
    }

    @Test
    void whatIsToBeTriedFitsTheClusterAndLeavesItQuorum() throws IOException {
        assertThat(hints(5))
                .contains("quorate kill 5")
                .contains("partition 1,2,3,4/5")
                .contains("Quorum needs 3 of 5 nodes");
        assertThat(hints(2)).contains("Quorum needs 2 of 2 nodes. With fewer");
        assertThat(hints(1)).doesNotContain("kill").doesNotContain("partition");
    }
}
