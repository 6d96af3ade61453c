package org.quorate.pmxcfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class PmxcfsLoggerTest {
    @Test
    void aFailedThreadIsLoggedWithItsNameAndException() {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PmxcfsLogger log = new PmxcfsLogger(false, new PrintStream(errors, true, UTF_8));

        log.threadFailed(Thread.ofPlatform().name("ssh keys").unstarted(() -> {}), new IllegalStateException("a bug"));

        assertThat(errors.toString(UTF_8).lines().findFirst().orElseThrow())
                .contains("[main] crit: ", "'ssh keys'", "IllegalStateException: a bug");
    }
}
