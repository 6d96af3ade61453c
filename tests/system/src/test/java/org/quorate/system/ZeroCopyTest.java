package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.api.ZeroCopyAttempts;

/** A client that passes other users' files to the daemon, which runs as root, gets errors and has no other effect. */
class ZeroCopyTest extends InteropTest {
    @TempDir
    Path directory = Path.of("");

    @Test
    void aClientReachesNoFilesByTheDaemonsRights() throws Exception {
        try (FileChannel _ = lockZeroCopyFiles();
                Cluster cluster = Cluster.of("zero-copy", RingSettings.quick(), NodeImplementation.QUORATE)) {
            cluster.form();
            ClusterNode node = cluster.node(1);
            List<CpgClient> others = cluster.joinGroupByLibcpg("others", 1);
            Path victim = Files.writeString(directory.resolve("victim"), "of somebody else");

            ExternalCommand.Outcome outcome =
                    node.run(JavaCommand.of(ZeroCopyAttempts.class.getName(), victim.toString())
                            .toArray(String[]::new));

            assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("""
                    a file elsewhere: ACCESS
                    a symbolic link: ACCESS
                    more than there is: INVALID_PARAM
                    no name any more: ACCESS
                    a multicast from nowhere: BAD_HANDLE
                    freeing nothing: BAD_HANDLE
                    a request cut short: INVALID_PARAM
                    a request cut short: INVALID_PARAM
                    a request cut short: INVALID_PARAM
                    """);
            assertThat(victim).hasContent("of somebody else");
            node.log().awaitLine("Rejected a zero-copy request from the cpg client");
            assertThat(node.log().linesWith("Rejected a zero-copy request from the cpg client"))
                    .singleElement()
                    .asString()
                    .contains("'" + victim + "' is not the name of a libcpg zero-copy file");
            others.forEach(client -> client.send(100, List.of(100), 0));
            DeliveryAssertions.awaitDelivered(others, 100, Duration.ofSeconds(10));
        }
    }
}
