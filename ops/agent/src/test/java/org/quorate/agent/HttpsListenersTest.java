package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.http.Router;
import org.quorate.host.ServiceProblemFile;

class HttpsListenersTest {
    @Test
    void withoutAListenerTheUpdatesGoOn(@TempDir Path directory) throws GeneralSecurityException, IOException {
        HttpsListeners listeners = new HttpsListeners(
                _ -> {},
                ServiceProblemFile.none(),
                new NodeAddresses(directory.resolve("corosync.conf")),
                new Router(List.of()));

        assertThat(listeners.isAtRest()).isFalse();
    }
}
