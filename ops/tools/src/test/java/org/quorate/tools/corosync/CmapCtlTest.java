package org.quorate.tools.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.tools.libqb.LibqbClusterAccess;

final class CmapCtlTest {
    @Test
    void aFileOfSettingsIsAppliedUpToItsFirstFault(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("settings"), """
                # a comment
                p.a str two words

                  p.b u32 7
                p.c.d u8 1
                ^^p.c
                ^p.b
                p.x u8
                p.y u8 1
                """);
        FakeThreeNodeCluster cluster = new FakeThreeNodeCluster(1, Set.of(1), Set.of(), 5, true);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        ToolEnvironment environment =
                new ToolEnvironment(out, out, budget -> cluster, ZonedDateTime::now, address -> address);
        LibqbClusterAccess.Connector none = budget -> LibqbClusterAccess.connect(directory, budget);

        assertThat(new CmapCtl(environment, none).run(List.of("-p", file.toString())))
                .isOne();
        assertThat(new CmapCtl(environment, none).run(List.of("p."))).isZero();
        assertThat(said.toString(StandardCharsets.UTF_8))
                .isEqualTo("Both type and value for key p.x are required\np.a (str) = two\n");
    }
}
