package org.quorate.ha.daemons.mux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.lease.Heartbeat;

class GuardDowngradeTest {
    private static Heartbeat grant(long until) {
        return new Heartbeat.Reply(
                1, new Heartbeat.Stamp(1, 5), new Heartbeat.Stamp(2, 1_000), until, Collections.emptySortedMap(), null);
    }

    @Test
    void beforeADowngradeNoGrantIsLongerThanTheOlderGuardWillAssume(@TempDir Path directory) throws IOException {
        GuardFiles files = GuardFiles.create(directory);
        assertThat(GuardLoop.limitedForDowngrade(grant(95_000), files)).isEqualTo(grant(95_000));

        Files.createFile(directory.resolve("downgrading"));
        assertThat(GuardLoop.limitedForDowngrade(grant(95_000), files)).isEqualTo(grant(71_000));
        assertThat(GuardLoop.limitedForDowngrade(grant(18_000), files)).isEqualTo(grant(18_000));
        assertThat(GuardLoop.limitedForDowngrade(grant(0), files)).isEqualTo(grant(0));
    }
}
