package org.quorate.ha.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.status.Custody;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmStatusJson;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.OffConfirmationsJson;
import org.quorate.ha.store.PveStore;

/** Every release must read the HA files that 994c7edf wrote. Never regenerate them; add a folder for a new version instead. */
final class StoredHaFilesTest {
    private static final Path VERSION_1 = Path.of("src/test/resources/version-1");

    private final FakeCluster cluster = FakeCluster.safe(3);

    private String install(String file) throws IOException {
        String text = Files.readString(VERSION_1.resolve(file));
        cluster.write(file, text);
        return text;
    }

    @Test
    void theMastersStatusIsReadWhole() throws IOException {
        String text = install(PveStore.MANAGER_STATUS);
        ManagerStatus status = cluster.store().readManagerStatus();

        assertThat(status.services.values())
                .extracting(entry -> entry.custody)
                .containsExactly(Custody.PROBING, Custody.LRM, Custody.LRM, Custody.STOPPED, Custody.UNKNOWN);
        assertThat(requireNonNull(status.fencing).waiting()).isEqualTo(Map.of("n3", FenceWait.UNGUARDED));
        assertThat(ManagerStatusJson.format(status)).isEqualTo(text);
    }

    @Test
    void thePromisesOfTheLrmsKeepTheirMeaning() throws IOException {
        for (String node : new String[] {"n1", "n2"}) {
            String text = install(PveStore.lrmStatusPath(node));
            assertThat(LrmStatusJson.format(cluster.store().readLrmStatus(node)))
                    .isEqualTo(text);
        }

        assertThat(guardOf("n1").state()).isEqualTo(GuardState.ARMED);
        assertThat(guardOf("n2").state()).isEqualTo(GuardState.RELEASED);
        assertThat(guardOf("n2").running()).containsExactly("systemd:web.service");
    }

    private GuardReport guardOf(String node) {
        return requireNonNull(cluster.store().readLrmStatus(node).guard());
    }

    @Test
    void unitsAndConfirmationsAreReadWhole() throws IOException {
        install(SectionFormat.UNITS.path());
        String text = install(PveStore.CONFIRMATIONS);

        assertThat(cluster.store().readResources().bySid())
                .containsOnlyKeys("systemd:new.service", "systemd:web.service");
        assertThat(cluster.store().readConfirmations()).containsOnlyKeys("n3");
        assertThat(OffConfirmationsJson.format(cluster.store().readConfirmations()))
                .isEqualTo(text);
    }
}
